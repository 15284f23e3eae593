// Who keeps the cluster's metadata: ZooKeeper servers, or controllers. Each kind
// has a reader of its own; rules and findings are the same for both. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"
#include "coordinator/plan/stops/may_stop.hpp"

namespace ballast::coordinator {

// How they are called.
struct EnsembleWords {
    std::string_view prefix;  // of codes: "ZOOKEEPER" in ZOOKEEPER_NO_SPARE
    std::string_view member;  // "ZooKeeper server"
};

struct Ensemble {
    const EnsembleWords* words = nullptr;
    int wanted = 0;
    int serving = 0;
    std::vector<std::string> members;  // their nodes
    std::vector<std::string> down;     // by their own word, or the leader's
    std::vector<Blocker> doubts;       // one for each that may serve or not; all unknown
    std::optional<int> leader;         // the id of the only one; a lone server is its own
    std::optional<std::int64_t> synced_followers;  // as the leader says
    bool standalone = false;

    int majority() const { return wanted / 2 + 1; }
    std::string code(std::string_view what) const;  // "NO_SPARE" -> "ZOOKEEPER_NO_SPARE"
};
// Of the nodes of this role; that of brokers is the controllers'.
Ensemble ensemble_of(const ClusterView& view, Role role);
// Not after the end of a migration, although its servers may still run for a while.
bool needs_zookeeper(const ClusterView& view);
// All that brokers need: one, and two on the way from ZooKeeper.
std::vector<Ensemble> ensembles_of(const ClusterView& view);
const EnsembleWords& words_of(Role role);
// Without ZooKeeper, or on the way there.
bool has_controllers(const ClusterView& view);
// Their leader has told a moment ago who votes.
bool has_fresh_quorum(const ClusterView& view);
// Null: it has no vote.
const QuorumView::Voter* find_voter(const ClusterView& view, std::int32_t id);
// Of those on nodes of their own. Null: none says that it leads, or more than one does.
const NodeView* leading_controller(const ClusterView& view);
// A broker, or a node of its own. Null: there is none of this id.
const NodeView* find_controller(const ClusterView& view, std::int32_t id);

// The broker to ask for what the controller does: itself; without ZooKeeper any that serves hands
// it on. Null: there is none.
const NodeView* way_to_controller(const ClusterView& view);

struct ServerStop {
    std::vector<Blocker> blockers;
    std::vector<Blocker> costs;
};
// Of these members together: the majority stays, and nobody who stays is behind. A lone member can
// never be spared: that is a cost where the policy allows it.
ServerStop may_stop_members(const Ensemble& ensemble, std::span<const std::string> names,
                            const StopPolicy& policy);

// Why no broker may be stopped while the ensemble is like that; empty: it is whole.
std::vector<Blocker> ensemble_blockers(const Ensemble& ensemble);
// Empty where the leader is known and all who serve follow it closely, or there is nobody to
// follow.
std::optional<Blocker> followers_behind(const Ensemble& ensemble);

}  // namespace ballast::coordinator
