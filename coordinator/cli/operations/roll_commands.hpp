// `ballast roll`, for the commands that restart nodes as one of their steps.
#pragma once

#include <json/value.h>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/output/output_format.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

struct PlanRollOptions {
    std::string role;                 // kafka, zookeeper or all
    std::vector<std::string> nodes;   // empty: all of the role
    std::optional<int> max_parallel;  // empty: as many as is safe
    int spare = 0;
    bool allow_unavailable = false;
    OutputFormat output = OutputFormat::text;
    bool replaces_restart_command = false;  // The stored one is then no reason to refuse.
};

struct RollOptions {
    PlanRollOptions plan;
    std::string reason;
    std::chrono::milliseconds progress_deadline{0};
    bool supersede = false;
    bool dry_run = false;
    bool wait = false;
    Deadline deadline = {};
};

// The body of POST /v1/plan, which is also the greater part of that of POST /v1/operations.
Json::Value plan_request(const PlanRollOptions& options);

int run_roll(const RollOptions& options, const ClusterChoice& choice, Terminal& terminal);

}  // namespace ballast::cli
