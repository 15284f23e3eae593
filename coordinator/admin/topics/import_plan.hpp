// The changes that `ballast import` makes, as text and as JSON.
#pragma once

#include <json/value.h>

#include <optional>
#include <string>
#include <vector>

#include "coordinator/admin/change_set.hpp"
#include "coordinator/admin/topics/topic_change.hpp"
#include "coordinator/inventory/inventory_changes.hpp"

namespace ballast {

// Describes each topic that differs. `present` is the inventory that was compared. Errors: as
// KafkaAdmin::describe().
Result<ChangeSet> import_change_set(KafkaAdmin& kafka, const coordinator::Inventory& present,
                                    const coordinator::InventoryChanges& changes);

// Moves the new ACLs and quotas whose names can match nothing to `left`. The only ACL of a real
// resource stays, because it keeps allowEveryoneIfNoAclFound from opening that resource.
// So does a deny ACL of a real resource, because an outside login can have any name.
void leave_out_unmatchable(coordinator::InventoryChanges& changes,
                           const coordinator::Inventory& wanted);

// Checks the topics of all pages, so that a refused import has changed nothing.
Result<void> check_import_limits(const coordinator::InventoryChanges& changes);

// Keeps the changes to the first `most` topics whose names sort after `after`. If more topics
// remain, it returns the last name that it kept and leaves all other changes to the last page.
std::optional<std::string> keep_import_page(coordinator::InventoryChanges& changes,
                                            const std::string& after, std::size_t most);

// One line for each change. Secret broker settings are hidden in both forms.
std::vector<std::string> describe_import(const coordinator::InventoryChanges& changes,
                                         const std::vector<TopicChange>& plans);
Json::Value import_json(const coordinator::InventoryChanges& changes,
                        const std::vector<TopicChange>& plans);

}  // namespace ballast
