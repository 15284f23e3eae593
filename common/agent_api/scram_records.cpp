#include "common/agent_api/scram_records.hpp"

#include <json/value.h>

#include <utility>

#include "common/base/base64.hpp"
#include "common/base/json.hpp"

namespace ballast::agent_api {
namespace {

Result<std::string> read_base64_member(const JsonView& entry, const char* name) {
    TRY(const auto text, entry.string(name));
    auto bytes = from_base64(text);
    if (!bytes) {
        return fail(ErrorKind::invalid, std::string("/records: this is not Base64: ") + name);
    }
    return *std::move(bytes);
}

}  // namespace

Json::Value scram_records_json(const kafka::StoredScram& stored) {
    Json::Value out;
    out["snapshot_end"] = Json::Int64{stored.snapshot_end};
    out["end_offset"] = Json::Int64{stored.end_offset};
    out["records"] = Json::arrayValue;
    for (const auto& [key, record] : stored.records) {
        auto& entry = out["records"].append(Json::objectValue);
        entry["user"] = key.first;
        entry["mechanism"] = int{std::to_underlying(key.second)};
        entry["salt"] = to_base64(record.salt);
        entry["stored_key"] = to_base64(record.stored_key);
        entry["iterations"] = record.iterations;
        entry["offset"] = Json::Int64{record.offset};
        entry["removed"] = record.is_removed;
        entry["loaded"] = record.is_loaded;
        entry["overwrote"] = record.overwrote;
    }
    return out;
}

Result<kafka::StoredScram> read_scram_records(std::string_view json) {
    TRY(const auto root, parse_json(json, {.bytes = json.size()}));
    const JsonView view(root);
    kafka::StoredScram stored;
    TRY(stored.snapshot_end, view.integer("snapshot_end"));
    TRY(stored.end_offset, view.integer("end_offset"));
    TRY(const auto entries, view.objects("records"));
    for (const auto& entry : entries) {
        TRY(const auto user, entry.string("user"));
        TRY(const auto mechanism, entry.integer("mechanism"));
        TRY(const auto iterations, entry.integer("iterations"));
        if (!std::in_range<std::int8_t>(mechanism) || !std::in_range<std::int32_t>(iterations)) {
            return fail(ErrorKind::invalid, "/records: a number is out of range");
        }
        auto& record = stored.records[{user, static_cast<kafka::ScramMechanism>(mechanism)}];
        record.iterations = static_cast<std::int32_t>(iterations);
        TRY(record.salt, read_base64_member(entry, "salt"));
        TRY(record.stored_key, read_base64_member(entry, "stored_key"));
        TRY(record.offset, entry.integer("offset"));
        TRY(record.is_removed, entry.boolean_or("removed", false));
        TRY(record.is_loaded, entry.boolean_or("loaded", true));
        TRY(record.overwrote, entry.boolean_or("overwrote", false));
    }
    return stored;
}

}  // namespace ballast::agent_api
