#include "common/judge/report.hpp"

#include <algorithm>

namespace ballast::judge {
namespace {

constexpr Microseconds kStall{500'000};

WallTime wall_time(const Evidence& evidence, SteadyTime time) {
    return evidence.wall +
           std::chrono::duration_cast<WallTime::duration>(time - evidence.whole.from);
}

// Visits the producers whose latencies count.
template <class Visit>
void each_watched(const Evidence& evidence, Visit visit) {
    for (const auto& producer : evidence.producers) {
        if (!producer.strict) {
            visit(producer);
        }
    }
}

Second look_at(const Evidence& evidence, const Period& period) {
    Second found{.at = wall_time(evidence, period.from), .failed = 0, .latencies = {}};
    std::vector<Microseconds> latencies;
    each_watched(evidence, [&](const auto& producer) {
        found.failed += producer.log.failed_in(period);
        producer.log.add_latencies(period, latencies);
    });
    found.latencies = summarise(std::move(latencies));
    return found;
}

Stall to_stall(const Evidence& evidence, const Evidence::Producer& producer, const Gap& gap) {
    return {.partition = producer.partition,
            .from = wall_time(evidence, gap.from),
            .length = gap.length};
}

std::vector<Stall> stalls_in(const Evidence& evidence, const Evidence::Producer& producer,
                             const Period& period, Microseconds least) {
    std::vector<Stall> stalls;
    for (const auto& gap : producer.log.gaps(period, least)) {
        stalls.push_back(to_stall(evidence, producer, gap));
    }
    return stalls;
}

PeriodReport report_period(const Evidence& evidence, const Period& period) {
    const auto figures = look_at(evidence, period);
    PeriodReport report{.length = std::chrono::floor<Microseconds>(period.until - period.from),
                        .failed = figures.failed,
                        .latencies = figures.latencies,
                        .longest = {}};
    each_watched(evidence, [&](const auto& producer) {
        const auto stalls = stalls_in(evidence, producer, period, Microseconds{0});
        if (const auto longest = std::ranges::max_element(stalls, {}, &Stall::length);
            longest != stalls.end()) {
            report.longest.push_back(*longest);
        }
    });
    std::ranges::sort(report.longest, std::ranges::greater{}, &Stall::length);
    return report;
}

std::uint64_t missing(const Evidence& evidence, const ReadLog& read) {
    std::uint64_t count = 0;
    for (std::uint32_t i = 0; i < evidence.producers.size(); ++i) {
        const auto& producer = evidence.producers[i];
        // Of a partition that cannot be read nothing is known.
        if (std::ranges::find(evidence.unread, producer.partition) == evidence.unread.end()) {
            count += read.producers()[i].missing(producer.log);
        }
    }
    return count;
}

ConsumerReport report_consumer(const Evidence& evidence, const Evidence::Consumer& consumer) {
    const auto latencies = [&](const Period& period) {
        std::vector<Microseconds> all;
        for (const auto& producer : consumer.log.producers()) {
            producer.log.add_latencies(period, all);
        }
        return summarise(std::move(all));
    };
    return {.name = consumer.name,
            .received = consumer.log.received(),
            .missed = missing(evidence, consumer.log),
            .rebalances = std::max<std::uint64_t>(consumer.assignments, 1) - 1,
            .before = latencies({evidence.whole.from, evidence.disturbed}),
            .during = latencies({evidence.disturbed, evidence.whole.until})};
}

}  // namespace

bool Report::clean() const {
    return failed == 0 && strict_failed == 0 && lost == 0 && duplicated == 0 && reordered == 0 &&
           std::ranges::all_of(consumers, [](const auto& one) { return one.missed == 0; });
}

Microseconds Report::normal() const {
    return std::max(before.latencies.longest * 3 / 2, Microseconds{500'000});
}

Report make_report(const Evidence& evidence) {
    Report report;
    report.topic = evidence.topic;
    report.partitions = evidence.partitions;
    for (const auto& producer : evidence.producers) {
        report.acknowledged += producer.log.arrived();
        // What has no answer to the very end has failed.
        (producer.strict ? report.strict_failed : report.failed) +=
            producer.log.failed() + producer.log.open();
        for (const auto& gap : producer.log.excused()) {
            report.not_judged.push_back(to_stall(evidence, producer, gap));
        }
        for (const auto& [name, count] : producer.errors) {
            report.errors[name] += count;
        }
    }
    report.lost = missing(evidence, evidence.topic_log);
    for (std::size_t i = 0; i < evidence.producers.size(); ++i) {
        if (!evidence.producers[i].strict) {
            report.duplicated += evidence.topic_log.producers()[i].duplicated;
            report.reordered += evidence.topic_log.producers()[i].reordered;
        }
    }
    report.unread = evidence.unread;

    const auto& whole = evidence.whole;
    report.before = report_period(evidence, {whole.from, evidence.disturbed});
    report.during = report_period(evidence, {evidence.disturbed, whole.until});
    for (auto from = whole.from; from < whole.until; from += std::chrono::seconds{1}) {
        report.seconds.push_back(
            look_at(evidence, {from, std::min(from + std::chrono::seconds{1}, whole.until)}));
    }
    each_watched(evidence, [&](const auto& producer) {
        std::ranges::move(stalls_in(evidence, producer, whole, kStall),
                          std::back_inserter(report.stalls));
    });
    std::ranges::sort(report.stalls, {}, &Stall::from);
    for (const auto& consumer : evidence.consumers) {
        report.consumers.push_back(report_consumer(evidence, consumer));
    }
    report.times = evidence.times;
    return report;
}

}  // namespace ballast::judge
