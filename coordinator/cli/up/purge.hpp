// Deletes what Ballast made of a cluster, and nothing else.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/platform/local/addresses.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {

// What stays, and why.
struct Stranger {
    std::filesystem::path path;
    std::string reason = "not created by Ballast";

    bool operator==(const Stranger&) const = default;
};

// What a purge deletes, for the question before it. Everything exists.
struct PurgeList {
    std::vector<std::filesystem::path> doomed;  // in the order of deletion; folders with content
    std::vector<Stranger> strangers;            // in the same folders or named by the document
};

// The folders of the cluster, its secrets on tmpfs, and Kafka's own files in those absolute
// storage.dirs of its document whose meta.properties has the id that keep_cluster_id() kept: all
// others are strangers. Errors: invalid (a document that cannot be read: nobody knows the dirs),
// io.
Result<PurgeList> list_purge(const ClusterFolder& folder, const ClusterRecord& record);

// All nodes must be down and the cluster's lock held. Marks the cluster first: a broken-off purge
// can only be finished, not started up again. Links are removed, never followed. Errors: io.
Result<void> purge(const ClusterFolder& folder, ClusterRecord record, const PurgeList& list,
                   AddressClaims& claims, ClusterIndex& index);

}  // namespace ballast::cli
