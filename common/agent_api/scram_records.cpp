#include "common/agent_api/scram_records.hpp"

#include "common/agent_api/members.hpp"
#include "common/base/base64.hpp"

namespace ballast::agent_api {
namespace {

auto in_base64(std::string& bytes) {
    return Converted{bytes, to_base64, [](const std::string& text) {
                         const auto decoded = from_base64(text);
                         return decoded ? Result<std::string>(*decoded)
                                        : fail(ErrorKind::invalid, "expected Base64");
                     }};
}

auto as_number(kafka::ScramMechanism& mechanism) {
    return Converted{mechanism, [](auto known) { return static_cast<std::int8_t>(known); },
                     [](auto number) { return static_cast<kafka::ScramMechanism>(number); }};
}

}  // namespace

void members(auto& json, kafka::StoredScram& stored) {
    const auto record_members = [](auto& entry, kafka::ScramKey& key, kafka::ScramRecord& record) {
        entry.required("user", key.first);
        entry.required("mechanism", as_number(key.second));
        entry.required("salt", in_base64(record.salt));
        entry.required("stored_key", in_base64(record.stored_key));
        entry.required("iterations", record.iterations);
        entry.required("offset", record.offset);
        entry("removed", record.is_removed);
        entry("loaded", record.is_loaded);
        entry("overwrote", record.overwrote);
    };
    json.required("snapshot_end", stored.snapshot_end);
    json.required("end_offset", stored.end_offset);
    json("records", Entries{stored.records, record_members});
}

Json::Value scram_records_json(const kafka::StoredScram& stored) {
    return to_object(stored);
}

Result<kafka::StoredScram> read_scram_records(std::string_view json) {
    return read_message<kafka::StoredScram>(json, {.bytes = json.size()});
}

}  // namespace ballast::agent_api
