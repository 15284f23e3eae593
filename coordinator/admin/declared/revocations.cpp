#include "coordinator/admin/declared/revocations.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/guard/acl_words.hpp"

namespace ballast {
namespace {

constexpr const char* kWasRevoked = "was revoked through Ballast";

// Returns the rights of `revoked` that `added` matches.
std::optional<kafka::Acl> revoked_rights_in(const kafka::Acl& added, const kafka::Acl& revoked) {
    // A grant to everyone is usually replaced by grants to the principals that need it.
    if (revoked.principal == guard::kEveryPrincipal && !guard::is_for_everyone(added)) {
        return std::nullopt;
    }
    // Revoking `read` does not revoke the `describe` that comes with a first grant of `write`.
    auto common = guard::common_rights(revoked, added);
    return common && (common->operation == revoked.operation ||
                      acl_word(kafka::AclPart::operation, revoked.operation) == "ALL")
               ? common
               : std::nullopt;
}

}  // namespace

RevokedAccess::RevokedAccess(const AppliedRecord& record, bool doubts)
    : removed_(record.removed.begin(), record.removed.end()) {
    for (const auto& name : removed_) {
        if (const auto known = record.removed_acls.find(name); known != record.removed_acls.end()) {
            removed_acls_.add(known->second);
        } else {
            has_bare_hashes_ = has_bare_hashes_ || name.starts_with(kAclPaths);
        }
    }
    if (doubts) {
        doubt_ = fmt::format("may have been revoked ({})",
                             record.has_dropped
                                 ? "the coordinator's record had no room for the oldest revocations"
                                 : "the coordinator's record was restored, lost or unreadable");
    }
}

std::string RevokedAccess::why_revoked(const std::string& path) const {
    return removed_.contains(path) ? kWasRevoked : doubt_;
}

// A hash cannot be read, but it can be compared with the ACL's other operations and patterns.
std::vector<kafka::Acl> RevokedAccess::revoked_near(const kafka::Acl& acl) const {
    using enum kafka::AclPart;
    std::vector<kafka::Acl> found;
    for (const auto* const revoked : removed_acls_.overlapping(acl)) {
        found.push_back(*revoked);
    }
    if (!has_bare_hashes_) {
        return found;
    }
    auto variant = acl;
    for (const auto* const word : {"LITERAL", "PREFIXED"}) {
        variant.pattern = acl_code(pattern, word).value_or(0);
        for (variant.operation = acl_code(operation, "ALL").value_or(0);
             !acl_word(operation, variant.operation).empty(); ++variant.operation) {
            if (removed_.contains(acl_path(variant))) {
                found.push_back(variant);
            }
        }
    }
    return found;
}

std::string RevokedAccess::why_acl_returns(const kafka::Acl& acl, const guard::RightsChange& rights,
                                           bool is_applied) const {
    if (removed_.contains(acl_path(acl))) {
        return rights.gains(acl) ? kWasRevoked : "";
    }
    for (const auto& revoked : is_applied ? std::vector<kafka::Acl>() : revoked_near(acl)) {
        if (const auto area = revoked_rights_in(acl, revoked); area && rights.gains(*area)) {
            return fmt::format("gives back access that {} with the ACL \"{}\"", kWasRevoked,
                               describe_acl(revoked));
        }
    }
    return {};
}

std::vector<kafka::Acl> RevokedAccess::mark(guard::AclChange& change,
                                            const std::set<kafka::Acl>& applied) const {
    if (change.added.empty() || (removed_.empty() && doubt_.empty())) {
        return {};
    }
    const guard::RightsChange rights(change);
    std::vector<kafka::Acl> recorded;
    for (const auto& acl : change.added) {
        if (is_deny(acl)) {
            continue;
        }
        if (auto why = why_acl_returns(acl, rights, applied.contains(acl)); !why.empty()) {
            change.revoked[acl] = std::move(why);
            recorded.push_back(acl);
        } else if (!doubt_.empty() && !applied.contains(acl) && rights.gains(acl)) {
            change.revoked[acl] = doubt_;
        }
    }
    return recorded;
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

}  // namespace ballast
