// What is checked before brokers get new settings, and which broker tries them first. Pure.
#pragma once

#include "coordinator/plan/changes/document_change.hpp"

namespace ballast::coordinator {

// Prefers a serving broker that may stop, has load and is not the active controller. Null if none
// serves.
const NodeView* choose_trial_broker(const ClusterView& view);

// Adds the trial and its warnings to a change that needs no restart, and leaves out the nodes that
// neither serve nor fail.
void plan_trial(DocumentChange& change, const std::vector<SettingVerdict>& verdicts,
                const ClusterView& view);

// Refuses a changed buffer or heap if the buffer cannot fit.
std::optional<Blocker> buffer_blocker(const document::Document& from, const document::Document& to,
                                      const ClusterView& view);

// The partitions that accept writes now, and would not with the new default min.insync.replicas.
NamedPartitions blocked_by_default_min_isr(const document::Document& from,
                                           const document::Document& to, const ClusterView& view);

}  // namespace ballast::coordinator
