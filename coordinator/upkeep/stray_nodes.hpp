// Which nodes run another configuration than the cluster's. Agents report only its revision, which
// is a hash, so a configuration is known only if a stored text has that hash. Pure.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "coordinator/model/strays.hpp"
#include "coordinator/upkeep/settings_facts.hpp"
#include "coordinator/upkeep/settings_plan.hpp"

namespace ballast::coordinator {

using KnownConfigurations = std::map<std::string, document::Document>;  // by revision

// Looks for these revisions among `texts`, which are in order from the newest. It also tries the
// newest texts with other numbers of brokers, because Kubernetes keeps no record of scaling.
KnownConfigurations find_configurations(const std::set<std::string>& revisions,
                                        const std::vector<std::string>& texts);

// `plan` is the result of plan_settings() for these facts.
Strays find_stray_nodes(const SettingsFacts& facts, const SettingsPlan& plan,
                        const KnownConfigurations& known);

}  // namespace ballast::coordinator
