// Decides on a stop or restart that an administrator requests outside an operation. Pure.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/plan/stops/may_stop.hpp"

namespace ballast::coordinator {

struct StopRequest {
    std::vector<std::string> nodes;
    bool restarts = false;
    StopPolicy policy = {};
};

struct StopVerdict {
    MayStop stop;
    // The nodes serve nobody, or their stop frees the clients of a hung or slow disk.
    bool is_harmless = false;
    // A consent to the downtime would turn the answer into a yes.
    bool is_excusable = false;
    // The answer may become a yes by itself within seconds.
    bool is_settling = false;
};

// The answer is that of may_stop() for those of the nodes that serve somebody. The nodes in
// `leaving`, and all that are shutting down, count as down already.
StopVerdict judge_requested_stop(const ClusterView& view, const StopRequest& request,
                                 std::span<const std::string> leaving = {});

// Where a next step advises `ballast node stop` or `restart` and that would be refused, this adds
// the flag that confirms it, and the harm. It also adds the command that ends a hold, or that
// pauses `operation`, which is restarting nodes.
void add_consents_to_advice(const ClusterView& view, std::vector<Finding>& findings,
                            std::string_view operation = {});

}  // namespace ballast::coordinator
