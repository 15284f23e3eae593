#include "coordinator/plan/stops/roll_plan.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "common/cluster/roles.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/batches.hpp"
#include "coordinator/plan/stops/controller_rule.hpp"
#include "coordinator/plan/stops/may_stop.hpp"
#include "coordinator/plan/stops/node_rule.hpp"
#include "coordinator/plan/stops/server_rule.hpp"

namespace ballast::coordinator {
namespace {

// A guess for people, from clean restarts of small brokers; each restart is awaited, not timed.
constexpr std::chrono::seconds kBrokerRestart{20};
constexpr std::chrono::milliseconds kPerReplica{10};
constexpr std::chrono::seconds kServerRestart{15};

// What stopping each broker alone does, by BrokerIndex.
struct SingleHarm {
    std::vector<Harm> forbidden;
    std::vector<Harm> allowed;
    std::vector<std::size_t> replicas;
};

SingleHarm single_harm(const PartitionTable& table, const MinIsr& min_isr, const BrokerSet& alive,
                       const RollOptions& options) {
    const auto brokers = table.brokers().size();
    SingleHarm harm{.forbidden = std::vector<Harm>(brokers),
                    .allowed = std::vector<Harm>(brokers),
                    .replicas = std::vector<std::size_t>(brokers)};
    BrokerSet stopped(brokers);
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        const auto minimum = min_isr.most(partition);
        const bool spares =
            minimum && may_be_down(spare_of(partition, *minimum, alive), options.policy.spare) > 0;
        for (const auto broker : partition.replicas) {
            ++harm.replicas[broker];
            if (spares) {
                continue;
            }
            stopped[broker] = true;
            const auto code = harm_to(partition, min_isr, stopped, alive, options.policy.spare);
            stopped[broker] = false;
            if (!code.empty()) {
                const bool excused = options.policy.excuses(code);
                (excused ? harm.allowed : harm.forbidden)[broker].add(code, table, place);
            }
        }
    }
    return harm;
}

class Roll {
  public:
    Roll(const ClusterView& view, RollOptions options)
        : view_(view), options_(std::move(options)), min_isr_(view.kafka) {}

    RollPlan plan() {
        select();
        add_servers();
        add_brokers();
        if (view_.agentless) {
            refuse_for_attachment(*view_.agentless);
        }
        for (const auto& batch : plan_.batches) {
            plan_.expected += batch.expected;
        }
        return std::move(plan_);
    }

    std::vector<Blocker> blockers() {
        select();
        add_servers();
        judge_brokers(single_harm(view_.kafka.partitions, min_isr_, weigh(view_).alive, options_));
        return std::move(plan_.refused);
    }

  private:
    struct Ready {
        std::vector<BrokerIndex> brokers;
        std::map<BrokerIndex, const NodeView*> names;
        bool harmed = false;  // some broker is refused for its partitions' sake
    };

    void select() {
        for (const auto& name : options_.nodes) {
            const auto* const node = find_node(view_, name);
            if (node == nullptr) {
                plan_.refused.push_back({.code = "NO_SUCH_NODE",
                                         .message = fmt::format("there is no node {}", name),
                                         .node = name});
            } else if (!is_of(node->role, options_.role)) {
                plan_.refused.push_back(
                    {.code = "OTHER_ROLE",
                     .message = fmt::format("{} has the role {}, which is not the requested role",
                                            name, to_string(node->role)),
                     .node = name});
            }
        }
        for (const auto& node : view_.nodes) {
            const bool wanted =
                options_.nodes.empty() ||
                std::ranges::find(options_.nodes, node.name) != options_.nodes.end();
            if (wanted && is_of(node.role, options_.role)) {
                (node.role == Role::kafka ? brokers_ : servers_).push_back(&node);
            }
        }
    }

    // The batches stay, because they do not depend on the command.
    void refuse_for_attachment(const Agentless& cluster) {
        if (!cluster.missing_acl.empty()) {
            plan_.refused.push_back({.code = "ACL_MISSING", .message = cluster.missing_acl});
        }
        for (const auto* const nodes : {&servers_, &brokers_}) {
            for (const auto* const node : *nodes) {
                // An upgrade can have a command of its own, which is checked before it runs.
                if (options_.kafka_version.empty() &&
                    cluster.ambiguous_restarts.contains(node->name)) {
                    refuse(*node, {{.code = "RESTART_COMMAND_AMBIGUOUS",
                                    .message = cluster.ambiguous_restarts.at(node->name)}});
                }
                if (cluster.unwatched_controllers.contains(node->name)) {
                    refuse(*node, {{.code = "CONTROLLER_UNREACHABLE",
                                    .message = cluster.unwatched_controllers.at(node->name)}});
                }
            }
        }
    }

    // True, and all told, where something forbids it.
    bool refuse(const NodeView& node, std::vector<Blocker> blockers) {
        const bool refused = !blockers.empty();
        for (auto& blocker : blockers) {
            blocker.node = node.name;
            plan_.refused.push_back(std::move(blocker));
        }
        return refused;
    }

    void add_servers() {
        if (servers_.empty()) {
            return;
        }
        const auto of_brokers = brokers_object(view_, servers_.front()->role);
        const auto leads = [&](const NodeView* node) {
            return node->id == ensemble_of(view_, node->role).leader;
        };
        std::ranges::sort(servers_, {},
                          [&](const auto* node) { return std::pair(leads(node), node->id); });
        for (const auto* node : servers_) {
            auto stop = may_stop_server(view_, *node, of_brokers, options_.policy);
            auto blockers = node_blockers(view_, *node, options_.policy.has_new_configuration);
            std::ranges::move(stop.blockers, std::back_inserter(blockers));
            if (refuse(*node, std::move(blockers))) {
                continue;
            }
            const bool is_spared = stop.costs.empty();
            std::ranges::move(stop.costs, std::back_inserter(plan_.costs));
            plan_.batches.push_back(
                {.nodes = {node->name},
                 .why = !is_spared ? "the quorum is unavailable during this restart, as allowed"
                        : leads(node) && servers_.size() > 1
                            ? "the leader restarts last, when all followers are in sync"
                            : "servers restart one at a time to keep the quorum, and each is in "
                              "sync before the next",
                 .expected = kServerRestart});
        }
    }

    void add_brokers() {
        const auto evidence = weigh(view_);
        const auto harm = single_harm(view_.kafka.partitions, min_isr_, evidence.alive, options_);
        const auto ready = judge_brokers(harm);
        if (ready.harmed) {
            // Why brokers that may be well were counted as down.
            plan_.refused.insert(plan_.refused.end(), evidence.doubts.begin(),
                                 evidence.doubts.end());
        }
        add_batches(ready.brokers, ready.names, evidence.alive, harm);
    }

    // Refuses those that must not stop even alone.
    Ready judge_brokers(const SingleHarm& harm) {
        const auto common = broker_blockers(view_);
        const auto& table = view_.kafka.partitions;
        Ready ready;
        for (const auto* node : brokers_) {
            auto blockers = node_blockers(view_, *node, options_.policy.has_new_configuration);
            std::ranges::copy_if(common, std::back_inserter(blockers), [&](const Blocker& blocker) {
                return blocker.node != node->name;  // its own restart may mend that
            });
            std::ranges::move(remote_index_blockers(view_, *node), std::back_inserter(blockers));
            auto stop = may_stop_controllers(view_, {&node->name, 1}, options_.policy);
            std::ranges::move(stop.blockers, std::back_inserter(blockers));
            const auto broker = table.find_broker(node->id);
            if (broker) {
                ready.harmed = ready.harmed || !harm.forbidden[*broker].empty();
                std::ranges::move(harm.forbidden[*broker].blockers(node->name, min_isr_),
                                  std::back_inserter(blockers));
            }
            if (refuse(*node, std::move(blockers))) {
                continue;
            }
            if (!broker) {
                plan_.batches.push_back({.nodes = {node->name},
                                         .why = "it has no replicas",
                                         .expected = kBrokerRestart});
                continue;
            }
            ready.brokers.push_back(*broker);
            ready.names[*broker] = node;
            std::ranges::move(stop.costs, std::back_inserter(plan_.costs));
            for (auto& cost : harm.allowed[*broker].blockers(node->name, min_isr_)) {
                cost.node = node->name;
                plan_.costs.push_back(std::move(cost));
            }
        }
        return ready;
    }

    void add_batches(const std::vector<BrokerIndex>& ready,
                     const std::map<BrokerIndex, const NodeView*>& names, const BrokerSet& alive,
                     const SingleHarm& harm) {
        const auto& table = view_.kafka.partitions;
        const auto controller = view_.kafka.controller ? table.find_broker(*view_.kafka.controller)
                                                       : std::optional<BrokerIndex>();
        const auto most = static_cast<std::size_t>(
            std::max(1, options_.max_parallel.value_or(static_cast<int>(kMaxBrokers))));
        // One stays, also where no partition asks for it: clients find the cluster through it.
        const auto living = static_cast<std::size_t>(std::ranges::count(alive, true));
        const auto together = std::min(most, std::max<std::size_t>(living, 2) - 1);
        const auto batches = make_batches({.table = table,
                                           .min_isr = min_isr_,
                                           .alive = alive,
                                           .brokers = ready,
                                           .racks = racks(),
                                           .controller = controller,
                                           .voters = voters(),
                                           .policy = options_.policy,
                                           .max_parallel = together});
        for (const auto& brokers : batches) {
            Batch batch;
            std::size_t largest = 0;
            for (const auto broker : brokers) {
                batch.nodes.push_back(names.at(broker)->name);
                largest = std::max(largest, harm.replicas[broker]);
                if (broker == controller) {
                    plan_.last = batch.nodes.back();
                    plan_.last_why =
                        "the active controller restarts last, so that the role moves only once";
                }
            }
            batch.why = why(brokers, names, most);
            if (std::ranges::any_of(brokers,
                                    [&](auto broker) { return !harm.allowed[broker].empty(); })) {
                batch.why += ", except partitions for which downtime was allowed";
            }
            batch.expected = kBrokerRestart + std::chrono::duration_cast<std::chrono::seconds>(
                                                  kPerReplica * largest);
            plan_.batches.push_back(std::move(batch));
        }
    }

    std::string why(const std::vector<BrokerIndex>& brokers,
                    const std::map<BrokerIndex, const NodeView*>& names, std::size_t most) const {
        const auto keeps = options_.policy.spare > 0
                               ? fmt::format("min ISR + {}", options_.policy.spare)
                               : std::string("min ISR");
        if (brokers.size() == 1) {
            return fmt::format("all partitions stay at or above {}{}", keeps,
                               most == 1 ? "; one at a time, as requested" : "");
        }
        const auto& rack = names.at(brokers.front())->rack;
        const bool one_rack =
            !rack.empty() && std::ranges::all_of(brokers, [&](BrokerIndex broker) {
                return names.at(broker)->rack == rack;
            });
        return fmt::format("{} brokers{}: all partitions stay at or above {} without all of them",
                           brokers.size(), one_rack ? " in rack " + rack : "", keeps);
    }

    BrokerSet voters() const {
        BrokerSet voters(view_.kafka.partitions.brokers().size());
        for (const auto& voter : view_.kafka.quorum.voters) {
            if (const auto place = view_.kafka.partitions.find_broker(voter.id)) {
                voters[*place] = true;
            }
        }
        return voters;
    }

    std::vector<std::string> racks() const {
        const auto brokers = view_.kafka.partitions.brokers();
        std::vector<std::string> racks(brokers.size());
        for (const auto& broker : view_.kafka.brokers) {
            if (const auto place = view_.kafka.partitions.find_broker(broker.id)) {
                racks[*place] = broker.rack;
            }
        }
        return racks;
    }

    const ClusterView& view_;
    RollOptions options_;
    MinIsr min_isr_;
    RollPlan plan_;
    std::vector<const NodeView*> brokers_;
    std::vector<const NodeView*> servers_;
};

}  // namespace

bool is_of(Role role, RollRole wanted) {
    constexpr ByRole<RollRole> kWords{.kafka = RollRole::kafka,
                                      .zookeeper = RollRole::zookeeper,
                                      .controller = RollRole::controller};
    return wanted == RollRole::all || wanted == kWords[role];
}

RollPlan plan_roll(const ClusterView& view, const RollOptions& options) {
    return Roll(view, options).plan();
}

std::vector<Blocker> restart_blockers(const ClusterView& view) {
    return Roll(view, {}).blockers();
}

}  // namespace ballast::coordinator
