// A change of the Kafka version by `ballast down` and `ballast up`. No broker can be asked then, so
// the facts come from the metadata log on this machine's disks. These functions block.
#pragma once

#include <string>
#include <vector>

#include "common/document/document.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

struct OfflineUpgrade {
    bool is_finalized = true;  // as document::forbidden_changes() takes it
    std::vector<std::string> refusals;
    std::vector<std::string> notes;
};

// Reads nothing if the version stays the same.
OfflineUpgrade check_offline_upgrade(const ClusterFolder& folder, const document::Document& present,
                                     const document::Document& wanted);

// For an `up` that failed: the commands that return to the previous Kafka version. Empty unless the
// latest revision changed the version and that can still be reverted.
std::string downgrade_advice(const ClusterFolder& folder, const document::Document& present);

}  // namespace ballast::cli
