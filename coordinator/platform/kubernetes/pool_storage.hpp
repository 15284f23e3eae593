// Whether a broker pool has the storage that its values name. A StatefulSet reuses volume claims by
// their names, and its claim templates cannot change. Pure.
#pragma once

#include <json/forwards.h>

#include <optional>
#include <span>
#include <string>

#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

// Why these pods of the pool's StatefulSet must not start, with the way out. It is empty if they
// may. `claims` is an array of the cluster's claims.
std::string why_storage_differs(const Json::Value& set, const Json::Value& claims,
                                std::span<const std::string> pods, bool has_brokers);

// For a pool that already runs on another class than its values name.
std::optional<Notice> pool_class_notice(const Json::Value& set,
                                        std::span<const Json::Value> claims);

}  // namespace ballast::coordinator
