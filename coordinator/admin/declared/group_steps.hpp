// Plans the changes to the settings of declared groups, by the rules for those of topics.
#pragma once

#include "coordinator/admin/declared/pass_steps.hpp"

namespace ballast {

void plan_group_steps(PassSteps& steps, const document::Declarations& declared, bool is_new_file);

}  // namespace ballast
