#include "coordinator/plan/changes/super_users.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/document/principals.hpp"

namespace ballast::coordinator {

std::set<std::string> super_users_of(const document::Document& document) {
    std::set<std::string> principals;
    for (const auto& user : document.authorization.super_users) {
        principals.insert(user.contains(':') ? user : "User:" + user);
    }
    if (const auto own = document.kafka.config.find("super.users");
        own != document.kafka.config.end()) {
        for (const auto user : split(own->second, ';')) {
            principals.emplace(trim(user));
        }
    }
    principals.erase("");
    return principals;
}

SuperUserHistory super_user_history(const Result<std::vector<Revision>>& revisions) {
    if (!revisions || revisions->empty()) {
        return {};
    }
    SuperUserHistory history{.is_complete = revisions->back().number == std::ssize(*revisions)};
    for (const auto& revision : *revisions) {
        if (const auto document = document::read_accepted(revision.text, "");
            document && !revision.id.empty()) {
            history.ever.merge(super_users_of(*document));
        } else {
            history.is_complete = false;
        }
    }
    return history;
}

std::set<std::string> added_super_users(const document::Document& from,
                                        const document::Document& to) {
    auto added = has_authorizer(to) ? super_users_of(to) : std::set<std::string>();
    const auto before = super_users_of(from);
    std::erase_if(added, [&](const std::string& user) {
        return before.contains(user) || !has_authorizer(from);
    });
    return added;
}

void judge_super_users(DocumentChange& change, const document::Document& from,
                       const document::Document& to, const SuperUserHistory& history) {
    bool returns = false;
    for (const auto& user : added_super_users(from, to)) {
        std::string_view past;
        if (history.ever.contains(user)) {
            past = " again, although that right was revoked";
        } else if (!history.is_complete) {
            past = ", and the revisions that would show an earlier revocation are not all kept";
        }
        returns = returns || !past.empty();
        change.warnings.push_back(fmt::format(
            "{} becomes a super user{}; no ACL limits a super user, not even a deny ACL", user,
            past));
    }
    for (auto& difference : change.differences) {
        const auto& key = difference.parts.key;
        if (returns && (key == "authorization.superUsers" || key == "kafka.config.super.users")) {
            difference.less_secure = true;
        }
    }
}

}  // namespace ballast::coordinator
