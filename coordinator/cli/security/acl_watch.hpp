// Starts the coordinator's observation of all requests, and follows it.
#pragma once

#include <json/value.h>

#include <chrono>

#include "common/base/result.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// Returns the finished AclObservation, after printing its gaps and denied requests as warnings.
// Ctrl-C ends it early. Errors: as ask_coordinator(); unreachable, if the observation was lost.
Result<Json::Value> observe_requests(std::chrono::milliseconds time, const ClusterChoice& choice,
                                     Terminal& terminal);

}  // namespace ballast::cli
