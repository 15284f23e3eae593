// Plans the part of a pass that concerns users, ACLs and quotas.
#pragma once

#include <set>
#include <string>

#include "coordinator/admin/declared/pass_steps.hpp"

namespace ballast {

// Only a newly applied file gives consents.
struct AccessCircumstances {
    bool is_new_file = false;
    bool is_about_to_deny = false;  // As in PassOptions.
    // The settings of these groups cannot be applied, so no consumer may join them yet.
    std::set<std::string> failed_groups = {};
};

void plan_access_steps(PassSteps& steps, const document::Declarations& declared,
                       const coordinator::Inventory& present, const AccessCircumstances& now);

}  // namespace ballast
