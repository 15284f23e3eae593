// A coordinator in a pod. Its folder is gone with the pod; what must stay is in objects that
// outlive it and the Helm release.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>

#include "coordinator/platform/kubernetes/kubernetes_api.hpp"
#include "coordinator/platform/kubernetes/time_window.hpp"
#include "coordinator/platform/platform.hpp"

namespace ballast::coordinator {

struct PodInputs {
    std::string cluster;           // which the names of its objects begin with
    std::filesystem::path folder;  // the coordinator's, in the cluster's
    std::filesystem::path files;   // has cluster.yaml and nodes.json
    KubernetesApi::Place api;
    // The label of its machine that is a broker's rack; empty: the document says the racks.
    std::string rack_label = {};
    // In which the chart's changes begin; none: at once.
    std::optional<TimeWindow> window = {};
    std::string checksum;  // of the chart's values
    std::string pod;       // its own
};

std::unique_ptr<Platform> make_kubernetes_platform(PodInputs inputs);

}  // namespace ballast::coordinator
