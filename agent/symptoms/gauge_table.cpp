#include "agent/symptoms/gauge_table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <ranges>

#include "agent/symptoms/gauge_history.hpp"
#include "agent/symptoms/remote_gauges.hpp"
#include "common/base/first_few.hpp"

namespace ballast::agent {
namespace {

using agent_api::kCritical;
using agent_api::kInformation;
using agent_api::kWarning;
using std::chrono::seconds;
using Alarm = std::optional<GaugeAlarm>;

constexpr seconds kReadingCounts{30};
constexpr seconds kHistoryKept{600};
constexpr std::size_t kMostObjectsNamed = 3;
constexpr std::string_view kProduceTime =
    "kafka.network:type=RequestMetrics,name=LocalTimeMs,request=Produce";

template <int Seconds>
Alarm above_zero_for(const GaugeHistory& history, const SymptomSubject& /*node*/) {
    return holds_over(history, seconds{Seconds}, [](double value) { return value > 0; })
               ? Alarm({.measured = fmt::format("{:.0f}", history.back().sum())})
               : std::nullopt;
}

Alarm set_for_a_directory(const GaugeHistory& history, const SymptomSubject& /*node*/) {
    std::vector<std::string> directories;
    for (const auto& [directory, value] : history.back().values) {
        if (value > 0) {
            directories.push_back(directory);
        }
    }
    return directories.empty() ? std::nullopt
                               : Alarm({.measured = first_few(directories, kMostObjectsNamed)});
}

// The lag is 0 for a moment between two partitions.
Alarm above_zero_lately(const GaugeHistory& history, const SymptomSubject& /*node*/) {
    return std::ranges::any_of(history,
                               [&](const GaugeReading& reading) {
                                   return reading.sum() > 0 &&
                                          history.back().at - reading.at < seconds{30};
                               })
               ? Alarm(GaugeAlarm{})
               : std::nullopt;
}

Alarm fills_the_heap(const GaugeHistory& history, const SymptomSubject& node) {
    constexpr double kBytesOfProducerId = 300;  // 272 were measured with Kafka 4.4.
    constexpr double kHeapShare = 0.2;
    constexpr double kHarmfulShare = 0.5;
    constexpr double kRise = 1.05;
    const auto count = history.back().sum();
    const auto share = count * kBytesOfProducerId / static_cast<double>(node.heap_bytes);
    if (node.heap_bytes <= 0 || share < kHeapShare) {
        return std::nullopt;
    }
    const auto last_minute = readings_over(history, seconds{60});
    const bool is_rising = count >= kRise * history.front().sum() && !last_minute.empty() &&
                           count > last_minute.front().sum();
    return GaugeAlarm{
        .measured = fmt::format("{:.0f} producer IDs, which take about {:.0f}% of its heap{}",
                                count, 100 * share, is_rising ? ", and the number is rising" : ""),
        .is_harmless = !is_rising && share < kHarmfulShare};
}

Alarm idle_below_a_tenth(const GaugeHistory& history, const SymptomSubject& /*node*/) {
    constexpr double kLeastIdle = 0.1;
    return holds_over(history, seconds{60}, [](double idle) { return idle < kLeastIdle; })
               ? Alarm({.measured = "more than 90%"})
               : std::nullopt;
}

// ZGC and Shenandoah also report their cycles, which run beside the application.
Alarm pauses_are_long(const GaugeHistory& history, const SymptomSubject& /*node*/) {
    constexpr double kHarmfulShare = 0.3;
    constexpr double kLongPauseMs = 1000;
    const auto readings = readings_over(history, seconds{30});
    if (readings.empty()) {
        return std::nullopt;
    }
    const auto& before = readings.front();
    const auto& last = history.back();
    double total = 0;
    double longest = 0;  // the highest mean of one collector
    for (const auto& [collector, time] : last.values) {
        if (const auto earlier = before.values.find(collector);
            earlier != before.values.end() && !collector.contains("Cycles")) {
            const auto pauses = detail_of(last, collector) - detail_of(before, collector);
            total += time - earlier->second;
            longest = std::max(longest, pauses > 0 ? (time - earlier->second) / pauses : 0);
        }
    }
    const auto share =
        total / std::chrono::duration<double, std::milli>(last.at - before.at).count();
    if (share < kHarmfulShare && longest < kLongPauseMs) {
        return std::nullopt;
    }
    return GaugeAlarm{.measured = fmt::format("{:.0f}% of the time, for up to {:.0f} ms on average",
                                              100 * share, longest),
                      .is_harmless = share < kHarmfulShare};
}

Alarm near_its_maximum(const GaugeHistory& history, const SymptomSubject& /*node*/) {
    constexpr double kNear = 0.9;
    const auto used = history.back().sum();
    const auto most = detail_of(history.back());
    return most > 0 && used >= kNear * most
               ? Alarm({.measured = fmt::format("{:.0f} of the {:.0f}", used, most),
                        .raised_limit = 2 * most})
               : std::nullopt;
}

// The gauge is the number of requests, and the detail their mean since the JVM's start.
std::optional<double> recent_mean(const GaugeHistory& history, seconds span = seconds{15}) {
    const auto readings = readings_over(history, span);
    const auto total = [](const GaugeReading& one) { return one.sum() * detail_of(one); };
    const auto requests = readings.empty() ? 0 : history.back().sum() - readings.front().sum();
    return requests > 0 && !history.back().lacks_details && !readings.front().lacks_details
               ? std::optional((total(history.back()) - total(readings.front())) / requests)
               : std::nullopt;
}

Alarm takes_a_second(const GaugeHistory& history, const SymptomSubject& /*node*/) {
    const auto mean = recent_mean(history).value_or(0);
    return mean >= 1000 ? Alarm({.measured = fmt::format("{:.1f} s", mean / 1000)}) : std::nullopt;
}

constexpr std::string_view kRestartAdvice =
    "fix the cause that `ballast logs {node} --level ERROR` shows, then run `ballast roll --node "
    "{node}`; only a restart ends this";
constexpr std::string_view kLoadAdvice =
    "run `ballast top --clients` to see who causes the load; limit that client with `ballast quota "
    "set`, or add brokers";

constexpr std::string_view kRemoteReadAdvice =
    "repair the remote storage or its credentials, as `ballast logs {node} --level ERROR --since "
    "10m` shows them; Kafka tries again by itself";

constexpr std::array kGaugeRows{
    GaugeRow{
        .gauge = {"kafka.server:type=group-coordinator-metrics,state=failed", "num-partitions"},
        .rule = above_zero_for<0>,
        .code = agent_api::kGroupCoordinatorFailed,
        .severity = kCritical,
        .finding = "the group coordinator could not load {measured} of its partitions, so the "
                   "consumer groups there cannot join or commit",
        .advice = kRestartAdvice},
    GaugeRow{
        .gauge = {"kafka.server:type=share-coordinator-metrics,state=failed", "num-partitions"},
        .rule = above_zero_for<0>,
        .code = "SHARE_COORDINATOR_FAILED",
        .severity = kCritical,
        .finding = "the share coordinator could not load {measured} of its partitions, so the "
                   "share groups there cannot consume",
        .advice = kRestartAdvice},
    GaugeRow{.gauge = {"kafka.coordinator.transaction:type=TransactionMarkerChannelManager,name="
                       "LogAppendRetryQueueSize"},
             .rule = above_zero_for<120>,
             .code = agent_api::kTransactionCoordinatorFailed,
             .severity = kWarning,
             .finding = "the transaction coordinator cannot record the end of {measured} of its "
                        "transactions, so their producers cannot continue",
             .advice = "run `ballast topic describe __transaction_state`, and bring its replicas "
                       "back in sync; the coordinator keeps trying"},
    // Kafka judges a transaction's age by the timestamps of its records, so one that replays old
    // records is late at once. The coordinator therefore examines the partitions itself.
    GaugeRow{.gauge = {"kafka.server:type=ReplicaManager,name=PartitionsWithLateTransactionsCount"},
             .rule = above_zero_for<0>,
             .code = agent_api::kTransactionLate,
             .severity = kInformation,
             .finding = "{measured} of its partitions have an open transaction with records that "
                        "are older than the longest timeout",
             .advice = "run `ballast kafka transactions find-hanging --broker-id {id}`"},
    GaugeRow{
        .gauge = {"kafka.server:type=ReplicaAlterLogDirsManager,name=MaxLag,clientId="
                  "ReplicaAlterLogDirs"},
        .rule = above_zero_lately,
        .code = agent_api::kMovingBetweenDisks,
        .severity = kInformation,
        .finding = "the broker has copied replicas between its log directories in the last 30 s",
        .advice = ""},
    GaugeRow{
        .gauge = {"kafka.log:type=LogCleanerManager,name=uncleanable-partitions-count,*"},
        .rule = above_zero_for<0>,
        .code = "COMPACTION_STOPPED",
        .severity = kWarning,
        .finding = "the log cleaner has given up {measured} of its compacted partitions, which "
                   "now grow without limit",
        .advice = "fix the cause that `ballast logs {node} --grep uncleanable` shows, then run "
                  "`ballast roll --node {node}`; only a restart ends this"},
    GaugeRow{.gauge = {"kafka.log:type=LogCleaner,name=DeadThreadCount"},
             .rule = above_zero_for<10>,
             .code = "THREAD_DEAD",
             .severity = kWarning,
             .finding =
                 "{measured} of the log cleaner's threads died, so compacted topics can grow "
                 "without limit",
             .advice = kRestartAdvice},
    GaugeRow{
        .gauge = {"kafka.server:type=ReplicaFetcherManager,name=DeadThreadCount,clientId=Replica"},
        .rule = above_zero_for<10>,
        .code = "THREAD_DEAD",
        .severity = kWarning,
        .finding = "{measured} of the replica fetcher threads died, so their replicas cannot "
                   "catch up",
        .advice = kRestartAdvice},
    // A partition also counts as failed for a moment while its leader changes.
    GaugeRow{
        .gauge = {"kafka.server:type=ReplicaFetcherManager,name=FailedPartitionsCount,clientId="
                  "Replica"},
        .rule = above_zero_for<45>,
        .code = agent_api::kReplicationFailed,
        .severity = kWarning,
        .finding = "the broker has stopped replicating {measured} of its partitions after an "
                   "error",
        .advice = kRestartAdvice},
    GaugeRow{.gauge = {"kafka.log:type=LogManager,name=LogDirectoryOffline,*"},
             .rule = set_for_a_directory,
             .code = "LOG_DIR_OFFLINE",
             .severity = kWarning,
             .finding = "the log directory {measured} is offline, so the broker does not serve the "
                        "replicas there",
             .advice = "repair the disk (see `ballast logs {node} --grep LogDirFailureChannel` and "
                       "dmesg), then run `ballast node restart {node}`; only a restart ends this"},
    GaugeRow{
        .gauge = {"kafka.server:type=ReplicaManager,name=ProducerIdCount"},
        .rule = fills_the_heap,
        .code = "PRODUCER_IDS_GROWING",
        .severity = kWarning,
        .finding = "the broker tracks {measured}",
        .advice =
            "find the topic with `ballast topic producers TOPIC`, and make its application "
            "reuse its producers. To free the heap sooner, run `ballast apply --set "
            "kafka.config.producer.id.expiration.ms=900000`. That permits duplicates from a "
            "producer whose delivery.timeout.ms is higher, or whose records have older timestamps"},
    GaugeRow{
        .gauge = {"kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent",
                  "OneMinuteRate"},
        .rule = idle_below_a_tenth,
        .code = "THREADS_SATURATED",
        .severity = kInformation,
        .finding = "the request handler threads are busy {measured} of the time",
        .advice = kLoadAdvice},
    GaugeRow{.gauge = {"kafka.network:type=SocketServer,name=NetworkProcessorAvgIdlePercent"},
             .rule = idle_below_a_tenth,
             .code = "THREADS_SATURATED",
             .severity = kInformation,
             .finding = "the network threads are busy {measured} of the time",
             .advice = kLoadAdvice},
    GaugeRow{
        .gauge = {"kafka.server:type=BrokerTopicMetrics,name=RemoteCopyErrorsPerSec", "Count"},
        .rule = keeps_counting,
        .code = agent_api::kRemoteUploadsBehind,
        .severity = kWarning,
        .finding = "{measured} uploads to tiered storage have failed lately, so the broker keeps "
                   "these segments on its disk",
        .advice = "repair the remote storage or its credentials, as `ballast logs {node} --level "
                  "ERROR --since 10m` shows them; Kafka then catches up by itself. A lower "
                  "local.retention.ms frees nothing meanwhile, so enlarge the disk if it fills"},
    GaugeRow{.gauge = {"kafka.server:type=BrokerTopicMetrics,name=RemoteCopyLagBytes"},
             .rule = lag_keeps_growing,
             .code = agent_api::kRemoteUploadsBehind,
             .severity = kWarning,
             .finding = "{measured} wait for their upload to tiered storage, and that has grown "
                        "for five minutes",
             .advice = "check the throughput of the remote storage, and raise "
                       "remote.log.manager.copy.max.bytes.per.second or "
                       "remote.log.manager.copier.thread.pool.size with `ballast apply`. This is "
                       "expected while remote.copy.lag.ms or .bytes delays a topic's uploads"},
    GaugeRow{
        .gauge =
            {"kafka.log.remote:type=RemoteLogManager,name=RemoteLogManagerTasksAvgIdlePercent"},
        .detail = {"kafka.server:type=BrokerTopicMetrics,name=RemoteCopyRequestsPerSec", "Count"},
        .rule = uploads_hang,
        .code = agent_api::kRemoteUploadsBehind,
        .severity = kWarning,
        .finding = "{measured} for five minutes, so segments wait on the broker's disk",
        .advice = "check that the remote storage answers; the thread dump in `ballast support "
                  "{node}` shows where uploads wait"},
    GaugeRow{
        .gauge = {"kafka.server:type=DelayedRemoteFetchMetrics,name=ExpiresPerSec", "Count"},
        .detail = {"kafka.server:type=BrokerTopicMetrics,name=RemoteFetchBytesPerSec", "Count"},
        .rule = reads_expire,
        .code = "REMOTE_READS_FAIL",
        .severity = kWarning,
        .finding = "{measured} reads from tiered storage have timed out lately",
        .advice = "check that the remote storage answers; if it is only slow, raise "
                  "remote.fetch.max.wait.ms with `ballast apply`"},
    GaugeRow{
        .gauge = {"kafka.server:type=BrokerTopicMetrics,name=RemoteFetchErrorsPerSec", "Count"},
        .rule = keeps_counting,
        .code = "REMOTE_READS_FAIL",
        .severity = kWarning,
        .finding = "{measured} reads from tiered storage have failed lately, so consumers "
                   "cannot read old records",
        .advice = kRemoteReadAdvice},
    GaugeRow{
        .gauge = {"kafka.server:type=BrokerTopicMetrics,name=BuildRemoteLogAuxStateErrorsPerSec",
                  "Count"},
        .rule = keeps_counting,
        .code = "REMOTE_READS_FAIL",
        .severity = kWarning,
        .finding = "{measured} reads from tiered storage have failed lately, so new replicas on "
                   "this broker cannot begin to copy",
        .advice = kRemoteReadAdvice},
    GaugeRow{.gauge = {kProduceTime, "Count"},
             .detail = {kProduceTime, "Mean"},
             .rule = takes_a_second,
             .code = "WRITES_SLOW",
             .severity = kInformation,
             .finding = "the broker takes {measured} to append the records of a request",
             .advice = "check the host's disks and CPUs (iostat -x, top)"},
    GaugeRow{.gauge = {"java.lang:type=GarbageCollector,*", "CollectionTime"},
             .detail = {"java.lang:type=GarbageCollector,*", "CollectionCount"},
             .rule = pauses_are_long,
             .code = agent_api::kGcPausesLong,
             .severity = kWarning,
             .finding = "garbage collection pauses the broker {measured}",
             .advice =
                 "check that the host does not swap, and give the brokers more heap with "
                 "`ballast apply --set kafka.jvm.heap=SIZE`, or with the jvm.heap of their pool"},
    GaugeRow{.gauge = {"java.lang:type=OperatingSystem", "OpenFileDescriptorCount"},
             .detail = {"java.lang:type=OperatingSystem", "MaxFileDescriptorCount"},
             .rule = near_its_maximum,
             .code = "OPEN_FILES_NEAR_LIMIT",
             .severity = kWarning,
             .finding = "the broker uses {measured} open files that it may have, and it exits when "
                        "they run out",
             .advice = "raise the limit at once with `prlimit --pid {pid} --nofile={limit:.0f}`, "
                       "as root on its host, and for good with LimitNOFILE= or `nofile`. Each "
                       "connection and each log segment needs a file",
             .advice_in_pod =
                 "a pod has the limit of its container runtime. Raise LimitNOFILE= of "
                 "containerd or CRI-O on the pod's Kubernetes node, and then evict the pod. Each "
                 "connection and each log segment needs a file"},
};

bool is_current(const GaugeHistory& history, SteadyTime now) {
    return !history.empty() && now - history.back().at <= kReadingCounts;
}

}  // namespace

double GaugeReading::sum() const {
    double total = 0;
    for (const auto value : values | std::views::values) {
        total += value;
    }
    return total;
}

std::span<const GaugeRow> gauge_rows() {
    return kGaugeRows;
}

void GaugeHistories::add(std::vector<GaugeReading> readings) {
    rows_.resize(kGaugeRows.size());
    for (std::size_t i = 0; i < std::min(readings.size(), rows_.size()); ++i) {
        if (readings[i].values.empty()) {
            continue;
        }
        auto& history = rows_[i];
        last_read_ = readings[i].at;
        history.push_back(std::move(readings[i]));
        while (history.back().at - history.front().at > kHistoryKept) {
            history.pop_front();
        }
    }
}

std::vector<agent_api::Symptom> GaugeHistories::symptoms(const SymptomSubject& node,
                                                         const LogDigest& log,
                                                         SteadyTime now) const {
    std::vector<agent_api::Symptom> found;
    for (std::size_t i = 0; i < rows_.size(); ++i) {
        const auto& row = kGaugeRows.at(i);
        const auto alarm = is_current(rows_[i], now) ? row.rule(rows_[i], node) : std::nullopt;
        if (!alarm) {
            continue;
        }
        found.push_back(
            {.code = row.code,
             .severity = alarm->is_harmless ? kInformation : row.severity,
             .reason =
                 fmt::format(fmt::runtime(row.finding), fmt::arg("measured", alarm->measured)),
             .next_step = fmt::format(
                 fmt::runtime(node.is_in_pod && !row.advice_in_pod.empty() ? row.advice_in_pod
                                                                           : row.advice),
                 fmt::arg("node", node.name), fmt::arg("id", node.id), fmt::arg("pid", node.pid),
                 fmt::arg("limit", alarm->raised_limit))});
        log.explain(found.back(), node);
    }
    return found;
}

const GaugeHistory* GaugeHistories::current(std::string_view bean, SteadyTime now) const {
    for (std::size_t i = 0; i < rows_.size(); ++i) {
        if (kGaugeRows.at(i).gauge.bean == bean && is_current(rows_[i], now)) {
            return &rows_[i];
        }
    }
    return nullptr;
}

std::optional<double> GaugeHistories::produce_ms(SteadyTime now) const {
    const auto* const history = current(kProduceTime, now);
    return history == nullptr ? std::nullopt : recent_mean(*history);
}

bool GaugeHistories::completes_writes(SteadyTime now) const {
    constexpr double kQuickMs = 1000;
    const auto* const history = current(kProduceTime, now);
    return history != nullptr && now - history->back().at < seconds{8} &&
           recent_mean(*history, seconds{1}).value_or(kQuickMs) < kQuickMs;
}

}  // namespace ballast::agent
