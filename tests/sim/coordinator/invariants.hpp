// What a coordinator must never do, judged on what truly happened.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/operations/operation.hpp"
#include "tests/sim/coordinator/cluster_model.hpp"
#include "tests/sim/coordinator/node_model.hpp"
#include "tests/sim/coordinator/simulation.hpp"

namespace ballast::sim::rolls {

constexpr std::array<std::string_view, 16> kInvariants{
    "min_isr",    "majority",         "leader_last",   "never_both",         "restarted_once",
    "right_jvm",  "no_term_in_start", "progress",      "everyone_restarted", "right_document",
    "in_force",   "ledger",           "limited_first", "no_limit_left",      "all_moved",
    "cancel_ends"};

// "new" comes before it, and whoever runs by an older one is alone.
constexpr const char* kLastDocument = "last";

class Invariants {
  public:
    Invariants(const Timeline& timeline, const ClusterModel& cluster,
               const std::vector<std::unique_ptr<NodeModel>>& nodes)
        : timeline_(timeline), cluster_(cluster), nodes_(nodes) {}

    // Often: who is back where it was is not down because of us any more. `operation` is the one
    // that acts; null: none does.
    void look(const coordinator::Operation* operation);
    // `order` is the command's id; empty: it was no coordinator's. `meant`: it named this JVM.
    void on_term(const NodeModel& node, const std::string& order, bool meant,
                 const coordinator::Operation* operation);
    void on_down(const NodeModel& node);
    void on_document(const NodeModel& node, bool ordered);
    void on_done(const coordinator::Operation& operation);
    // Kafka gets a limit by an order; `ledger` has those that the journal knows of.
    void on_limit(std::int32_t broker, const coordinator::Moves& ledger);
    void on_move(const coordinator::PartitionMove& move);
    void fail(const std::string& invariant, const std::string& detail);
    const std::optional<Violation>& violation() const { return violation_; }

  private:
    const Timeline& timeline_;
    const ClusterModel& cluster_;
    const std::vector<std::unique_ptr<NodeModel>>& nodes_;
    std::optional<Violation> violation_;
    std::set<std::string> ours_;                 // stopped by an order, and not back yet
    std::map<std::string, Milliseconds> since_;  // when a node went down last
    std::map<std::string, int> restarts_;        // ordered ones
    std::map<std::string, Milliseconds> busy_;   // when a node could not have its turn last
    std::map<std::string, Milliseconds> taken_;  // in hand since
    bool is_over_ = false;                       // the operation, at the last look

    bool serves_clients(const NodeModel& broker) const;
    bool is_back(const NodeModel& node) const;
    // Whoever ordered it could not know of a failure that is younger.
    bool counts_as_down(const NodeModel& node) const;
    const NodeModel* broker(std::int32_t id) const;
    void check_partitions(const NodeModel& node);
    void check_moves(const coordinator::Operation& operation);
    void check_ensemble(const NodeModel& node);
    void check_leader(const NodeModel& node, const coordinator::Operation& operation);
};

}  // namespace ballast::sim::rolls
