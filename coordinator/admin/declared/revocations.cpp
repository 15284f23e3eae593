#include "coordinator/admin/declared/revocations.hpp"

#include <fmt/format.h>

#include <algorithm>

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

bool confirms_access(const AppliedRecord& record, const guard::Effects& effects,
                     const std::string& given, DeclarationReport& report) {
    guard::Effect all;
    std::set<std::string> ids;
    std::vector<std::string> messages;
    for (const auto& effect : effects) {
        ids.insert(effect.id());
        if (messages.empty() || messages.back() != effect.message) {
            messages.push_back(effect.message);
        }
    }
    for (const auto& id : ids) {
        all.to += id;
    }
    const auto code = document::kAccessMark + unused_code(record, document::kAccessMark, all);
    if (given != code) {
        const bool opens = std::ranges::count(effects, "open", &guard::Effect::to) > 0;
        report.refused.push_back(fmt::format(
            "some changes to access are not confirmed: {}; {}to accept all of them once, apply the "
            "file with the line `confirmAccess: {}`",
            summary_of(messages),
            opens ? "to keep a resource closed, declare a deny ACL on it; " : "", code));
    }
    return given == code;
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
