// Plans the changes to the settings of declared groups, by the rules for those of topics.
#pragma once

#include <set>
#include <string>

#include "coordinator/admin/declared/pass_steps.hpp"

namespace ballast {

// Returns the groups whose entries cannot be applied in full.
std::set<std::string> plan_group_steps(PassSteps& steps, const document::Declarations& declared,
                                       bool is_new_file);

}  // namespace ballast
