// Kafka reads the default replication factors only at start, and Ballast derives them from the
// number of brokers. After scaling, nodes that were not restarted have the old ones. Pure.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/upkeep/settings_facts.hpp"

namespace ballast::coordinator {

// The broker settings that this needs in SettingsFacts.
std::vector<std::string> replication_factor_keys();

struct OutdatedDefaults {
    struct Node {
        std::string name;
        int factor = 0;  // that it runs with
    };
    std::vector<Node> nodes;
    std::map<std::string, int> controller_factors;  // for SettingsRecord
    std::optional<Notice> notice;
};
OutdatedDefaults find_outdated_defaults(const SettingsFacts& facts);

}  // namespace ballast::coordinator
