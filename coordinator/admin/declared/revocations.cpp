#include "coordinator/admin/declared/revocations.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "common/base/text.hpp"
#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/admin/declared/entry_marks.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/guard/acl_words.hpp"

namespace ballast {

Revocations::Revocations(const AppliedRecord& record, bool doubts)
    : removed_(record.removed.begin(), record.removed.end()) {
    if (doubts) {
        doubt_ = fmt::format("may have been revoked ({})",
                             record.has_dropped
                                 ? "the coordinator's record had no room for the oldest revocations"
                                 : "the coordinator's record was restored, lost or unreadable");
    }
}

std::string Revocations::why_revoked(const std::string& path, bool is_applied) const {
    if (removed_.contains(path)) {
        return "was revoked through Ballast";
    }
    return is_applied ? "" : doubt_;
}

void Revocations::mark(guard::AclChange& change, const std::set<kafka::Acl>& applied) const {
    for (const auto& acl : change.added) {
        if (auto why = why_revoked(acl_path(acl), applied.contains(acl));
            !why.empty() && !is_deny(acl)) {
            change.revoked[acl] = std::move(why);
        }
    }
}

std::string replaced_password(const std::string& user) {
    return password_path(user) + "@";
}

void add_replaced_password(AppliedRecord& record, const std::string& user,
                           const std::string& fingerprint) {
    constexpr std::ptrdiff_t kMostPasswords = 20;
    const auto prefix = replaced_password(user);
    const auto is_of_user = [&](const std::string& name) { return name.starts_with(prefix); };
    record.add_removed(prefix + fingerprint);
    if (std::ranges::count_if(record.removed, is_of_user) > kMostPasswords) {
        record.removed.erase(std::ranges::find_if(record.removed, is_of_user));
    }
}

guard::Effect dropped_revocations() {
    return {.object = "the record of revocations",
            .message =
                "the coordinator's record is full, so its oldest revocations were dropped; "
                "the next file that grants access, and every import, now needs a consent"};
}

bool confirms_access(const AppliedRecord& record, const guard::Effects& effects,
                     const std::string& given, DeclarationReport& report) {
    std::set<std::string> ids;
    for (const auto& effect : effects) {
        ids.insert(effect.id());
    }
    const guard::Effect all{.to = join(std::vector(ids.begin(), ids.end()), " ")};
    const auto code = document::kAccessMark + unused_code(record, document::kAccessMark, all);
    if (given == code) {
        return true;
    }
    // Each sort has its own summary, so that many grants cannot hide an opened resource.
    std::map<std::string, std::vector<std::string>> by_sort;
    for (auto effect : effects) {
        by_sort[effect.key.empty() ? "users" : effect.to].push_back(effect.message);
        effect.message = "not confirmed: " + effect.message;
        report.effects.push_back(std::move(effect));
    }
    std::string listed;
    for (const auto& [sort, messages] : by_sort) {
        listed += summary_of(messages) + ". ";
    }
    report.refused.push_back(fmt::format(
        "some changes to access are not confirmed, and all others are made: {}{}To accept all that "
        "`ballast diff` lists, apply the file with the line `confirmAccess: {}`",
        listed,
        by_sort.contains("open") ? "To keep a resource closed, declare a deny ACL on it. " : "",
        code));
    return false;
}

// Without an ACL that is withheld, the removal of another one can open their resource.
std::vector<kafka::Acl> withhold_unconfirmed(guard::AclChange& change) {
    std::vector<kafka::Acl> withheld;
    for (const auto& [acl, why] : change.revoked) {
        withheld.push_back(acl);
    }
    std::erase_if(change.added, [&](const auto& acl) { return change.revoked.contains(acl); });
    change.revoked.clear();
    std::set<std::string> kept;
    for (const auto& effect : guard::unconfirmed(effects_of(change), {})) {
        kept.insert(effect.key);
    }
    std::erase_if(change.removed,
                  [&](const auto& acl) { return kept.contains(describe_acl(acl)); });
    return withheld;
}

}  // namespace ballast
