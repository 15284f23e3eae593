#include "coordinator/upkeep/settings_record.hpp"

#include <json/value.h>

#include <cstdint>
#include <limits>
#include <utility>

#include "common/base/json.hpp"

namespace ballast::coordinator {
namespace {

Result<int> replica_count(const JsonView& object, const char* key) {
    TRY(const auto count, object.integer(key));
    if (count < 1 || count > std::numeric_limits<std::int32_t>::max()) {
        return fail(ErrorKind::invalid, std::string(key) + " must be a number of replicas");
    }
    return static_cast<int>(count);
}

Result<MinIsrRecord> read_min_isr_record(const JsonView& object) {
    MinIsrRecord record;
    TRY(record.value, replica_count(object, "value"));
    TRY(record.configured, object.string_or("configured", ""));
    TRY(record.eligible_leaders, object.boolean_or("eligible_leaders", false));
    TRY(record.by_hand, object.boolean_or("by_hand", false));
    return record;
}

}  // namespace

std::string write_settings_record(const SettingsRecord& record) {
    Json::Value root;
    root["cluster_id"] = record.cluster_id;
    root["operation"] = record.operation;
    for (const auto& setting : record.settings) {
        root["settings"].append(
            json_object({{"name", setting.name}, {"value", setting.value.value_or("")}}));
    }
    if (record.min_isr) {
        auto& entry = root["min_isr"];
        entry["value"] = record.min_isr->value;
        entry["configured"] = record.min_isr->configured;
        entry["eligible_leaders"] = record.min_isr->eligible_leaders;
        entry["by_hand"] = record.min_isr->by_hand;
    }
    for (const auto& [revision, factor] : record.controller_factors) {
        root["controller_factors"].append(
            json_object({{"revision", revision}, {"factor", factor}}));
    }
    return to_json(root);
}

Result<SettingsRecord> read_settings_record(std::string_view text) {
    TRY(const auto root, parse_json(text));
    const JsonView view(root);
    SettingsRecord record;
    TRY(record.cluster_id, view.string("cluster_id"));
    TRY(record.operation, view.string_or("operation", ""));
    TRY(const auto settings, view.objects("settings"));
    for (const auto& entry : settings) {
        TRY(auto name, entry.string("name"));
        TRY(auto value, entry.string("value"));
        record.settings.push_back({.name = std::move(name), .value = std::move(value)});
    }
    if (view.has("min_isr")) {
        TRY(const auto entry, view.object("min_isr"));
        TRY(record.min_isr, read_min_isr_record(entry));
    }
    TRY(const auto factors, view.objects("controller_factors"));
    for (const auto& entry : factors) {
        TRY(const auto revision, entry.string("revision"));
        TRY(record.controller_factors[revision], replica_count(entry, "factor"));
    }
    return record;
}

}  // namespace ballast::coordinator
