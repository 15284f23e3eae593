#include "coordinator/plan/upgrade_notes.hpp"

#include <fmt/format.h>

#include <array>

namespace ballast::coordinator {
namespace {

struct NewDefault {
    const char* key;
    std::string_view change;
};
// Of Kafka 4, without those that Ballast sets itself.
constexpr std::array kNewDefaults{
    NewDefault{"log.message.timestamp.after.max.ms",
               "1 hour, no longer unlimited: records with later timestamps are refused"},
    NewDefault{"group.coordinator.threads", "4, no longer 1"},
    NewDefault{"group.coordinator.rebalance.protocols", "classic and the new ones"},
    NewDefault{"group.consumer.migration.policy", "bidirectional, no longer disabled"},
};

}  // namespace

std::vector<std::string> upgrade_notes(const document::Document& from,
                                       const document::Document& to) {
    if (!document::knows_zookeeper(from.kafka.version) ||
        document::knows_zookeeper(to.kafka.version)) {
        return {};
    }
    std::vector<std::string> notes{
        "Kafka 4 refuses clients older than Kafka 2.1; `ballast jmx kafka-0 "
        "'kafka.network:name=DeprecatedRequestsPerSec,*'` shows who would be",
        "Kafka 4 refuses SCRAM logins from librdkafka before 2.6.1, which kcat and the Python, Go "
        "and .NET clients of Confluent use: upgrade those clients first",
        "Kafka 4 needs Java 17 and logs by log4j 2: appenders of your own for log4j 1 may not "
        "load"};
    const auto& config = to.kafka.config;
    for (const auto& [key, change] : kNewDefaults) {
        if (!config.contains(key)) {
            notes.push_back(fmt::format("the default of {} is {}", key, change));
        }
    }
    if (const auto own = config.find("metric.reporters");
        own != config.end() && !own->second.contains("JmxReporter")) {
        notes.emplace_back(
            "metric.reporters has to name org.apache.kafka.common.metrics.JmxReporter now, or "
            "metrics go missing");
    }
    return notes;
}

}  // namespace ballast::coordinator
