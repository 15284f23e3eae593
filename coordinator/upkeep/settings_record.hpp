// Which cluster-wide dynamic broker settings are Ballast's own. It is stored apart from the
// operation journal, which rotates and can be lost.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "coordinator/plan/changes/broker_setting.hpp"

namespace ballast::coordinator {

struct MinIsrRecord {
    int value = 1;                  // the default that Ballast last wanted in effect
    std::string configured;         // as `kafka.config` had it then; empty: not set
    bool eligible_leaders = false;  // Kafka kept a cluster-wide value because of them
    bool by_hand = false;           // somebody else had set the cluster-wide value

    bool operator==(const MinIsrRecord&) const = default;
};

struct SettingsRecord {
    std::string cluster_id;
    std::string operation;    // the newest operation whose settings are included
    BrokerSettings settings;  // a name can occur twice while its value changes
    std::optional<MinIsrRecord> min_isr;
    // The default replication factor of the revisions that dedicated controllers run with. Unlike
    // brokers, they cannot be asked.
    std::map<std::string, int> controller_factors;

    bool operator==(const SettingsRecord&) const = default;
};

std::string write_settings_record(const SettingsRecord& record);
// Ignores unknown members. Errors: invalid.
Result<SettingsRecord> read_settings_record(std::string_view text);

}  // namespace ballast::coordinator
