#include "common/agent_api/dynamic_settings.hpp"

#include <json/value.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "common/base/text.hpp"

namespace ballast::agent_api {

void put_dynamic_settings(const DynamicSettings& settings, Json::Value& object) {
    object["dynamic"] = Json::arrayValue;
    for (const auto& setting : settings) {
        auto& entry = object["dynamic"].append(Json::objectValue);
        entry["broker"] = setting.broker;
        entry["name"] = setting.name;
        if (setting.value) {
            entry["value"] = *setting.value;
        }
    }
}

Result<DynamicSettings> read_dynamic_settings(const Json::Value& object) {
    TRY(const auto entries, JsonView(object).objects("dynamic"));
    DynamicSettings settings;
    for (const auto& entry : entries) {
        auto& setting = settings.emplace_back();
        TRY(setting.broker, entry.string("broker"));
        if (!std::ranges::all_of(setting.broker, is_digit)) {
            return fail(ErrorKind::invalid, "/dynamic: each broker must be an ID, or empty");
        }
        TRY(setting.name, entry.string("name"));
        if (entry.has("value")) {
            TRY(setting.value, entry.string("value"));
        }
    }
    return settings;
}

}  // namespace ballast::agent_api
