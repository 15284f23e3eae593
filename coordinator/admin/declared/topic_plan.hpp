// What it takes to make an existing topic as it is declared. Pure.
#pragma once

#include "common/document/declarations.hpp"
#include "coordinator/admin/declared/applied_record.hpp"
#include "coordinator/admin/topics/topic_change.hpp"

namespace ballast {

// The settings that differ, and those that were applied earlier and are no longer declared.
// `applied` is empty for a topic that has not been declared before.
TopicAlterOptions declared_settings(const document::DeclaredTopic& declared,
                                    const document::TextMap& present,
                                    const coordinator::InventoryTopic& applied);

struct DeclaredTopicPlan {
    TopicChange change;
    coordinator::InventoryTopic applied;  // the record once `change` is made
};

// Leaves out each change that lacks its confirmation, and adds it to the report, as it does drift
// and a new replication factor. `present.in_force` is needed only if a setting differs.
DeclaredTopicPlan plan_declared_topic(const document::DeclaredTopic& declared,
                                      const TopicDescription& present,
                                      const coordinator::InventoryTopic& applied,
                                      DeclarationReport& report);

}  // namespace ballast
