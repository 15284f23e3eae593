// What a change does to the settings of a group, and its routes.
#pragma once

#include <string>
#include <vector>

#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/topics/topic_change.hpp"
#include "coordinator/inventory/group_settings.hpp"

namespace ballast {

// What is so already is left out. Errors: invalid, for a key that the broker does not know. Pure.
Result<guard::GroupChange> plan_group_change(const std::string& group,
                                             const coordinator::GroupSettings& present,
                                             const TopicAlterOptions& options);

// One line for each setting.
std::vector<std::string> describe_group_change(const guard::GroupChange& change);

std::vector<AdminRoute> group_settings_routes();

}  // namespace ballast
