#include "coordinator/upkeep/leftover_throttle.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/partition_counts.hpp"
#include "coordinator/plan/stops/settled.hpp"

namespace ballast::coordinator {

std::optional<Notice> leftover_throttle_notice(const ClusterView& view,
                                               const std::vector<BrokerConfigs>& brokers) {
    std::set<std::string> keys;
    std::string example;
    for (const auto& broker : brokers) {
        for (const auto& entry : broker.entries) {
            if (std::ranges::count(kThrottleRateKeys, entry.name) > 0 &&
                (entry.source == kafka::ConfigSource::dynamic_broker ||
                 entry.source == kafka::ConfigSource::dynamic_broker_default)) {
                keys.insert(entry.name);
                example =
                    fmt::format("{} has {}={}", broker.node, entry.name, entry.value.value_or(""));
            }
        }
    }
    if (keys.empty() || !missing_facts(view).empty() || count_partitions(view).reassigning > 0) {
        return std::nullopt;
    }
    for (const auto& broker : view.kafka.brokers) {
        if (const auto behind = catching_up(view.kafka.partitions, broker.id); behind.count > 0) {
            return Notice{
                .code = "REPLICATION_THROTTLED",
                .message = fmt::format(
                    "kafka-{} is behind in {}, and {} although no reassignment is running",
                    broker.id, words(behind), example),
                .next_step =
                    fmt::format("unless the throttle is wanted, run `ballast drift reset {}`",
                                fmt::join(keys, " "))};
        }
    }
    return std::nullopt;
}

}  // namespace ballast::coordinator
