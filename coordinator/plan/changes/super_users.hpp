// Whether a change of the cluster configuration adds a super user, or brings one back. Pure.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "coordinator/model/revision.hpp"
#include "coordinator/plan/changes/document_change.hpp"

namespace ballast::coordinator {

// The principals in `authorization.superUsers`, and in `super.users` for another authorizer.
std::set<std::string> super_users_of(const document::Document& document);

struct SuperUserHistory {
    std::set<std::string> ever = {};  // These were super users in some revision.
    bool is_complete = false;         // Otherwise, anyone may have been one.
};
SuperUserHistory super_user_history(const Result<std::vector<Revision>>& revisions);

// Those that gain rights. Without an authorizer, everyone has all of them already.
std::set<std::string> added_super_users(const document::Document& from,
                                        const document::Document& to);

// A super user who returns makes the change less secure, and a new one causes a warning.
void judge_super_users(DocumentChange& change, const document::Document& from,
                       const document::Document& to, const SuperUserHistory& history);

}  // namespace ballast::coordinator
