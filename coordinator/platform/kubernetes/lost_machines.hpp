// Recognizes pods whose Kubernetes node is gone. It reads only the pods, because the coordinator
// usually has no permission to read nodes. Pure.
#pragma once

#include <vector>

#include "coordinator/platform/kubernetes/pod_findings.hpp"

namespace ballast::coordinator {

// Returns one notice for each Kubernetes node that has stopped reporting, with the pods on it whose
// agents do not respond either.
std::vector<Notice> lost_machine_notices(const PodObjects& objects, const ClusterView& view);

// Whether Kubernetes has evicted this coordinator's pod from a node that does not report.
bool is_stranded_coordinator(const Json::Value& pod);

// The names of the PersistentVolumeClaims that the pod mounts.
std::vector<std::string> claims_of_pod(const Json::Value& pod);

}  // namespace ballast::coordinator
