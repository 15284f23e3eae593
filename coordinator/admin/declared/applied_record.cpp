#include "coordinator/admin/declared/applied_record.hpp"

#include <json/value.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/agent_api/members.hpp"
#include "common/base/json_array.hpp"
#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/inventory/inventory_json.hpp"

namespace ballast {
namespace {

constexpr std::array<std::string_view, 4> kStandings{"current", "outdated", "resuming", "unproven"};
constexpr std::array kRecordSets{std::pair{"marks", &AppliedRecord::marks},
                                 std::pair{"new_marks", &AppliedRecord::new_marks},
                                 std::pair{"revoked_passwords", &AppliedRecord::revoked_passwords},
                                 std::pair{"doubted_users", &AppliedRecord::doubted_users},
                                 std::pair{"uncompared_users", &AppliedRecord::uncompared_users}};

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
    return fail(ErrorKind::invalid, "expected six strings for each ACL");
}

auto as_word_lists(std::map<std::string, kafka::Acl>& acls) {
    using Acls = std::map<std::string, kafka::Acl>;
    return agent_api::Converted{
        acls,
        [](const Acls& all) {
            return json_array(all, [](const auto& entry) { return allow_acl_json(entry.second); });
        },
        [](const Json::Value& lists) -> Result<Acls> {
            Acls all;
            for (const auto& words : lists) {
                TRY(const auto acl, read_allow_acl(words));
                all[acl_path(acl)] = acl;
            }
            return all;
        }};
}

}  // namespace

void AppliedRecord::add_created(const std::string& path) {
    if (!gap.empty()) {
        newer_than_gap.insert(path);
    }
}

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

void members(auto& json, Override& entry) {
    json.if_any("declared", entry.declared);
    json.required("value", entry.value);
    json.required("description", entry.description);
    json.required("topic_id", entry.topic_id);
    json.required("operation", entry.operation);
}

void members(auto& json, AppliedRecord& record) {
    const auto store = [](const auto& objects) { return coordinator::to_json_value(objects); };
    json.required("objects",
                  agent_api::Converted{record.objects, store, coordinator::inventory_from_json});
    json("deleted", record.deleted);
    json.if_any("users", record.users);
    json.if_any("open_deletions", record.open_deletions);
    json.if_any("deleted_passwords", record.deleted_passwords);
    json.if_any("two_mechanisms", record.two_mechanisms);
    json.required("digest", record.digest);
    json.required("previous_digest", record.previous_digest);
    json.required("gap", record.gap);
    json.if_any("newer_than_gap", record.newer_than_gap);
    json.required("standing", agent_api::one_of(record.standing, kStandings, Standing::outdated));
    json.required("accepts_marks_until", record.accepts_marks_until);
    json("removed", record.removed);
    json.if_any("removed_acls", as_word_lists(record.removed_acls));
    json("has_dropped", record.has_dropped);
    json("doubts_grants", record.doubts_grants);
    for (const auto& [name, member] : kRecordSets) {
        json.check(json.has(name, true), name, "is missing");
        json(name, record.*member);
    }
    json.required("consents", record.consents);
    json.required("overrides", record.overrides);
}

std::string record_text(const AppliedRecord& record) {
    return to_json(agent_api::to_object(record));
}

Result<AppliedRecord> parse_applied_record(std::string_view text) {
    TRY(const auto root, parse_json(text, {.bytes = std::size_t{16} << 20U}));
    AppliedRecord record{.has_dropped = true, .doubts_grants = true};
    TRY_VOID(agent_api::read_object(root, record));
    return record;
}

}  // namespace ballast
