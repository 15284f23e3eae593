// The codes with which a file confirms its changes to access, and what is done without them. Pure.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "coordinator/admin/declared/applied_record.hpp"
#include "coordinator/admin/declared/declaration_report.hpp"

namespace ballast {

// Returns the consent to the effects of each principal whose unused code is in `given`, as
// access_marks() returns them. For all other effects, it adds a refusal with their codes.
guard::Consent confirm_access(const AppliedRecord& record, const guard::Effects& effects,
                              const std::set<std::string>& given, DeclarationReport& report);

struct WithheldAcls {
    std::set<kafka::Acl> waiting;    // They are no longer added.
    std::set<kafka::Acl> stand_ins;  // They are added in their place, and grant nothing new.
};

// Takes what lacks its consent out of the change, and the added allow ACLs in `held`. Nobody loses
// a right meanwhile that the whole change would leave them.
WithheldAcls withhold_unconfirmed(guard::AclChange& change, const guard::Consent& consent,
                                  std::set<kafka::Acl> held);

}  // namespace ballast
