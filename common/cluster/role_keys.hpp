// Where the cluster configuration has the settings of each role.
#pragma once

#include <string_view>

#include "common/cluster/roles.hpp"

namespace ballast {

// The section with the role's `jvm`, `memory` and `replicas`.
inline constexpr ByRole<std::string_view> kRoleSections{
    .kafka = "kafka", .zookeeper = "zookeeper", .controller = "controllers"};

// Dedicated controllers share the settings of the brokers.
inline constexpr ByRole<std::string_view> kRoleConfigKeys{
    .kafka = "kafka.config", .zookeeper = "zookeeper.config", .controller = "kafka.config"};

}  // namespace ballast
