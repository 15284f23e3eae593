#include "coordinator/state/cluster_site.hpp"

#include "common/base/files.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast {

ClusterSite site_of(const ClusterFolder& folder) {
    ClusterSite site{.is_workstation = is_present(folder.hosts()),
                     .is_host = is_present(folder.root / file_name::kMachine)};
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
