// Starts the coordinator's observation of all requests, and follows it.
#pragma once

#include <json/value.h>

#include <chrono>

#include "common/base/result.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// Returns the finished AclObservation, after printing what needs attention as warnings. Ctrl-C
// shortens its period, whereas any other early end makes it incomplete. Errors: as
// ask_coordinator(); unreachable, if the observation was lost.
Result<Json::Value> observe_requests(std::chrono::milliseconds time, const ClusterChoice& choice,
                                     Terminal& terminal);

}  // namespace ballast::cli
