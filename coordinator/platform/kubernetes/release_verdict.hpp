// Whether the cluster has become what the chart's values say. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/operations/operation.hpp"

namespace ballast::coordinator {

enum class ReleaseState : std::uint8_t {
    checking,     // the values have been neither accepted nor refused
    progressing,  // they are being applied, or nodes are starting
    applied,
    scheduled,  // for the maintenance window
    failed,
};
std::string_view to_string(ReleaseState state);

struct ReleaseVerdict {
    ReleaseState state = ReleaseState::checking;
    std::string message;
    // The release has failed if the same message stands for so long. 0: it may stand for ever.
    std::chrono::seconds patience{0};
    // An installation or upgrade fails with this text. A rollback, which has no hook, does not.
    std::string hook_refusal = {};
};

struct ReleaseFacts {
    const ClusterView& view;  // with the notices of all parts of the coordinator
    const Operation* active = nullptr;
    bool is_born = false;
    bool differs = false;               // from the chart's cluster configuration
    bool has_terminating_pods = false;  // They may still serve, as just after an uninstall.
};

ReleaseVerdict judge_release(const ReleaseFacts& facts);

}  // namespace ballast::coordinator
