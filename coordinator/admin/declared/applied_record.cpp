#include "coordinator/admin/declared/applied_record.hpp"

#include <json/value.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/json.hpp"
#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/inventory/inventory_json.hpp"

namespace ballast {
namespace {

constexpr std::array<std::string_view, 4> kStandings{"current", "outdated", "resuming", "unproven"};
constexpr std::array kRecordTexts{std::pair{"digest", &AppliedRecord::digest},
                                  std::pair{"previous_digest", &AppliedRecord::previous_digest},
                                  std::pair{"gap", &AppliedRecord::gap}};
constexpr std::array kRecordSets{std::pair{"marks", &AppliedRecord::marks},
                                 std::pair{"new_marks", &AppliedRecord::new_marks},
                                 std::pair{"revoked_passwords", &AppliedRecord::revoked_passwords},
                                 std::pair{"doubted_users", &AppliedRecord::doubted_users},
                                 std::pair{"uncompared_users", &AppliedRecord::uncompared_users}};
constexpr std::array kOverrideTexts{
    std::pair{"value", &Override::value}, std::pair{"description", &Override::description},
    std::pair{"topic_id", &Override::topic_id}, std::pair{"operation", &Override::operation}};

Result<Override> read_override(const JsonView& view) {
    Override entry;
    if (view.has("declared")) {
        TRY(entry.declared, view.string("declared"));
    }
    for (const auto& [name, member] : kOverrideTexts) {
        TRY(entry.*member, view.string(name));
    }
    return entry;
}

// The form of an export would take three times as much of a ConfigMap.
Json::Value allow_acl_json(const kafka::Acl& acl) {
    using enum kafka::AclPart;
    return text_array({acl.principal, acl.host, std::string(acl_word(operation, acl.operation)),
                       std::string(acl_word(resource, acl.resource)),
                       std::string(acl_word(pattern, acl.pattern)), acl.name});
}

Result<kafka::Acl> read_allow_acl(const Json::Value& words) {
    using enum kafka::AclPart;
    if (words.isArray() && words.size() == 6 &&
        std::all_of(words.begin(), words.end(), [](const auto& word) { return word.isString(); })) {
        const auto code = [&](kafka::AclPart part, int index) {
            return acl_code(part, words[index].asString()).value_or(0);
        };
        return kafka::Acl{.resource = code(resource, 3),
                          .name = words[5].asString(),
                          .pattern = code(pattern, 4),
                          .principal = words[0].asString(),
                          .host = words[1].asString(),
                          .operation = code(operation, 2),
                          .permission = acl_code(permission, "ALLOW").value_or(0)};
    }
    return fail(ErrorKind::invalid, "removed_acls: expected six strings for each ACL");
}

Result<void> read_history(const Json::Value& root, AppliedRecord& record) {
    const JsonView view(root);
    for (const auto& [name, member] : kRecordTexts) {
        TRY(record.*member, view.string(name));
    }
    TRY(const auto standing, view.string("standing"));
    const auto* const known = std::ranges::find(kStandings, standing);
    record.standing = known == kStandings.end() ? Standing::outdated
                                                : static_cast<Standing>(known - kStandings.begin());
    TRY(record.accepts_marks_until, view.integer("accepts_marks_until"));
    TRY(record.removed, view.strings("removed"));
    for (const auto& words : root["removed_acls"]) {
        TRY(const auto acl, read_allow_acl(words));
        record.removed_acls[acl_path(acl)] = acl;
    }
    TRY(record.has_dropped, view.boolean_or("has_dropped", true));
    TRY(record.doubts_grants, view.boolean_or("doubts_grants", true));
    for (const auto& [name, member] : kRecordSets) {
        if (!view.has(name)) {
            return fail(ErrorKind::invalid, std::string(name) + " is missing");
        }
        TRY(const auto names, view.strings(name));
        record.*member = {names.begin(), names.end()};
    }
    TRY(const auto consents, view.object("consents"));
    for (const auto& name : root["consents"].getMemberNames()) {
        TRY(record.consents[name], consents.string(name.c_str()));
    }
    TRY(const auto overrides, view.object("overrides"));
    for (const auto& name : root["overrides"].getMemberNames()) {
        TRY(const auto entry, overrides.object(name.c_str()));
        TRY(record.overrides[name], read_override(entry));
    }
    return {};
}

}  // namespace

void AppliedRecord::add_removed(const std::string& name) {
    constexpr std::size_t kMostRemoved = 10'000;
    std::erase(removed, name);
    removed.push_back(name);
    if (removed.size() > kMostRemoved) {
        drop_older_removed();
    }
}

void AppliedRecord::add_removed(const kafka::Acl& acl) {
    const auto path = acl_path(acl);
    add_removed(path);
    if (!is_deny(acl)) {
        removed_acls[path] = acl;
    }
}

void AppliedRecord::forget_removed(const std::set<std::string>& names) {
    std::erase_if(removed, [&](const auto& name) { return names.contains(name); });
    for (const auto& name : names) {
        removed_acls.erase(name);
    }
}

void AppliedRecord::drop_older_acl_texts() {
    const auto kept = removed_acls.size() / 2;
    for (auto name = removed.begin(); name != removed.end() && removed_acls.size() > kept; ++name) {
        removed_acls.erase(*name);
    }
    if (removed_acls.size() > kept) {  // They belong to no revocation.
        removed_acls.clear();
    }
}

// Half of them go at once, because each time makes the next grant ask.
void AppliedRecord::drop_older_removed() {
    forget_removed({removed.begin(), removed.end() - std::ssize(removed) / 2});
    has_dropped = doubts_grants = true;
}

std::string record_text(const AppliedRecord& record) {
    Json::Value root;
    root["objects"] = coordinator::to_json_value(record.objects);
    root["deleted"] = text_array({record.deleted.begin(), record.deleted.end()});
    for (const auto& [name, member] : kRecordTexts) {
        root[name] = record.*member;
    }
    root["standing"] = std::string(kStandings.at(std::to_underlying(record.standing)));
    root["accepts_marks_until"] = Json::Int64{record.accepts_marks_until};
    root["removed"] = text_array(record.removed);
    for (const auto& [path, acl] : record.removed_acls) {
        root["removed_acls"].append(allow_acl_json(acl));
    }
    root["has_dropped"] = record.has_dropped;
    root["doubts_grants"] = record.doubts_grants;
    for (const auto& [name, member] : kRecordSets) {
        root[name] = text_array({(record.*member).begin(), (record.*member).end()});
    }
    root["consents"] = root["overrides"] = Json::objectValue;
    for (const auto& [name, effect] : record.consents) {
        root["consents"][name] = effect;
    }
    for (const auto& [name, entry] : record.overrides) {
        auto& out = root["overrides"][name];
        if (entry.declared) {
            out["declared"] = *entry.declared;
        }
        for (const auto& [key, member] : kOverrideTexts) {
            out[key] = entry.*member;
        }
    }
    return to_json(root);
}

Result<AppliedRecord> parse_applied_record(std::string_view text) {
    TRY(const auto root, parse_json(text, {.bytes = std::size_t{16} << 20U}));
    const JsonView view(root);
    TRY_VOID(view.object("objects"));
    TRY(const auto deleted, view.strings("deleted"));
    TRY(auto objects, coordinator::inventory_from_json(root["objects"]));
    AppliedRecord record{.objects = std::move(objects),
                         .deleted = {deleted.begin(), deleted.end()}};
    TRY_VOID(read_history(root, record));
    return record;
}

}  // namespace ballast
