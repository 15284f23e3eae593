#include "coordinator/plan/evidence.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/collect.hpp"
#include "coordinator/model/node_symptoms.hpp"

namespace ballast::coordinator {
namespace {

// What is in doubt about a broker; empty code: nothing.
Blocker doubt_of(const ClusterView& view, std::int32_t id, const NodeView* node, bool registered) {
    Blocker doubt{.code = "EVIDENCE_DISAGREES", .unknown = true};
    if (node == nullptr) {
        doubt.message =
            fmt::format("broker {} is in Kafka's metadata but is not a node of this cluster", id);
        return doubt;
    }
    doubt.node = node->name;
    if (!is_fresh(view, node->heard) || has_just_failed(view, *node)) {
        doubt.code = "NODE_SILENT";
        doubt.message = describe_silence(view, *node);
        return doubt;
    }
    // Kafka keeps it in the ISRs for a while, although it can neither replicate nor lead.
    if (const auto* const hung = find_symptom(*node, agent_api::kDiskHung); hung && registered) {
        doubt.code = hung->code;
        doubt.message = node->name + ": " + hung->reason;
        return doubt;
    }
    const bool serving = node->state == node_state::kServing;
    if (serving && registered && node->serves_from && view.kafka.taken < node->serves_from) {
        // Who was killed stays in sync by the metadata of before, until it registers again.
        doubt.code = "VIEW_STALE";
        doubt.message =
            fmt::format("the snapshot of Kafka's metadata was taken before {} started", node->name);
        return doubt;
    }
    if (serving == registered) {
        return {};
    }
    doubt.message = describe_disagreement(view, *node);
    return doubt;
}

}  // namespace

bool is_fresh(const ClusterView& view, const std::optional<SteadyTime>& heard) {
    return heard && view.now - *heard <= view.fresh;
}

bool has_just_failed(const ClusterView& view, const NodeView& node) {
    return view.agentless && !node.silence.empty();
}
bool has_fresh_metadata(const ClusterView& view) {
    return view.kafka.taken && view.now - *view.kafka.taken <= view.metadata_fresh;
}

const NodeView* find_broker(const ClusterView& view, std::int32_t id) {
    const auto found = std::ranges::find_if(view.nodes, [&](const NodeView& node) {
        return node.role == Role::kafka && node.id == id;
    });
    return found == view.nodes.end() ? nullptr : &*found;
}

const NodeView* find_node(const ClusterView& view, std::string_view name) {
    const auto found = std::ranges::find(view.nodes, name, &NodeView::name);
    return found == view.nodes.end() ? nullptr : &*found;
}

bool is_registered(const KafkaView& kafka, std::int32_t id) {
    return std::ranges::binary_search(kafka.brokers, id, {}, &KafkaView::Broker::id);
}

BrokerSet registered_brokers(const KafkaView& kafka) {
    const auto ids = kafka.partitions.brokers();
    BrokerSet registered(ids.size());
    for (std::size_t i = 0; i < ids.size(); ++i) {
        registered[i] = is_registered(kafka, ids[i]);
    }
    return registered;
}

Evidence weigh(const ClusterView& view, const NodeView* asked) {
    const auto brokers = view.kafka.partitions.brokers();
    Evidence evidence{.alive = BrokerSet(brokers.size()),
                      .perhaps_alive = BrokerSet(brokers.size()),
                      .doubts = {}};
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        const auto* node = find_broker(view, brokers[i]);
        const bool registered = is_registered(view.kafka, brokers[i]);
        if (node == nullptr && !registered) {
            continue;  // one of the past, that some partition still names
        }
        auto doubt = node != nullptr && node == asked
                         ? Blocker{}
                         : doubt_of(view, brokers[i], node, registered);
        evidence.alive[i] = registered && doubt.code.empty();
        evidence.perhaps_alive[i] = registered || !doubt.code.empty();
        if (!doubt.code.empty()) {
            evidence.doubts.push_back(std::move(doubt));
        }
    }
    return evidence;
}

std::vector<Blocker> missing_facts(const ClusterView& view) {
    const auto& kafka = view.kafka;
    if (view.agentless && !view.agentless->blind_spot.empty()) {
        return {{.code = "TOPICS_HIDDEN", .message = view.agentless->blind_spot, .unknown = true}};
    }
    if (!kafka.taken) {
        return {{.code = "NO_SNAPSHOT",
                 .message = fmt::format("there is no snapshot of Kafka's metadata yet{}{}",
                                        kafka.failure.empty() ? "" : ": ", kafka.failure),
                 .unknown = true}};
    }
    if (!has_fresh_metadata(view)) {
        const auto age = std::chrono::duration<double>(view.now - *kafka.taken).count();
        return {{.code = "VIEW_STALE",
                 .message = fmt::format("the snapshot of Kafka's metadata is {:.0f} s old{}{}", age,
                                        kafka.failure.empty() ? "" : ": ", kafka.failure),
                 .unknown = true}};
    }
    if (!kafka.reassignments_known) {
        return {{.code = "REASSIGNMENTS_UNKNOWN",
                 .message = fmt::format("it is not known which partitions are being reassigned, so "
                                        "in-sync replicas may be about to be removed{}{}",
                                        kafka.why_reassignments_unknown.empty() ? "" : ": ",
                                        kafka.why_reassignments_unknown),
                 .unknown = true}};
    }
    // A plan would leave out a controller that is about to become a member.
    for (const auto& voter : kafka.quorum.voters) {
        if (view.agentless && std::ranges::count(view.nodes, voter.id, &NodeView::id) == 0) {
            return {{.code = "NODE_SILENT",
                     .message = fmt::format("controller {} has not been polled yet", voter.id),
                     .unknown = true}};
        }
    }
    return {};
}

std::vector<const NodeView*> nodes_of(const ClusterView& view, Role role) {
    return to_vector_if(
        view.nodes, [&](const auto& node) { return node.role == role; },
        [](const auto& node) { return &node; });
}

Blocker not_heard(const NodeView& node) {
    return {.code = "NODE_SILENT",
            .message = fmt::format("the state of {} is not known", node.name),
            .node = node.name,
            .unknown = true};
}

std::string describe_silence(const ClusterView& view, const NodeView& node) {
    return fmt::format("{}{} is not responding{}{}", view.agentless ? "" : "the agent of ",
                       node.name, node.silence.empty() ? "" : ": ", node.silence);
}

std::string describe_disagreement(const ClusterView& view, const NodeView& node) {
    const bool registered = is_registered(view.kafka, node.id);
    const std::string state = registered ? node.state : "serving";
    return fmt::format("{}, but the broker is {} registered in Kafka",
                       view.agentless ? fmt::format("{} is {}", node.name, state)
                                      : fmt::format("the agent reports {} as {}", node.name, state),
                       registered ? "still" : "not");
}

bool lacks_listener(const KafkaView& kafka, std::int32_t id) {
    const auto found = std::ranges::lower_bound(kafka.brokers, id, {}, &KafkaView::Broker::id);
    return found != kafka.brokers.end() && found->id == id && found->host.empty();
}

std::string not_checked(const Agentless& cluster) {
    return fmt::format(
        "whether a node would start again, its heap, CPU and traffic, hung or slow disks, the "
        "log cleaner, dead threads, failed fetchers, connection and file limits, GC pauses, errors "
        "in its log, {}{}and followers that stalled within replica.lag.time.max.ms",
        cluster.reads_lag ? "" : "failed coordinators, late transactions, ",
        cluster.uses_zookeeper ? "the health of ZooKeeper, " : "");
}

}  // namespace ballast::coordinator
