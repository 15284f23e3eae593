// Finds the local files that a command for a cluster in Kubernetes reads.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "coordinator/cli/frame/arguments.hpp"

namespace ballast::cli {

struct PodFiles {
    std::map<std::string, std::string>
        copies;                      // the local path, by the name of its copy in the pod
    std::vector<std::string> words;  // with those names in place of the paths
    bool reads_input = false;
};

// A path that does not exist here is left as it is, and refers to the pod's file system.
PodFiles find_pod_files(const Arguments& arguments, std::span<const std::string> words);

}  // namespace ballast::cli
