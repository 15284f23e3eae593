// Picks the orders of one kind.
#pragma once

#include <variant>
#include <vector>

#include "coordinator/operations/order.hpp"

namespace ballast::coordinator::test {

template <class Wanted>
std::vector<Wanted> orders_of(const std::vector<Order>& orders) {
    std::vector<Wanted> found;
    for (const auto& order : orders) {
        if (const auto* const wanted = std::get_if<Wanted>(&order)) {
            found.push_back(*wanted);
        }
    }
    return found;
}

}  // namespace ballast::coordinator::test
