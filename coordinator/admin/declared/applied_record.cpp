#include "coordinator/admin/declared/applied_record.hpp"

#include <json/value.h>

#include "common/base/json.hpp"
#include "coordinator/inventory/inventory_json.hpp"

namespace ballast {

std::string record_text(const AppliedRecord& record) {
    Json::Value root;
    root["objects"] = coordinator::to_json_value(record.objects);
    root["deleted"] = text_array({record.deleted.begin(), record.deleted.end()});
    return to_json(root);
}

Result<AppliedRecord> parse_applied_record(std::string_view text) {
    TRY(const auto root, parse_json(text, {.bytes = std::size_t{16} << 20U}));
    const JsonView view(root);
    TRY_VOID(view.object("objects"));
    TRY(const auto deleted, view.strings("deleted"));
    TRY(auto objects, coordinator::parse_inventory(to_json(root["objects"])));
    return AppliedRecord{.objects = std::move(objects),
                         .deleted = {deleted.begin(), deleted.end()}};
}

void DeclarationReport::add_failure(const std::string& subject, const Error& error) {
    // Too few brokers are running for the replication factor, which the declarations have checked.
    const bool is_final = (error.kind == ErrorKind::invalid || error.kind == ErrorKind::refused) &&
                          error.code != "INVALID_REPLICATION_FACTOR" &&
                          error.code != "NOT_CONTROLLER" && error.code != "TOPIC_ALREADY_EXISTS";
    (is_final ? refused : waiting).push_back(subject + ": " + error.message);
}

}  // namespace ballast
