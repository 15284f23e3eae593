#include "common/agent_api/dynamic_settings.hpp"

#include <algorithm>

#include "common/agent_api/members.hpp"
#include "common/base/text.hpp"

namespace ballast::agent_api {

void members(auto& json, DynamicSetting& setting) {
    json.required("broker", setting.broker);
    json.check(std::ranges::all_of(setting.broker, is_digit), "broker", "must be an ID, or empty");
    json.required("name", setting.name);
    json.if_any("value", setting.value);
}

void put_dynamic_settings(const DynamicSettings& settings, Json::Value& object) {
    object["dynamic"] = to_object(settings);
}

Result<DynamicSettings> read_dynamic_settings(const Json::Value& object) {
    DynamicSettings settings;
    TRY_VOID(MemberReader::read(object, "", [&](auto& json) { json("dynamic", settings); }));
    return settings;
}

}  // namespace ballast::agent_api
