// What a platform reports about the processes or pods of a cluster's nodes.
#pragma once

#include <cstdint>
#include <set>
#include <string>

namespace ballast::coordinator {

// Who adds and removes nodes.
enum class NodeControl : std::uint8_t {
    coordinator,
    bundles,  // an operator, by installing host bundles
    chart,    // the coordinator, but only the Helm chart adds or removes a whole role
};

// The sets are empty with host bundles.
struct Instances {
    NodeControl control = NodeControl::coordinator;
    std::set<std::string> present = {};  // members, and former members that are not removed yet
    std::set<std::string> running = {};  // also while they stop, and if that is not known

    bool is_managed() const { return control == NodeControl::coordinator; }
    bool can_scale() const { return control != NodeControl::bundles; }
};

}  // namespace ballast::coordinator
