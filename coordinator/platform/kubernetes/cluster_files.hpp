// What a cluster in Kubernetes should be, as its chart says it, and what it is.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/document/document.hpp"

namespace ballast::coordinator {

struct ClusterFiles {
    document::Document document;
    ClusterNodes nodes;
};

// Of cluster.yaml and nodes.json in `folder`, for the cluster of that name. `accepted` is what it
// has by now, null for a new one. Errors: not_found, io; invalid, with all problems and their
// places.
Result<ClusterFiles> read_cluster_files(const std::filesystem::path& folder,
                                        const std::string& cluster,
                                        const ClusterFiles* accepted = nullptr,
                                        document::Reach reach = document::Reach::unknown);

// The same of their texts; `place` is for messages.
Result<ClusterFiles> parse_cluster_files(const std::string& document, const std::string& nodes,
                                         const std::string& place, const std::string& cluster,
                                         const ClusterFiles* accepted = nullptr,
                                         document::Reach reach = document::Reach::unknown);

// The nodes that a cluster was born with, where the chart has them now.
ClusterNodes settle(const ClusterNodes& born, const ClusterNodes& wanted);

// With the nodes of this role as `wanted` has them, in the list and in the document.
ClusterFiles with_nodes_of(Role role, const ClusterFiles& present, const ClusterNodes& wanted);

}  // namespace ballast::coordinator
