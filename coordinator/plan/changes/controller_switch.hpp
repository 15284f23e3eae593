// The rules for moving a KRaft quorum to its other listener, when `tls.replication` changes.
// document_steps.hpp has the steps: open the listener, send on it, close the old one. Pure.
//
// Only the second step can cost the quorum. Kafka exits if a node sends on a listener that a voter
// lacks in that node's copy of the metadata log, and a blocked port cuts the node off.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/document/document.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

inline constexpr const char* kControllerPortBlocked = "CONTROLLER_PORT_BLOCKED";

// Why this cluster cannot make that change while it runs.
std::optional<Blocker> controller_switch_refusal(const document::Document& from,
                                                 const document::Document& to,
                                                 const ClusterView& view);

// Why the nodes of `batch` may not restart with `next` yet. It is empty unless a serving node would
// switch to another controller port, so a node that is cut off can always go back. Blocked
// ports come first.
std::vector<Blocker> controller_switch_blockers(const ClusterView& view,
                                                const document::Document& next,
                                                const std::vector<std::string>& batch);

// A stored configuration from before a switch names ports that the nodes have closed, and no step
// leads from there. This returns it with the listeners that the voters, or with ZooKeeper the
// brokers, really use. It returns nothing if they are the same, or if the nodes do not agree.
std::optional<document::Document> with_running_listeners(document::Document stored,
                                                         const ClusterView& view);

}  // namespace ballast::coordinator
