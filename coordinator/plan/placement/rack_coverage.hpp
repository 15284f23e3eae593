// Keeps a broker in every rack while brokers are added and removed. Pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/document/document.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

// False without `kafka.racks`, and where the brokers have the racks of their Kubernetes nodes.
bool has_configured_racks(const document::Document& document, const ClusterView& view);

// Returns a warning if the leaving nodes are the last brokers of a rack, or else an empty string.
std::string emptied_racks_warning(const document::Document& document, const ClusterView& view,
                                  const std::vector<std::string>& leaving);

// Reports the configured racks that have no broker.
std::optional<Notice> empty_racks_notice(const document::Document& document,
                                         const ClusterView& view);

// Returns the names of the brokers that raise their number to `count`. A rack follows from the
// broker ID, so after a removal a new broker skips IDs to reach the rack that needs it most.
// Returns no name where the next IDs will do.
std::vector<std::string> brokers_to_add(const document::Document& document, int count);

}  // namespace ballast::coordinator
