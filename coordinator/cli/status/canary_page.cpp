#include "coordinator/cli/status/canary_page.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/table.hpp"

namespace ballast::cli {
namespace {

using judge::Microseconds;

constexpr std::size_t kStallsShown = 10;
constexpr std::uint64_t kKibi = 1024;

// With one digit behind the point.
double tenths(Microseconds time, Microseconds unit) {
    return std::round(10.0 * static_cast<double>(time.count()) /
                      static_cast<double>(unit.count())) /
           10.0;
}
double milliseconds(Microseconds time) {
    return tenths(time, std::chrono::milliseconds{1});
}
double seconds(Microseconds time) {
    return tenths(time, std::chrono::seconds{1});
}

std::string short_time(Microseconds time) {
    return time < std::chrono::seconds{1} ? fmt::format("{} ms", std::llround(milliseconds(time)))
                                          : fmt::format("{:.1f} s", seconds(time));
}

std::string size_text(std::uint64_t bytes) {
    return bytes < kKibi * kKibi ? fmt::format("{} KiB", (bytes + kKibi - 1) / kKibi)
                                 : fmt::format("{} MiB", bytes / kKibi / kKibi);
}

Json::Value latency_members(const judge::Latencies& latencies) {
    return json_object({{"acknowledged", latencies.count},
                        {"p50_ms", milliseconds(latencies.p50)},
                        {"p99_ms", milliseconds(latencies.p99)},
                        {"p999_ms", milliseconds(latencies.p999)},
                        {"longest_ms", milliseconds(latencies.longest)}});
}

Json::Value stall_list(const std::vector<judge::Stall>& stalls) {
    return json_array(stalls, [](const auto& stall) {
        return json_object({{"partition", stall.partition},
                            {"from", to_rfc3339(stall.from, true)},
                            {"ms", milliseconds(stall.length)}});
    });
}

Json::Value period_answer(const judge::PeriodReport& period) {
    auto members = latency_members(period.latencies);
    members["seconds"] = seconds(period.length);
    members["failed"] = period.failed;
    members["longest_without_ack"] = stall_list(period.longest);
    return members;
}

Json::Value second_list(const std::vector<judge::Second>& all) {
    Json::Value list(Json::arrayValue);
    for (const auto& second : all) {
        auto members = latency_members(second.latencies);
        members["at"] = to_rfc3339(second.at, true);
        members["failed"] = second.failed;
        list.append(std::move(members));
    }
    return list;
}

Json::Value consumer_list(const std::vector<judge::ConsumerReport>& consumers) {
    return json_array(consumers, [](const auto& consumer) {
        return json_object({{"name", consumer.name},
                            {"received", consumer.received},
                            {"missed", consumer.missed},
                            {"rebalances", consumer.rebalances},
                            {"longest_before_ms", milliseconds(consumer.before.longest)},
                            {"longest_ms", milliseconds(consumer.during.longest)}});
    });
}

Json::Value to_answer(const judge::Report& report) {
    Json::Value errors(Json::objectValue);
    for (const auto& [name, count] : report.errors) {
        errors[name] = count;
    }
    return json_object(
        {{"topic", report.topic},
         {"partitions", report.partitions},
         {"clean", report.clean()},
         {"acknowledged", report.acknowledged},
         {"failed", report.failed},
         {"strict_failed", report.strict_failed},
         {"errors", std::move(errors)},
         {"lost", report.lost},
         {"duplicated", report.duplicated},
         {"reordered", report.reordered},
         {"unread", json_array(report.unread)},
         {"not_judged", stall_list(report.not_judged)},
         {"before", period_answer(report.before)},
         {"during", period_answer(report.during)},
         {"stalls", stall_list(report.stalls)},
         {"consumers", consumer_list(report.consumers)},
         {"partition_seconds",
          json_object({{"offline", seconds(report.times.offline)},
                       {"under_min_isr", seconds(report.times.under_min_isr)},
                       {"under_replicated", seconds(report.times.under_replicated)}})},
         {"unseen_seconds", seconds(report.times.unseen)},
         {"leader_moves", report.times.leader_moves},
         {"catch_up_bytes", report.times.catch_up_bytes},
         {"per_second", second_list(report.seconds)}});
}

std::string latency_table(const judge::Report& report, const Terminal& terminal) {
    const bool compared = report.before.length.count() > 0;
    std::vector<Column> columns{{.title = "PRODUCE LATENCY"}};
    std::vector<const judge::PeriodReport*> periods;
    if (compared) {
        columns.push_back({.title = "BEFORE", .right = true});
        periods.push_back(&report.before);
    }
    columns.push_back({.title = compared ? "DURING" : "TIME", .right = true});
    periods.push_back(&report.during);
    Table table(std::move(columns));
    const auto add = [&](const std::string& title, auto figure) {
        std::vector<Cell> row{{title}};
        for (const auto* period : periods) {
            row.push_back({figure(*period)});
        }
        table.add(std::move(row));
    };
    const auto latency = [](Microseconds judge::Latencies::* which) {
        return [which](const judge::PeriodReport& period) {
            return short_time(period.latencies.*which);
        };
    };
    add("p50", latency(&judge::Latencies::p50));
    add("p99", latency(&judge::Latencies::p99));
    add("p99.9", latency(&judge::Latencies::p999));
    add("longest", latency(&judge::Latencies::longest));
    add("longest stall", [](const judge::PeriodReport& period) {
        return period.longest.empty() ? "-" : short_time(period.longest.front().length);
    });
    return table.render(terminal);
}

std::string stall_table(std::vector<judge::Stall> stalls, const Terminal& terminal) {
    if (stalls.empty()) {
        return {};
    }
    std::ranges::sort(stalls, std::ranges::greater{}, &judge::Stall::length);
    const auto all = stalls.size();
    stalls.resize(std::min(all, kStallsShown));
    std::ranges::sort(stalls, {}, &judge::Stall::from);
    Table table({{.title = "PRODUCE STALL BEGAN"},
                 {.title = "PARTITION", .right = true},
                 {.title = "DURATION", .right = true}});
    for (const auto& stall : stalls) {
        table.add({{to_rfc3339(stall.from, true)},
                   {std::to_string(stall.partition)},
                   {short_time(stall.length)}});
    }
    const auto more = all > kStallsShown
                          ? fmt::format("and {} shorter stalls\n", all - kStallsShown)
                          : std::string();
    return "\n" + table.render(terminal) + more;
}

std::string verdict_lines(const judge::Report& report, const Terminal& terminal) {
    std::string out = fmt::format(
        "{}: {} records acknowledged, {}\n", printable(report.topic), report.acknowledged,
        terminal.paint(
            report.clean() ? Colour::green : Colour::red,
            fmt::format("{} failed, {} lost, {} duplicated, {} out of order", report.failed,
                        report.lost, report.duplicated, report.reordered)));
    if (report.strict_failed > 0) {
        out +=
            fmt::format("producer with a 5 s delivery timeout: {} failed\n", report.strict_failed);
    }
    for (const auto& [name, count] : report.errors) {
        out += fmt::format("  {} {}\n", count, name);
    }
    for (const auto& time : report.not_judged) {
        out += fmt::format(
            "partition {} was not evaluated from {} for {}, because the canary's own client had "
            "stalled\n",
            time.partition, to_rfc3339(time.from, true), short_time(time.length));
    }
    if (!report.unread.empty()) {
        out += fmt::format("these partitions could not be read back to the end: {}\n",
                           fmt::join(report.unread, ", "));
    }
    return out;
}

}  // namespace

std::string render_report(const judge::Report& report, OutputFormat format,
                          const Terminal& terminal) {
    if (format != OutputFormat::text) {
        return structured_text(to_answer(report), format);
    }
    std::string out =
        verdict_lines(report, terminal) + "\n" + latency_table(report, terminal) + "\n";
    for (const auto& consumer : report.consumers) {
        out += fmt::format("{} consumer: {} received, {} missed, {} rebalances, longest delay {}\n",
                           consumer.name, consumer.received, consumer.missed, consumer.rebalances,
                           short_time(consumer.during.longest));
    }
    out += fmt::format(
        "{} partitions: {:.1f} partition-seconds offline, {:.1f} under min.insync.replicas, {:.1f} "
        "under-replicated; {} leader changes; {} for followers to catch up\n",
        report.partitions, seconds(report.times.offline), seconds(report.times.under_min_isr),
        seconds(report.times.under_replicated), report.times.leader_moves,
        size_text(report.times.catch_up_bytes));
    if (report.times.unseen.count() > 0) {
        out += fmt::format("for {:.1f} s, no broker reported the state of the partitions\n",
                           seconds(report.times.unseen));
    }
    return out + stall_table(report.stalls, terminal);
}

std::string progress_line(const judge::Progress& progress) {
    return fmt::format("{} acknowledged, {} failed; last 10 s: p99 {}, longest {}{}",
                       progress.acknowledged, progress.failed, short_time(progress.recent.p99),
                       short_time(progress.recent.longest),
                       progress.waiting < std::chrono::milliseconds{500}
                           ? ""
                           : "; waiting for " + short_time(progress.waiting));
}

}  // namespace ballast::cli
