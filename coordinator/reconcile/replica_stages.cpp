#include "coordinator/reconcile/replica_stages.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/display_width.hpp"
#include "common/base/text.hpp"
#include "coordinator/operations/leaders/replica_orders.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/min_isr.hpp"
#include "coordinator/reconcile/replace_stages.hpp"
#include "coordinator/reconcile/staged_kinds.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::string_view kReadStage = "read";
constexpr std::string_view kChooseStage = "choose-leader";
constexpr std::string_view kSetAsideStage = "restart";

const std::vector<std::string>& sound_brokers(const StageInput& input) {
    return input.operation.staged->find(kReadStage)->items;
}

bool is_sound(const StageInput& input, const std::string& node) {
    return std::ranges::count(sound_brokers(input), node) > 0;
}

// Gives a stage the partition's present state.
template <Decision (*decide)(const StageInput&, const ReplacedReplica&)>
Decision with_partition(const StageInput& input) {
    const auto found = find_replaced_replica(input.goal, input.seen.view);
    if (found) {
        return decide(input, *found);
    }
    return found.error().code == "NOT_KNOWN"
               ? Decision::wait("NOT_KNOWN", found.error().message)
               : Decision::fail("CHANGED_MEANWHILE", found.error().message);
}

// Each call reads for a few seconds, so a large partition has no deadline.
Decision read_all_copies(const StageInput& input, const ReplacedReplica& /*replica*/) {
    const auto* const outcome = input.memory.outcome_of(kReadReplicas);
    const auto last =
        outcome == nullptr ? ActionReport{} : outcome->report.value_or(ActionReport{});
    auto decision =
        perform(input, {.name = kReadReplicas, .nodes = last.items}, "reading the copies");
    decision.is_patient = true;
    return decision.is_done() && decision.items.empty()
               ? Decision::fail(kNoSoundCopy,
                                no_sound_copy(input.goal) + " (" + join(last.notes, "; ") + ")")
               : decision;
}

// Kafka can elect only the first replica, so another order is journaled before it is set.
Decision choose_sound_leader(const StageInput& input, const ReplacedReplica& replica) {
    if (is_sound(input, replica.leader)) {
        return Decision::skip();
    }
    std::optional<std::size_t> best;
    for (std::size_t i = 0; i < replica.nodes.size(); ++i) {
        if (is_sound(input, replica.nodes[i]) && replica.in_sync.contains(replica.nodes[i]) &&
            (!best || input.seen.view.own.drained.contains(replica.ids[*best]))) {
            best = i;
        }
    }
    if (!best) {
        return Decision::fail(kNoSoundCopy, no_sound_copy(input.goal));
    }
    auto decision = Decision::done();
    if (*best != 0) {
        auto order = replica.ids;
        std::ranges::rotate(order, order.begin() + static_cast<std::ptrdiff_t>(*best));
        decision.reorder = {.topic = replica.topic,
                            .partition = replica.partition,
                            .from = replica.ids,
                            .to = order};
    }
    return decision;
}

Decision elect_sound_leader(const StageInput& input, const ReplacedReplica& replica) {
    if (is_sound(input, replica.leader)) {
        return Decision::done(replica.leader + " leads " + input.goal.partition);
    }
    if (input.operation.handover.reordered.empty() && !is_sound(input, replica.nodes.front())) {
        return Decision::repeat(kChooseStage, "the order of the replicas has changed");
    }
    return perform(input, {.name = kElectSoundReplica}, "moving the leadership");
}

// A follower that the damage had stopped can catch up now, which may be what allows the stop.
Decision restart_without_copy(const StageInput& input, const ReplacedReplica& replica) {
    const auto& goal = input.goal;
    const bool is_stopped = goal.step == kStartsStoppedBroker;
    if (input.child == nullptr) {
        if (!is_sound(input, replica.leader) &&
            input.memory.outcome_of(kStartNewBroker) == nullptr) {
            return Decision::repeat(kChooseStage, "the leader has changed");
        }
        const auto may = may_stop(input.seen.view, goal.nodes, goal.policy);
        if (!is_stopped && may.answer != Answer::yes) {
            return Decision::wait(may.blockers.front().code, may.blockers.front().message);
        }
        auto checked = perform(input, {.name = kCheckSetAside}, "checking the partition");
        if (!checked.is_done()) {
            return checked;
        }
        if (!checked.items.empty()) {
            return Decision::fail(kCopyNeeded, checked.items.front());
        }
        auto requested = perform(input, {.name = kRequestSetAside, .nodes = sound_brokers(input)},
                                 "preparing the next start");
        if (!requested.is_done()) {
            return requested;
        }
    }
    return is_stopped ? start_replaced_broker(input)
                      : run_child(input, {.work = {.kind = OperationKind::restart,
                                                   .options = {.nodes = goal.nodes,
                                                               .max_parallel = 1,
                                                               .policy = goal.policy}}});
}

Decision await_new_copy(const StageInput& input, const ReplacedReplica& replica) {
    const auto& node = input.goal.nodes.front();
    auto ended = perform(input, {.name = kEndSetAside}, "asking " + node + " for the old copy");
    if (!ended.is_done()) {
        return ended;
    }
    if (ended.items.front().empty()) {
        return Decision::fail(
            "COPY_KEPT", fmt::format("{} started with its old copy: {}", node, ended.items.back()));
    }
    if (!replica.in_sync.contains(node)) {
        auto decision =
            Decision::wait("CATCHING_UP", node + " is replicating " + input.goal.partition);
        const auto* const seen = find_node(input.seen.view, node);
        decision.is_patient = seen != nullptr && seen->state == node_state::kServing;
        return decision;
    }
    return Decision::done(fmt::format(
        "{} is in sync with a new copy. Delete the old one when you no longer need it: {}", node,
        ended.items.front()));
}

}  // namespace

Result<ReplacedReplica> find_replaced_replica(const Goal& goal, const ClusterView& view) {
    if (const auto missing = missing_facts(view); !missing.empty()) {
        return fail(ErrorKind::refused, missing.front().message, "NOT_KNOWN");
    }
    const auto& name = goal.partition;
    const auto dash = name.rfind('-');
    ReplacedReplica replica{
        .topic = name.substr(0, dash),
        .partition = static_cast<std::int32_t>(parse_integer(name.substr(dash + 1)).value_or(-1))};
    const auto& table = view.kafka.partitions;
    const auto place = ReorderedPartitions(table).place_of(
        {.topic = replica.topic, .partition = replica.partition});
    if (!place || table.name(*place) != name) {
        return fail(
            ErrorKind::not_found,
            fmt::format("there is no partition {}; name the topic and the number, as in orders-3",
                        printable(name)));
    }
    const auto partition = table.at(*place);
    if ((partition.adding | partition.removing) != 0) {
        return fail(ErrorKind::refused, name + " is being reassigned; wait for that, or cancel it",
                    "NOT_SAFE");
    }
    replica.ids = replica_ids(table, *place);
    replica.min_isr = MinIsr(view.kafka).most(partition);
    for (std::size_t i = 0; i < replica.ids.size(); ++i) {
        const auto& node = replica.nodes.emplace_back(fmt::format("kafka-{}", replica.ids[i]));
        if ((partition.isr >> i & 1U) != 0 && is_registered(view.kafka, replica.ids[i])) {
            replica.in_sync.insert(node);
        }
        replica.leader = std::cmp_equal(i, partition.leader) ? node : replica.leader;
    }
    if (std::ranges::count(replica.nodes, goal.nodes.front()) == 0) {
        return fail(ErrorKind::not_found,
                    fmt::format("{} has no replica of {}; its replicas are on {}",
                                printable(goal.nodes.front()), name, join(replica.nodes, ", ")));
    }
    return replica;
}

std::string no_sound_copy(const Goal& goal) {
    return fmt::format(
        "{} keeps its copy of {}, because no other replica is in sync and was read without an "
        "error",
        goal.nodes.front(), goal.partition);
}

// Kafka keeps a replica eligible to lead if the ISR falls below its minimum without it
// (PartitionChangeBuilder), and the agent asks the quorum whether it is.
std::string why_copy_would_stay(const ClusterView& view, const Goal& goal,
                                const ReplacedReplica& replica, std::size_t in_sync,
                                bool has_eligible_leaders) {
    const auto& name = goal.nodes.front();
    if (const auto quorum = ensemble_of(view, Role::kafka);
        quorum.wanted - 1 < quorum.majority() && std::ranges::count(quorum.members, name) > 0) {
        return fmt::format(
            "the controller quorum has no majority without {0}, so nobody could confirm that its "
            "copy of {1} may go. Move its replicas to another broker with `ballast rebalance "
            "--leave {0}`, after `ballast scale kafka N` if every broker has this partition",
            name, goal.partition);
    }
    const int minimum = std::min(replica.min_isr.value_or(1), static_cast<int>(replica.ids.size()));
    if (!has_eligible_leaders || std::cmp_greater_equal(in_sync, minimum)) {
        return {};
    }
    return fmt::format(
        "{0} has fewer than min.insync.replicas={1} in-sync replicas without {2}, so Kafka would "
        "still count on that copy as an eligible leader replica. {3} `ballast topic alter {4} "
        "--config min.insync.replicas={5}`, repeat this command, and then set the value back",
        goal.partition, minimum, name,
        in_sync + 1 < replica.ids.size() ? "Bring the other replicas back in sync, or run" : "Run",
        replica.topic, std::max<std::size_t>(in_sync, 1));
}

std::vector<Stage> replica_stages(const Goal& /*goal*/) {
    return {
        {kReadStage, "verify the checksums of all copies", with_partition<read_all_copies>},
        {kChooseStage, "choose a leader with a sound copy", with_partition<choose_sound_leader>},
        {"elect", "move the leadership there", with_partition<elect_sound_leader>},
        {kSetAsideStage, "restart the broker without its copy",
         with_partition<restart_without_copy>},
        {"catch-up", "wait until the new copy is in sync", with_partition<await_new_copy>}};
}

Decision cancel_replica_replacement(const StageInput& input) {
    if (input.operation.staged->find(kSetAsideStage)->attempts == 0) {
        return Decision::done();
    }
    auto ended = perform(input, {.name = kEndSetAside}, "withdrawing the request");
    if (ended.is_done() && !ended.items.front().empty()) {
        ended.message = "the broker replicates the partition again, and the old copy is in " +
                        ended.items.front();
    }
    return ended;
}

}  // namespace ballast::coordinator
