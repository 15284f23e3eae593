// What `up` says of the variables that stay with nodes (common/jvm_options/variables.hpp). Pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/jvm_options/variables.hpp"

namespace ballast::cli {

struct NodeVariables {
    std::string node;
    Role role = Role::kafka;
    bool starts = false;            // now; else it runs, or is stopped with its init running
    std::optional<Variables> kept;  // what it had; none: that was never written down
};

// A line for each variable that this `up` sets anew, changes, removes or keeps, and for one that it
// sets in vain, since a node that runs keeps what it has. Secrets are masked.
std::vector<std::string> variable_changes(const std::vector<NodeVariables>& nodes,
                                          const Variables& environment);

}  // namespace ballast::cli
