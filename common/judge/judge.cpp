#include "common/judge/judge.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <semaphore>
#include <set>

#include "common/base/bytes.hpp"
#include "common/judge/paced_producer.hpp"
#include "common/judge/reader.hpp"
#include "common/judge/topic_watcher.hpp"

namespace ballast::judge {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr milliseconds kAdminLimit{15'000};
constexpr milliseconds kSampleLimit{1'000};
constexpr seconds kStartLimit{60};
constexpr seconds kRecordLimit{30};
constexpr seconds kStrictLimit{5};
constexpr seconds kAnswerLimit{90};  // a producer gives up before
constexpr int kLeastRate = 20;       // records per second and partition
constexpr int kMostWatched = 64;     // producers, each with some threads
// A leader that has just started shows the end of a partition only when its followers have fetched.
constexpr seconds kReadPatience{30};
constexpr milliseconds kLook{100};

// False when `limit` passed first, or nobody wants to know any more.
template <class Condition>
bool wait_for(const Clock& clock, seconds limit, const Pause& pause, Condition condition) {
    const auto until = clock.steady() + limit;
    while (!condition()) {
        if (clock.steady() >= until || pause(kLook)) {
            return false;
        }
    }
    return true;
}

std::unexpected<Error> broken_off() {
    return fail(ErrorKind::timed_out, "the check was interrupted before it had a result");
}

}  // namespace

bool uninterrupted(milliseconds time) {
    std::binary_semaphore never{0};
    return never.try_acquire_for(time);
}

std::vector<std::int32_t> choose_partitions(const kafka::Topic& topic, std::size_t count) {
    std::map<std::int32_t, std::vector<std::int32_t>> by_leader;
    for (const auto& partition : topic.partitions) {
        if (partition.leader >= 0) {
            by_leader[partition.leader].push_back(partition.index);
        }
    }
    std::vector<std::int32_t> chosen;
    for (std::size_t round = 0, before = 1; before != chosen.size(); ++round) {
        before = chosen.size();
        for (const auto& [leader, partitions] : by_leader) {
            if (round < partitions.size() && chosen.size() < count) {
                chosen.push_back(partitions[round]);
            }
        }
    }
    return chosen;
}

struct Judge::Impl {
    const Clock& clock;
    Options options;
    std::string run = random_hex(4);
    std::size_t partition_count = 0;
    std::vector<std::int32_t> partitions;  // watched
    std::vector<Schedule> schedules;       // one for each of them, then the strict one's
    std::vector<std::unique_ptr<Reader>> readers;
    std::vector<std::unique_ptr<PacedProducer>> producers;
    std::unique_ptr<TopicWatcher> watcher;
    SteadyTime began;
    std::optional<SteadyTime> disturbed;
    WallTime wall;

    Impl(const Clock& the_clock, Options the_options)
        : clock(the_clock), options(std::move(the_options)) {}

    void plan(const kafka::Topic& topic) {
        const int rate = std::max(options.records_per_second, 1);
        const auto most = std::clamp(rate / kLeastRate, 1, kMostWatched);
        partition_count = topic.partitions.size();
        partitions = choose_partitions(topic, static_cast<std::size_t>(most));
        const auto count = static_cast<int>(partitions.size());
        const auto between = Microseconds{seconds{1}} / rate;
        for (int i = 0; i < count; ++i) {
            schedules.push_back({.start = clock.steady() + between * i, .period = between * count});
        }
        schedules.push_back(
            {.start = clock.steady(), .period = Microseconds{seconds{1}} / kLeastRate});
    }

    Result<void> start_readers() {
        for (const std::string kind : {"plain", "static"}) {
            const auto group = fmt::format("ballast-canary-{}-{}", run, kind);
            TRY(auto reader,
                Reader::start(clock, {.client = {.bootstrap = options.bootstrap,
                                                 .group = group,
                                                 .instance = kind == "static" ? group : "",
                                                 .settings = options.client},
                                      .topic = options.topic,
                                      .from = {},
                                      .run = run,
                                      .schedules = schedules}));
            readers.push_back(std::move(reader));
        }
        return {};
    }

    Result<void> start_producers() {
        for (std::uint32_t i = 0; i < schedules.size(); ++i) {
            const bool strict = i == partitions.size();
            TRY(auto producer,
                PacedProducer::start(
                    clock, {.client = {.bootstrap = options.bootstrap,
                                       .topic = options.topic,
                                       .record_limit = strict ? kStrictLimit : kRecordLimit,
                                       .settings = options.client},
                            .partition = strict ? partitions.front() : partitions[i],
                            .schedule = schedules[i],
                            .run = run,
                            .producer = i}));
            producers.push_back(std::move(producer));
        }
        return {};
    }

    // Those that acknowledged nothing yet.
    std::set<std::int32_t> silent_partitions() const {
        std::set<std::int32_t> silent;
        for (const auto& one : producers) {
            if (one->offsets().first < 0) {
                silent.insert(one->options().partition);
            }
        }
        return silent;
    }

    std::vector<Evidence::Producer> producer_evidence() const {
        std::vector<Evidence::Producer> all;
        for (const auto& one : producers) {
            all.push_back({.partition = one->options().partition,
                           .strict = all.size() == partitions.size(),
                           .log = one->look([](const auto& log) { return log; }),
                           .errors = one->errors()});
        }
        return all;
    }

    bool is_read(const Reader& reader, std::int32_t partition) const {
        std::int64_t last = -1;
        for (const auto& one : producers) {
            last =
                one->options().partition == partition ? std::max(last, one->offsets().last) : last;
        }
        return reader.has_read(partition, last);
    }

    // Waits until the reader has all that was acknowledged, as long as it gets on.
    void wait_for_all(const Reader& reader, const std::vector<Evidence::Producer>& sent,
                      const Pause& pause) const {
        const auto received = [&] {
            return reader.look([](const auto& log) { return log.received(); });
        };
        const auto complete = [&] {
            const auto read = [&](auto one) { return is_read(reader, one); };
            return std::ranges::all_of(partitions, read) && reader.look([&](const auto& log) {
                for (std::uint32_t i = 0; i < sent.size(); ++i) {
                    if (log.producers()[i].missing(sent[i].log) > 0) {
                        return false;
                    }
                }
                return true;
            });
        };
        for (auto before = received();; before = received()) {
            if (wait_for(clock, kReadPatience, pause, complete) || received() == before ||
                pause(milliseconds{0})) {
                return;
            }
        }
    }

    // All records of the run that are in the topic now.
    Result<std::unique_ptr<Reader>> read_back(const std::vector<Evidence::Producer>& sent,
                                              const Pause& pause) const {
        std::map<std::int32_t, std::int64_t> from;
        for (const auto& one : producers) {
            const auto offset = one->offsets().first;
            auto& first = from.try_emplace(one->options().partition, offset).first->second;
            first = std::min(first, offset);
        }
        TRY(auto reader, Reader::start(clock, {.client = {.bootstrap = options.bootstrap,
                                                          .settings = options.client},
                                               .topic = options.topic,
                                               .from = std::move(from),
                                               .run = run,
                                               .schedules = schedules}));
        wait_for_all(*reader, sent, pause);
        return reader;
    }
};

Judge::Judge(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Judge::~Judge() = default;

Result<std::unique_ptr<Judge>> Judge::start(const Clock& clock, const Options& options,
                                            const Pause& pause) {
    TRY(auto admin, kafka::TopicAdmin::open(options.bootstrap, kAdminLimit, options.client));
    TRY(const auto topic, admin.describe_topic(options.topic));
    if (!topic.min_isr) {
        return fail(ErrorKind::unreachable, topic.config_failure);
    }
    auto impl = std::make_unique<Impl>(clock, options);
    impl->plan(topic.topic);
    if (impl->partitions.empty()) {
        return fail(ErrorKind::unreachable,
                    fmt::format("no partition of {} has a leader", options.topic));
    }
    const auto begun = clock.steady();
    const auto not_in_time = [&](const std::string& what) {
        return clock.steady() - begun < kStartLimit
                   ? broken_off()
                   : fail(ErrorKind::timed_out,
                          fmt::format("{} within {} s", what, kStartLimit.count()));
    };
    TRY_VOID(impl->start_readers());
    if (!wait_for(clock, kStartLimit, pause, [&] {
            return std::ranges::all_of(
                impl->readers, [&](const auto& one) { return one->follows(impl->partitions); });
        })) {
        return not_in_time("the consumers were not assigned their partitions");
    }
    TRY_VOID(impl->start_producers());
    if (!wait_for(clock, kStartLimit, pause, [&] { return impl->silent_partitions().empty(); })) {
        return not_in_time(fmt::format("no record was acknowledged by partitions {}",
                                       fmt::join(impl->silent_partitions(), ", ")));
    }
    TRY(auto sampler, kafka::TopicAdmin::open(options.bootstrap, kSampleLimit, options.client));
    impl->watcher = std::make_unique<TopicWatcher>(
        clock, std::move(sampler), options.topic, *topic.min_isr,
        [&reader = *impl->readers.front()] { return reader.bytes(); });
    impl->began = clock.steady();
    impl->wall = clock.wall();
    return std::unique_ptr<Judge>(new Judge(std::move(impl)));
}

std::vector<std::int32_t> Judge::watched_partitions() const {
    return impl_->partitions;
}

Progress Judge::progress() const {
    const auto now = impl_->clock.steady();
    Progress progress;
    std::vector<Microseconds> latencies;
    for (const auto& one : impl_->producers) {
        one->look([&](const auto& log) {
            progress.acknowledged += log.arrived();
            progress.failed += log.failed();
            progress.waiting = std::max(progress.waiting, log.waiting(now));
            log.add_latencies({now - seconds{10}, now}, latencies);
        });
    }
    progress.recent = summarise(std::move(latencies));
    return progress;
}

void Judge::disturb() {
    // What still waits is acknowledged while the disturbance is on.
    const auto waiting = progress().waiting;
    impl_->disturbed = impl_->clock.steady() - waiting;
}

Result<Report> Judge::finish(const Pause& pause) {
    auto& self = *impl_;
    const auto now = self.clock.steady();
    const auto times = self.watcher->times();
    for (const auto& one : self.producers) {
        one->stop_sending();
    }
    const auto answered = [&] {
        return std::ranges::all_of(self.producers,
                                   [](const auto& one) { return one->is_finished(); });
    };
    if (!wait_for(self.clock, kAnswerLimit, pause, answered)) {
        return broken_off();
    }
    for (const auto& one : self.producers) {
        one->finish();
    }
    auto sent = self.producer_evidence();
    std::vector<Evidence::Consumer> consumers;
    for (const auto& reader : self.readers) {
        self.wait_for_all(*reader, sent, pause);
        consumers.push_back({.name = consumers.empty() ? "plain" : "static",
                             .log = reader->look([](const auto& log) { return log; }),
                             .assignments = reader->assignments()});
    }
    TRY(const auto back, self.read_back(sent, pause));
    if (pause(milliseconds{0})) {
        return broken_off();
    }
    std::vector<std::int32_t> unread;
    for (const auto partition : self.partitions) {
        if (!self.is_read(*back, partition)) {
            unread.push_back(partition);
        }
    }
    return make_report({.topic = self.options.topic,
                        .partitions = static_cast<int>(self.partition_count),
                        .whole = {.from = self.began, .until = now},
                        .disturbed = self.disturbed.value_or(self.began),
                        .wall = self.wall,
                        .producers = std::move(sent),
                        .consumers = std::move(consumers),
                        .topic_log = back->look([](const auto& log) { return log; }),
                        .unread = std::move(unread),
                        .times = times});
}

}  // namespace ballast::judge
