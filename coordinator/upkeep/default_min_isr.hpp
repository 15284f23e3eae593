// The cluster-wide dynamic min.insync.replicas. Pure.
//
// Ballast needs it in two cases. With eligible leader replicas (ELR), Kafka creates it, refuses to
// delete it and ignores the brokers' files. After scaling, the files differ from broker to broker,
// and the new default may be too high for the topics that exist.
#pragma once

#include <optional>

#include "coordinator/upkeep/outdated_defaults.hpp"
#include "coordinator/upkeep/settings_facts.hpp"

namespace ballast::coordinator {

struct MinIsrPlan {
    std::optional<MinIsrRecord> record;
    BrokerSettings own = {};  // the present value if it is Ballast's, and the one that it sets
    std::optional<BrokerSetting> change = {};
    std::optional<Notice> notice = {};
};

MinIsrPlan plan_default_min_isr(const SettingsFacts& facts, const OutdatedDefaults& outdated);

}  // namespace ballast::coordinator
