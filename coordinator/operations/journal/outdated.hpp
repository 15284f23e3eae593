// Operations whose base is no longer the current cluster configuration, as after `up --file`. Pure.
#pragma once

#include <optional>
#include <set>
#include <string>
#include "common/document/document.hpp"
#include "coordinator/operations/journal/operation_book.hpp"

namespace ballast::coordinator {

// An operation of this kind neither starts nor continues while this fails. Errors: as
// check_state_current().
Result<void> check_may_act(OperationKind kind, const ClusterView& view);

// Errors: as check_version_floor().
Result<void> check_agent_version(const NodeView& node, const ClusterView& view);
// Only the start of an operation needs this. One that has begun must be able to end, because it
// would keep out the roll that replaces the agents.
Result<void> check_agent_versions(OperationKind kind, const ClusterView& view);

// Whether finishing the operation would undo a change that was made without it.
bool is_based_on_older_state(const Operation& operation, const document::Document& current);
// The cluster configuration to store once all nodes run `reached`, or nothing if the current one
// stays. An outdated operation stores nothing, unless the chart decides the configuration.
std::optional<document::Document> document_to_store(const Operation& operation,
                                                    const document::Document& current,
                                                    document::Document reached, bool chart_decides);
// Cancels an outdated operation, so that it stores no configuration any more.
void cancel_as_outdated(Operation& operation, WallTime now);

// Nodes may run these revisions although they never became the cluster's.
std::set<std::string> incomplete_revisions(const OperationBook& book);

}  // namespace ballast::coordinator
