#include "coordinator/plan/changes/upgrade_notes.hpp"

#include <fmt/format.h>

#include <array>

#include "coordinator/plan/changes/outdated_clients.hpp"

namespace ballast::coordinator {
namespace {

struct NewDefault {
    const char* key;
    std::string_view change;
};
// Of Kafka 4, without those that Ballast sets itself.
constexpr std::array kNewDefaults{
    NewDefault{
        "log.message.timestamp.after.max.ms",
        "1 hour instead of unlimited; records with timestamps further in the future are rejected"},
    NewDefault{"group.coordinator.threads", "4 instead of 1"},
    NewDefault{"group.coordinator.rebalance.protocols", "classic plus the new protocols"},
    NewDefault{"group.consumer.migration.policy", "bidirectional instead of disabled"},
};

}  // namespace

std::vector<std::string> upgrade_notes(const document::Document& from,
                                       const document::Document& to) {
    if (!is_upgrade_to_kafka_4(from, to)) {
        return {};
    }
    std::vector<std::string> notes{
        "Kafka 4 rejects clients older than Kafka 2.1, and SCRAM authentication from librdkafka "
        "before 2.6.1; Ballast sees only the clients that use a running cluster now, so check "
        "those that run rarely",
        "Kafka 4 requires Java 17 and uses Log4j 2; custom Log4j 1 appenders may not load"};
    const auto& config = to.kafka.config;
    for (const auto& [key, change] : kNewDefaults) {
        if (!config.contains(key)) {
            notes.push_back(fmt::format("the default of {} is now {}", key, change));
        }
    }
    if (const auto own = config.find("metric.reporters");
        own != config.end() && !own->second.contains("JmxReporter")) {
        notes.emplace_back(
            "metric.reporters must now include org.apache.kafka.common.metrics.JmxReporter, or "
            "metrics will be missing");
    }
    return notes;
}

}  // namespace ballast::coordinator
