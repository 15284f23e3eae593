// Plans the part of a pass that concerns users, ACLs and quotas.
#pragma once

#include "coordinator/admin/declared/pass_steps.hpp"

namespace ballast {

// Only a newly applied file gives consents.
void plan_access_steps(PassSteps& steps, const document::Declarations& declared,
                       const coordinator::Inventory& present, bool is_new_file);

}  // namespace ballast
