// What it takes to make an existing topic as it is declared. Pure.
#pragma once

#include "coordinator/admin/declared/entry_marks.hpp"
#include "coordinator/admin/topics/topic_change.hpp"

namespace ballast {

// Ends the overrides that belonged to an earlier topic of this name.
void end_overrides_of_other_topic(AppliedRecord& record, const std::string& topic,
                                  const std::string& id);

// The settings that differ from their declarations or overrides, and those that were applied
// earlier and are no longer declared.
TopicAlterOptions declared_settings(const document::DeclaredTopic& declared,
                                    const document::TextMap& present, const AppliedRecord& record);

struct PresentTopic {
    TopicDescription description;  // `in_force` is needed only if a setting differs.
    int replicas = 0;              // The target of a running reassignment counts.
    std::string active_operation = {};
};

struct DeclaredTopicPlan {
    guard::TopicChange change;
    std::optional<guard::ReplicationChange> replication;
    coordinator::InventoryTopic applied;  // the record once `change` is made
};

// Leaves out each change that `marks` does not confirm, and adds drift to the report.
DeclaredTopicPlan plan_declared_topic(const document::DeclaredTopic& declared,
                                      const PresentTopic& present, AppliedRecord& record,
                                      EntryMarks& marks, DeclarationReport& report);

// The refusal for a declared replication factor whose reassignment has ended without reaching it.
std::string unfinished_reassignment(const std::string& topic, int replicas,
                                    const std::string& operation);

// As for a topic above, for the settings of any object. `applied` is what the record has.
TopicAlterOptions declared_settings(const std::string& path, const document::TextMap& declared,
                                    const document::TextMap& applied,
                                    const document::TextMap& present, const AppliedRecord& record);
bool has_setting(const document::TextMap& settings, const std::string& key, std::string_view value);

}  // namespace ballast
