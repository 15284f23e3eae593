// Several nodes, one after the other: an operation of the coordinator, told as if it went from
// here.
#pragma once

#include <json/value.h>

#include <chrono>
#include <expected>
#include <functional>
#include <optional>
#include <string>

#include "common/base/clock.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/host/client/coordinator_client.hpp"

namespace ballast::cli {

struct SeveralNodes {
    Json::Value request;  // of POST /v1/operations
    Waiting waiting;
    // The line for a node that had its turn.
    std::function<std::string(const std::string& node, SteadyTime::duration took)> line;
};

// Returns the exit code. If the coordinator does not answer at all, it says so and returns nothing.
std::optional<int> have_done(const ClusterChoice& choice, const SeveralNodes& nodes,
                             Terminal& terminal);

// Prints the line of each node that is done, and returns as watch_operation() does.
std::expected<api::Operation, int> follow_nodes(const Coordinator& coordinator,
                                                const api::Operation& operation,
                                                const SeveralNodes& nodes, Terminal& terminal);

// What went wrong, and the nodes that were not touched, on standard error; the exit code of an
// operation that moves no more.
int report_end(const api::Operation& operation, Terminal& terminal);

}  // namespace ballast::cli
