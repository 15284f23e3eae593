// What it takes to make ACLs and quotas as they are declared. Pure.
#pragma once

#include "common/document/declarations.hpp"
#include "coordinator/admin/declared/applied_record.hpp"
#include "coordinator/inventory/inventory_changes.hpp"

namespace ballast {

struct AccessPlan {
    coordinator::InventoryChanges changes;  // only ACLs and quotas
    coordinator::Inventory applied;         // likewise: the record once the changes are made
};

// An ACL or a limit is removed if it is marked for deletion, or if it was applied earlier and its
// principal or entity is still declared without it. Everything else is kept.
AccessPlan plan_declared_access(const document::Declarations& declared,
                                const coordinator::Inventory& present,
                                const coordinator::Inventory& applied, DeclarationReport& report);

}  // namespace ballast
