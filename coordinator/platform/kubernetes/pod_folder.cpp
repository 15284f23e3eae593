#include "coordinator/platform/kubernetes/pod_folder.hpp"

#include "common/base/files.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::coordinator {

Result<void> write_pod_folder(const ClusterFolder& folder, const ClusterFiles& files,
                              const std::string& name_space) {
    TRY_VOID(make_folders(folder.root, 0700));
    // First: from here on `up` and `down` keep away.
    TRY_VOID(write_release(folder, {.name = files.nodes.cluster, .name_space = name_space}));
    return write_placed_cluster(folder, files.document, files.nodes);
}

}  // namespace ballast::coordinator
