// Reads the settings of groups. Errors: as Exchange::ask(); refused, as before Kafka 4.0.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <map>
#include <string>
#include <vector>

#include "common/kafka/describe_configs.hpp"
#include "common/kafka/exchange.hpp"
#include "coordinator/inventory/inventory.hpp"

namespace ballast::coordinator {

// Every key that the broker knows, with its effective value.
using GroupSettings = std::vector<kafka::ConfigEntry>;

// Those that are set on the group itself.
std::map<std::string, std::string> own_settings(const GroupSettings& settings);

boost::asio::awaitable<Result<std::map<std::string, GroupSettings>>> read_group_settings(
    kafka::Exchange& exchange, std::vector<std::string> groups, kafka::CallLimit limit);

// Adds nothing before Kafka 4.1, which cannot list these groups.
boost::asio::awaitable<Result<void>> add_groups(kafka::Exchange& exchange, Inventory& inventory,
                                                kafka::CallLimit limit);

}  // namespace ballast::coordinator
