// All about a node, for people.
#pragma once

#include <string>

#include "common/base/clock.hpp"
#include "coordinator/cli/client/cluster_status.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// The state in one line with what is wrong and what to do, then the facts and the history; parts of
// which nothing is known are left out. `status` is what `status` shows of the node; of the report
// of a node whose agent is silent only `next_step` counts. `now` is for ages. Ends in a line feed.
std::string node_page(const NodeIdentity& node, const NodeStatus& status,
                      const agent_api::NodeReport& report, const Terminal& terminal, WallTime now);

}  // namespace ballast::cli
