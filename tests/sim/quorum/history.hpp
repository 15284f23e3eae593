// A person who migrates, changes their mind and cancels; a coordinator that is killed at its
// writes.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "coordinator/model/cluster_view.hpp"

namespace ballast::sim::quorum {

struct Setting {
    std::uint64_t seed = 1;  // an even one ends with ZooKeeper, where there is still a way back
    int crash_at = 0;        // this moment of all writes, and no other fault; 0: by chance
    bool tells = false;
    // Planted bugs: a fact that the coordinator gets wrong; a decision that it does not write down.
    std::function<void(coordinator::NodeView&, SteadyTime)> misread = {};
    bool forgets_decision = false;
};

struct Outcome {
    std::string violation;  // empty: none
    int moments = 0;        // at which the coordinator could have been killed
};
Outcome run_history(const Setting& setting);

}  // namespace ballast::sim::quorum
