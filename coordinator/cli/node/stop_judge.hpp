// Asks whether nodes may be stopped. The coordinator decides, and if it does not answer at all, the
// command reads the cluster state from the agents and makes the same decision.
#pragma once

#include <functional>

#include "common/agent_api/agent.hpp"
#include "common/base/result.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/plan/stops/requested_stop.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

// After a yes from the coordinator, the nodes count as down for other requests. Errors: those of a
// coordinator that is there but gives no verdict.
using StopJudge = std::function<Result<coordinator::StopVerdict>(const coordinator::StopRequest&)>;

// The arguments outlive the result.
StopJudge make_stop_judge(const ClusterChoice& choice, const ClusterFolder& folder,
                          const agent_api::Agents& agents);

}  // namespace ballast::cli
