// ListConfigResources (key 74), version 1: the names of the resources that have settings.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/api.hpp"
#include "common/kafka/config_resource.hpp"

namespace ballast::kafka {

std::string encode_list_config_resources(ResourceType type);
// Errors: invalid; refused, with Kafka's error as the code.
Result<std::vector<std::string>> decode_list_config_resources(std::string_view body);

}  // namespace ballast::kafka
