// Where a broker keeps the KRaft metadata log, which no reassignment can move. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/describe_configs.hpp"

namespace ballast {

// The settings to ask a broker for.
std::vector<std::string> metadata_log_keys();

struct MetadataLog {
    std::string dir;
    bool of_controller = false;
};

// Empty if the broker uses ZooKeeper, or if `dir` (a path, or its last part) is another directory.
std::optional<MetadataLog> metadata_log_in(std::string_view dir,
                                           const std::vector<kafka::ConfigEntry>& settings);

}  // namespace ballast
