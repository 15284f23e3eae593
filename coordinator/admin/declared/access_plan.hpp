// What it takes to make ACLs and quotas as they are declared. Pure.
#pragma once

#include "coordinator/admin/declared/applied_record.hpp"
#include "coordinator/admin/declared/declaration_report.hpp"

namespace ballast {

struct AccessPlan {
    guard::AclChange acls;         // without its context
    std::set<kafka::Acl> granted;  // These are wanted, and Kafka has them.
    std::vector<guard::QuotaChange> quotas;
    // The ACLs and limits that Ballast manages. One that is removed stays here until Kafka no
    // longer has it, so this can be recorded before the changes are made.
    coordinator::Inventory applied;
};

// An ACL or a limit is removed if it is marked for deletion, or if it was applied earlier and its
// principal or entity is still declared without it. Everything else is kept, and so is all that the
// `spared` users have, whose deletion is not confirmed.
AccessPlan plan_declared_access(document::Declarations declared,
                                const std::set<std::string>& spared,
                                const coordinator::Inventory& present, const AppliedRecord& record,
                                DeclarationReport& report);

}  // namespace ballast
