#include "coordinator/operations/leaders/preferred_leaders.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "common/base/plural.hpp"
#include "coordinator/operations/clients/canaries.hpp"
#include "coordinator/operations/leaders/leaders_return.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/settled.hpp"

namespace ballast::coordinator {
namespace {

// One that crashes again at once had better lead nothing.
constexpr std::chrono::seconds kLeadersCalm{5};
// Who serves for longer when a coordinator begins was looked after by another one, or by Kafka's
// own balancer (every 5 minutes), or leads less on purpose.
constexpr std::chrono::minutes kLongAgo{10};

// Leaders move already: the controller has enough to do.
bool is_any_stopping(const ClusterView& view) {
    return std::ranges::any_of(view.nodes, [](const NodeView& node) {
        return node.role == Role::kafka && node.state == node_state::kDraining;
    });
}

LeaderWatch::Spell& spell_of(LeaderWatch& watch, const NodeView& node, const Situation& now) {
    auto& spell = watch.brokers[node.name];
    if (spell.incarnation != node.incarnation || spell.since != node.since) {
        const bool is_first_look = spell.incarnation.empty();
        spell = {.incarnation = node.incarnation,
                 .since = node.since,
                 .seen = now.now,
                 .is_settled = is_first_look && now.wall - node.since > kLongAgo};
    }
    return spell;
}

bool can_lead(const ClusterView& view, const NodeView& node) {
    return !node.on_hold && node.topics_known.value_or(true) &&
           is_registered(view.kafka, node.id) &&
           catching_up(view.kafka.partitions, node.id).count == 0;
}

// Brokers that serve, could lead, and were not looked after since they do.
std::vector<const NodeView*> brokers_due(LeaderWatch& watch, const Situation& now) {
    std::vector<const NodeView*> due;
    for (const auto& node : now.view.nodes) {
        if (node.role != Role::kafka || !is_fresh(now.view, node.heard) ||
            node.state != node_state::kServing || !node.ready) {
            continue;
        }
        const auto& spell = spell_of(watch, node, now);
        if (!spell.is_settled && now.now - spell.seen >= kLeadersCalm && can_lead(now.view, node)) {
            due.push_back(&node);
        }
    }
    return due;
}

}  // namespace

LeaderStep return_leaders_after_cancel(LeaderWatch& watch, const Operation& last,
                                       const Situation& now) {
    if (last.work.kind != OperationKind::roll || last.state != OperationState::cancelled ||
        last.id == watch.settled_roll || now.wall - last.ended.value_or(last.created) > kLongAgo ||
        !last.handover.reordered.empty() || !missing_facts(now.view).empty() ||
        std::exchange(watch.looked, now.view.kafka.taken) == now.view.kafka.taken) {
        return {};
    }
    std::vector<std::size_t> away;
    bool are_all_back = true;
    for (const auto& node : last.nodes) {
        const auto* const seen = find_node(now.view, node.name);
        if (node.tries == 0 || seen == nullptr) {
            continue;
        }
        if (is_fresh(now.view, seen->heard) && seen->ready && can_lead(now.view, *seen)) {
            std::ranges::copy(led_by_others(now.view.kafka, seen->id), std::back_inserter(away));
        } else {
            are_all_back = false;
        }
    }
    Step step;
    const auto result = return_leaders(away, watch.leaders, kClientsMayWait, now, step);
    LeaderStep out{.orders = std::move(step.orders), .events = {}};
    if (result != LeadersReturn::under_way && are_all_back) {
        if (watch.leaders.elections > 0) {
            out.events.push_back(
                last.id + (away.empty() ? ": preferred leaders are restored"
                                        : fmt::format(": {} did not return to the preferred leader",
                                                      counted(away.size(), "partition"))));
        }
        watch.settled_roll = last.id;
        watch.leaders = {};
    }
    return out;
}

LeaderStep look_after_leaders(LeaderWatch& watch, const Situation& now) {
    LeaderStep out;
    const auto& kafka = now.view.kafka;
    if (!missing_facts(now.view).empty() || kafka.taken == watch.looked ||
        is_any_stopping(now.view)) {
        return out;
    }
    watch.looked = kafka.taken;
    const auto due = brokers_due(watch, now);
    std::vector<std::size_t> away;
    std::vector<std::string> names;
    for (const auto* const node : due) {
        const auto missed = led_by_others(kafka, node->id);
        away.insert(away.end(), missed.begin(), missed.end());
        if (!missed.empty()) {
            names.push_back(node->name);
        } else if (leads_what_it_should(kafka.partitions, node->id)) {
            watch.brokers[node->name].is_settled = true;
        }  // else its own minimum asks for replicas that are still missing
    }
    if (!names.empty() && watch.returning.empty()) {
        watch.returning = fmt::format("{}", fmt::join(names, ", "));
        out.events.push_back(
            fmt::format("electing the preferred leaders of {} on {}, which started "
                        "outside an operation",
                        counted(away.size(), "partition"), watch.returning));
    }
    Step step;
    const auto result = return_leaders(away, watch.leaders, kClientsMayWait, now, step);
    out.orders = std::move(step.orders);
    if (result == LeadersReturn::under_way) {
        return out;
    }
    if (!watch.returning.empty()) {
        out.events.push_back(
            result == LeadersReturn::done
                ? fmt::format("preferred leaders are restored on {}", watch.returning)
                : fmt::format("{} did not return to the preferred leader on {}",
                              counted(away.size(), "partition"), fmt::join(names, ", ")));
    }
    for (const auto& name : names) {
        watch.brokers[name].is_settled = true;  // given up
    }
    watch.returning.clear();
    watch.leaders = {};
    return out;
}

}  // namespace ballast::coordinator
