// Which rights were revoked through Ballast, and the mark with which a file brings them back. Pure.
#pragma once

#include <set>
#include <string>

#include "coordinator/admin/declared/applied_record.hpp"
#include "coordinator/admin/declared/declaration_report.hpp"

namespace ballast {

class Revocations {
  public:
    // While `doubts` is set, any right may be one whose revocation the record lacks.
    Revocations(const AppliedRecord& record, bool doubts);

    // Returns a phrase such as "was revoked through Ballast", or nothing for a first grant. A right
    // that `is_applied` has been granted since the record became incomplete.
    std::string why_revoked(const std::string& path, bool is_applied = false) const;
    // Fills in `change.revoked`.
    void mark(guard::AclChange& change, const std::set<kafka::Acl>& applied = {}) const;

  private:
    std::set<std::string> removed_;
    std::string doubt_;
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

// Returns whether `given`, the file's `confirmAccess`, is the unused code of exactly these effects.
// Otherwise, it adds a refusal with that code.
bool confirms_access(const AppliedRecord& record, const guard::Effects& effects,
                     const std::string& given, DeclarationReport& report);

// Takes out the ACLs whose effects need a consent. Returns those that are no longer added.
std::vector<kafka::Acl> withhold_unconfirmed(guard::AclChange& change);

}  // namespace ballast
