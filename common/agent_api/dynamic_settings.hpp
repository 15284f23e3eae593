// Dynamic broker settings that an agent reads from the metadata quorum, or writes to it, without
// the help of a broker.
#pragma once

#include <json/forwards.h>

#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace ballast::agent_api {

inline constexpr const char* kDynamicSettingsPath = "/v1/dynamic-settings";

struct DynamicSetting {
    std::string broker;  // This is a broker's ID, or empty for the cluster-wide value.
    std::string name;
    std::optional<std::string> value = {};  // A change without a value deletes the setting.

    bool operator==(const DynamicSetting&) const = default;
};
using DynamicSettings = std::vector<DynamicSetting>;

// These two write and read the member "dynamic" of an object. Errors: invalid.
void put_dynamic_settings(const DynamicSettings& settings, Json::Value& object);
Result<DynamicSettings> read_dynamic_settings(const Json::Value& object);

}  // namespace ballast::agent_api
