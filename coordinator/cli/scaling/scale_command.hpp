// What `apply` and `diff` ask of `scale`, where a number of nodes is all that differs.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/output/output_format.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/cli/scaling/host_bundles.hpp"

namespace ballast::cli {

struct ScaleOptions {
    std::string role = "kafka";  // or "zookeeper"
    int count = 0;               // that there shall be
    std::string throttle;
    std::vector<std::string> remove;  // who shall go; none: the last ones
    bool purge = false;               // with what they have on their disks
    bool rebalance = true;            // new ones take their part
    bool allow_unavailable = false;
    Placement placement = {};
    bool dry_run = false;
    std::string reason = {};  // It replaces the usual one.
    bool yes = false;
    OutputFormat output = OutputFormat::text;
    Waiting waiting = {};
};

int run_scale(const ScaleOptions& options, const ClusterChoice& choice, Terminal& terminal);

}  // namespace ballast::cli
