// Decides how dynamic settings are taken back while they crash the brokers. Pure.
#pragma once

#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/plan/changes/document_change.hpp"

namespace ballast::coordinator {

// Makes the change a repair if brokers crash and it replaces dynamic values that Ballast has set.
// No broker tries them first, so they must be earlier values, unless no broker could try them.
void plan_settings_repair(DocumentChange& change, const document::Document& from,
                          const document::Document& to, const ClusterView& view,
                          const OperationBook& book);

// Turns an accepted change into the work of its operation.
void take_settings(const DocumentChange& change, OperationRequest& request);

// The stored settings that differ from the cluster configuration, and that Ballast has not set.
std::vector<SettingDrift> stored_drift(const agent_api::DynamicSettings& stored,
                                       const BrokerSettings& configured, const BrokerSettings& own,
                                       const ClusterView& view);

// Lets a dynamic change replace the values that were set by hand, and judges it against them.
// `stored` may be empty if it is not known.
void replace_drift(DocumentChange& change, const std::vector<SettingVerdict>& verdicts,
                   const agent_api::DynamicSettings& stored, const ClusterView& view);

// Plans `ballast drift reset`. It is a repair if brokers crash, or if none is ready. Otherwise, the
// caller adds the trial of settings_after_reset(). Errors: refused.
Result<DocumentChange> plan_reset(const std::vector<std::string>& keys,
                                  const agent_api::DynamicSettings& stored,
                                  const document::Document& present, const ClusterView& view);
// The cluster-wide value that each of its settings has afterwards.
BrokerSettings settings_after_reset(const DocumentChange& reset,
                                    const agent_api::DynamicSettings& stored);
void plan_reset_trial(DocumentChange& reset, const std::vector<SettingVerdict>& verdicts,
                      const ClusterView& view);

// The brokers that are down after an exit which a setting could have caused.
std::vector<const NodeView*> brokers_killed_by_settings(const ClusterView& view);
// Names the dynamic settings of those brokers, and how to take them back.
std::optional<Notice> suspect_settings(const agent_api::DynamicSettings& stored,
                                       const document::Document& present, const ClusterView& view);

}  // namespace ballast::coordinator
