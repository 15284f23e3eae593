// What decisions about cluster-wide dynamic broker settings are based on.
#pragma once

#include <string>
#include <vector>

#include "common/document/document.hpp"
#include "common/kafka/describe_configs.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/upkeep/settings_record.hpp"

namespace ballast::coordinator {

struct BrokerConfigs {
    std::string node;
    std::string revision;  // of the configuration that its JVM started with
    std::vector<kafka::ConfigEntry> entries;
};

struct SettingsFacts {
    const document::Document& document;
    std::string revision;  // of the document
    const ClusterView& view;
    // Those that serve and answered; at least one. Cluster-wide values are read from the first.
    std::vector<BrokerConfigs> brokers;
    bool are_all_brokers = false;
    bool eligible_leaders = false;
    bool has_operation = false;  // one is active, and it does not change the document
    SettingsRecord record;
    BrokerSettings recent = {};  // set by operations that the record does not include yet
};

}  // namespace ballast::coordinator
