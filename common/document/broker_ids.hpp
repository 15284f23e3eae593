// The limits on the number of brokers and on their IDs.
#pragma once

#include "common/cluster/roles.hpp"

namespace ballast::document {

inline constexpr int kMostBrokers = 1000;
// The ID of a removed broker is not reused while a higher one exists, so IDs outgrow the count.
inline constexpr int kHighestBrokerId = 9999;

// Brokers and controllers share one ID space in Kafka. Brokers skip the IDs 100 to 109.
constexpr bool is_controller_id(int id) {
    constexpr int kReserved = 10;
    return id >= kRoles.controller.first_id && id < kRoles.controller.first_id + kReserved;
}

}  // namespace ballast::document
