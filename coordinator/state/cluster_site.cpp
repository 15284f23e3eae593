#include "coordinator/state/cluster_site.hpp"

#include "coordinator/state/helm_release.hpp"

namespace ballast {

ClusterSite site_of(const ClusterFolder& folder) {
    std::error_code error;
    ClusterSite site{.is_workstation = std::filesystem::exists(folder.hosts(), error),
                     .is_host = std::filesystem::exists(folder.root / file_name::kMachine, error)};
    if (is_attached(folder)) {
        site.deployment = Deployment::attached;
    } else if (site.is_workstation || site.is_host) {
        site.deployment = Deployment::hosts;
    } else if (read_release(folder).value_or(std::nullopt)) {
        site.deployment = Deployment::kubernetes;
    }
    return site;
}

}  // namespace ballast
