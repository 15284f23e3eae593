// The id that Kafka gave the cluster. It stands in meta.properties of each log directory and so
// tells the cluster's own from those of another Kafka.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "common/base/files.hpp"
#include "common/base/result.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Longer ones are no id of Kafka's.
constexpr std::size_t kMostClusterIdData = 1024;

// The ids that bytes of a ZooKeeper snapshot or transaction log give to the znode /cluster/id. In
// both (DataTree.serialize, CreateTxn) a znode's path is followed by its data, each with its length
// before it, so neither format needs to be known any further. Pure.
std::set<std::string> cluster_ids_in(std::string_view bytes);

// As kept in the cluster's folder; empty: not yet.
std::string kept_cluster_id(const ClusterFolder& folder);

// Keeps it where that was not done: it is read from the files of the cluster's ZooKeeper servers,
// which may run. Durable when it returns. Errors: not_found (no broker has served yet, or the files
// do not tell), io.
Result<std::string> keep_cluster_id(const ClusterFolder& folder, FileCalls& calls = system_files());

}  // namespace ballast
