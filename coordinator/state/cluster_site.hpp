// What a cluster directory says about the platform. Only site_of() looks at its files.
#pragma once

#include "common/cluster/deployment.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

struct ClusterSite {
    Deployment deployment = Deployment::local;
    bool is_workstation = false;  // The directory only gives access to a cluster on hosts.
    bool is_host = false;         // It is the installation on one of those hosts.
};

ClusterSite site_of(const ClusterFolder& folder);

inline std::string remedy(const ClusterFolder& folder, Remedy wanted) {
    return remedy(site_of(folder).deployment, wanted);
}

inline bool is_on_machines(const ClusterFolder& folder) {
    return site_of(folder).is_workstation;
}

inline bool is_host_installation(const ClusterFolder& folder) {
    return site_of(folder).is_host;
}

inline bool runs_in_pods(const ClusterFolder& folder) {
    return site_of(folder).deployment == Deployment::kubernetes;
}

// Whether the nodes' files and processes are out of reach from this directory.
inline bool runs_elsewhere(const ClusterFolder& folder) {
    const auto site = site_of(folder);
    return site.is_workstation || site.deployment == Deployment::kubernetes;
}

}  // namespace ballast
