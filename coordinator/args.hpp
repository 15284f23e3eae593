// The command line of ballast-coordinator.
#pragma once

#include <expected>
#include <filesystem>
#include <optional>
#include <string>

#include "coordinator/platform/kubernetes/time_window.hpp"

namespace ballast::coordinator {

struct RunVerb {
    std::filesystem::path node_dir;
    std::string cluster;  // in Kubernetes; empty: on this machine
    std::filesystem::path cluster_files;
    std::string rack_label;            // as in PodInputs
    std::optional<TimeWindow> window;  // likewise
    std::int64_t throttle = 0;         // as in Coordinator::Inputs
    bool awaits_status = false;        // `await-status` instead of `run`
    bool cleans_up = false;            // `clean-up` instead of `run`
    std::string release = {};          // the Helm release that `clean-up` is for
};

// Or the exit code, after help, the version or a usage error was printed.
std::expected<RunVerb, int> parse_arguments(int argc, char** argv);

}  // namespace ballast::coordinator
