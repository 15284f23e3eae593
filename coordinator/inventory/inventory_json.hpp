// An inventory as it is kept and exported.
#pragma once

#include <json/forwards.h>

#include <array>
#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "coordinator/inventory/inventory.hpp"

namespace ballast::coordinator {

// As kafka-configs prints it: all that have no quota of their own.
constexpr std::string_view kEveryOther = "<default>";

struct QuotaType {
    std::string_view option;
    std::string_view kafka;
};
constexpr std::array<QuotaType, 3> kQuotaTypes{
    {{"user", "user"}, {"client", "client-id"}, {"ip", "ip"}}};

Json::Value to_json_value(const Inventory& inventory);
// Errors: invalid, with the place in the text.
Result<Inventory> parse_inventory(std::string_view text);
Result<Inventory> inventory_from_json(const Json::Value& root);

}  // namespace ballast::coordinator
