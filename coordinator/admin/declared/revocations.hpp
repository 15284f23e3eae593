// Which rights and passwords were revoked through Ballast. Pure.
#pragma once

#include <set>
#include <string>

#include "coordinator/admin/declared/applied_record.hpp"
#include "coordinator/guard/acl_rights.hpp"

namespace ballast {

class RevokedAccess {
  public:
    // While `doubts` is set, any right may be one whose revocation the record lacks.
    RevokedAccess(const AppliedRecord& record, bool doubts);

    // Returns a phrase such as "was revoked through Ballast", or nothing for a first grant.
    std::string why_revoked(const std::string& path) const;
    // Fills in `change.revoked` with the added ACLs that give a revoked right back. Those in
    // `applied` were granted after the revocation of any other ACL. Returns the ACLs for which the
    // record has a revocation, as opposed to a doubt.
    std::vector<kafka::Acl> mark(guard::AclChange& change,
                                 const std::set<kafka::Acl>& applied = {}) const;

  private:
    std::set<std::string> removed_;
    guard::AclIndex removed_acls_;
    bool has_bare_hashes_ = false;
    std::string doubt_;

    std::vector<kafka::Acl> revoked_near(const kafka::Acl& acl) const;
    std::string why_acl_returns(const kafka::Acl& acl, const guard::RightsChange& rights,
                                bool is_applied) const;
};

// A fingerprint follows this text in AppliedRecord::removed.
std::string replaced_password(const std::string& user);
// Only the newest 20 of a user are kept, so that regular rotations do not fill the record.
void add_replaced_password(AppliedRecord& record, const std::string& user,
                           const std::string& fingerprint);
// After a password's path, it names the consent with which the next pass takes the one in its file.
inline constexpr const char* kDropped = "=dropped";

// The warning for the change that has filled the record.
guard::Effect dropped_revocations();

}  // namespace ballast
