#include "coordinator/upkeep/settings_record.hpp"

#include <json/value.h>

#include <limits>
#include <utility>

#include "common/agent_api/members.hpp"

namespace ballast::coordinator {
namespace {

constexpr int kMostRecordedReplicas = std::numeric_limits<int>::max();

// Unlike in the journal, each setting has a value.
void put_recorded_settings(const BrokerSettings& settings, Json::Value& root) {
    for (const auto& setting : settings) {
        root["settings"].append(
            json_object({{"name", setting.name}, {"value", setting.value.value_or("")}}));
    }
}

Result<BrokerSettings> read_recorded_settings(const Json::Value& root) {
    BrokerSettings settings;
    TRY(const auto entries, JsonView(root).objects("settings"));
    for (const auto& entry : entries) {
        TRY(auto name, entry.string("name"));
        TRY(auto value, entry.string("value"));
        settings.push_back({.name = std::move(name), .value = std::move(value)});
    }
    return settings;
}

}  // namespace

void members(auto& json, MinIsrRecord& record) {
    json.within("value", record.value, 1, kMostRecordedReplicas);
    json("configured", record.configured);
    json("eligible_leaders", record.eligible_leaders);
    json("by_hand", record.by_hand);
}

void members(auto& json, SettingsRecord& record) {
    json.required("cluster_id", record.cluster_id);
    json("operation", record.operation);
    json.delegate(record.settings, put_recorded_settings, read_recorded_settings);
    json.if_any("min_isr", record.min_isr);
    const auto factor_members = [](auto& entry, std::string& revision, int& factor) {
        entry.required("revision", revision);
        entry.within("factor", factor, 1, kMostRecordedReplicas);
    };
    json.if_any("controller_factors",
                agent_api::Entries{record.controller_factors, factor_members});
}

std::string write_settings_record(const SettingsRecord& record) {
    return to_json(agent_api::to_object(record));
}

Result<SettingsRecord> read_settings_record(std::string_view text) {
    return agent_api::read_message<SettingsRecord>(text);
}

}  // namespace ballast::coordinator
