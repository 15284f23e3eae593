// For `ballast diff` and `ballast apply`: the ACLs that a change of principal names concerns.
#pragma once

#include <json/forwards.h>

#include "common/document/document.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// Appends to the "notes" of the coordinator's answer. Asks a broker only if principals can change.
void add_principal_notes(Json::Value& diff, const document::Document& from,
                         const document::Document& to, const ClusterChoice& choice);

}  // namespace ballast::cli
