// Runs a command in the coordinator's pod through kubectl. Local files go into the pod with it, a
// support bundle comes back, and the dashboard's port is forwarded.
#pragma once

#include <json/value.h>

#include <optional>
#include <span>
#include <string>

#include "coordinator/cli/client/contexts.hpp"
#include "coordinator/cli/frame/args.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {

struct PodAnswer {
    int exit_code = 0;
    Json::Value json;  // null if the command printed none
};

// The command in the pod has printed its error.
int pass_on_failure(const PodAnswer& answer, Terminal& terminal);

// Empty unless this process runs in the pod of that cluster's coordinator.
std::optional<HelmRelease> release_of(const ClusterChoice& choice);

// Returns the exit code, unless this process becomes kubectl.
int run_in_pod(const Context& context, const Invocation& invocation,
               std::span<const std::string> words, Terminal& terminal);

}  // namespace ballast::cli
