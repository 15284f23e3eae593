// What cannot change at once comes by several documents, one after the other: nodes that run by one
// get on with those that run by the next. Pure.
#pragma once

#include <string>
#include <vector>

#include "common/document/document.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

// From the cluster's document to another one that is at rest. Nodes that an operation left by a
// document that never became the cluster's may first have to come back to the present one.
std::vector<DocumentStep> plan_documents(const document::Document& present,
                                         const document::Document& wanted, const ClusterView& view,
                                         const OperationBook& book);

// That all run by, thanks to this operation; empty: there is none yet.
const std::string& document_of_all(const Operation& operation);

// "step 2 of 3: brokers meet there"; empty where there is one document alone.
std::string step_in_words(const NewDocument& document);

// Every node had its turn, and another document follows. It begins once all run by this one: who
// comes back later by the one of before might reach nobody. `step` says whom it waits for.
void begin_next_document(Operation& operation, const Situation& now, Step& step);

// The first of them is the one under way; there is at least one.
void set_steps(Work& work, const document::Document& present, std::vector<DocumentStep> steps);
// Likewise, of a migration.
void set_phases(Work& work, const document::Document& present, const MigrationPlan& plan,
                const ClusterView& view);

// No broker begins to deny requests before the ACLs of the same file exist.
bool waits_for_declarations(const Operation& operation, const Situation& now, Step& step);

}  // namespace ballast::coordinator
