// Where the cluster configuration has the settings of each role.
#pragma once

#include <string>
#include <string_view>

#include "common/cluster/roles.hpp"

namespace ballast {

// The section with the role's `jvm`, `memory` and `replicas`.
inline constexpr ByRole<std::string_view> kRoleSections{
    .kafka = "kafka", .zookeeper = "zookeeper", .controller = "controllers"};

// Dedicated controllers share the settings of the brokers.
inline constexpr ByRole<std::string_view> kRoleConfigKeys{
    .kafka = "kafka.config", .zookeeper = "zookeeper.config", .controller = "kafka.config"};

// `pool` is the broker pool that sets its own heap, or empty.
inline std::string heap_key(Role role, const std::string& pool) {
    const bool is_pool = role == Role::kafka && !pool.empty();
    return std::string(kRoleSections[role]) + (is_pool ? ".pools." + pool : "") + ".jvm.heap";
}

}  // namespace ballast
