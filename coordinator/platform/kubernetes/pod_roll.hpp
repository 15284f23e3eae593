// When the coordinator replaces the pods that have an earlier template, and what it reports until
// it has. Pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/operations/operation.hpp"
#include "coordinator/platform/kubernetes/chart_consent.hpp"
#include "coordinator/platform/kubernetes/pod_findings.hpp"
#include "coordinator/platform/kubernetes/time_window.hpp"

namespace ballast::coordinator {

inline constexpr const char* kPodsOutdated = "PODS_OUTDATED";

struct PodRollFacts {
    const ClusterView& view;
    const OperationBook& book;
    const ClusterNodes& cluster;
    const PodObjects& objects;
    std::vector<std::string> outdated;  // the nodes whose pods only a roll can update
    ChartOrigin origin = {};
    std::optional<TimeWindow> window = {};
    WallTime now = {};
    bool is_config_applied = true;  // The cluster has the chart's configuration and members.
};

// At most one of `begin` and `cancel` is set.
struct PodRollStep {
    std::optional<OperationRequest> begin = {};
    std::string cancel = {};  // the ID of an operation
    std::optional<Notice> notice = {};
};

PodRollStep plan_pod_roll(const PodRollFacts& facts);

// Says that these pods have an earlier template, followed by `rest`.
Notice outdated_notice(const std::vector<std::string>& nodes, const std::string& rest,
                       std::string next_step, Notice::Outlook outlook);

// A roll sees only the JVMs, but a pod with a failing sidecar leaves its Services. Refuses if no
// further pod may get the template of this node's StatefulSet.
Result<void> check_new_pods(const PodObjects& objects, const ClusterNodes& cluster,
                            const ClusterNode& next);

}  // namespace ballast::coordinator
