// How Kafka names a partition's folder in a log dir.
#pragma once

#include <algorithm>
#include <string_view>

#include "common/base/text.hpp"

namespace ballast {

// The agent's reserve in a log directory with its own file system. Kafka ignores regular files.
inline constexpr std::string_view kLogDirReserve = ".ballast-reserve";

// Where brokers without ZooKeeper keep the cluster's metadata: no log of records.
constexpr std::string_view kMetadataLog = "__cluster_metadata-0";

// "orders-3": a broker loads each folder of such a name.
inline bool names_partition(std::string_view name) {
    const auto dash = name.rfind('-');
    return dash != std::string_view::npos && dash > 0 && dash + 1 < name.size() &&
           std::ranges::all_of(name.substr(dash + 1), is_digit);
}

// False: a broker ends at its start over a folder of this name in a log dir. Also those that Kafka
// itself renames or makes are taken ("orders-3.UUID-delete", "remote-log-index-cache"), and much
// that nobody would take for a partition (".Trash-1000").
bool broker_takes_folder(std::string_view name);

}  // namespace ballast
