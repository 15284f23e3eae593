// The broker settings for which Ballast has a default of its own. `kafka.config` overrides them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/document/document.hpp"

namespace ballast::document {

struct BrokerDefault {
    std::string_view key;
    std::string value;
    std::string_view of_kafka;  // Apache Kafka's own default
    bool needs_zookeeper = false;
    bool needs_kraft = false;
};

constexpr std::string_view kHeartbeatIntervalKey = "broker.heartbeat.interval.ms";

std::vector<BrokerDefault> broker_defaults(const Kafka& kafka);

}  // namespace ballast::document
