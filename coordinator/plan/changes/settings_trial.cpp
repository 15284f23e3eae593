#include "coordinator/plan/changes/settings_trial.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <bit>
#include <tuple>

#include "common/base/setting_value.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/cluster/role_keys.hpp"
#include "common/document/config_values.hpp"
#include "common/document/pools.hpp"
#include "common/document/secrets.hpp"
#include "coordinator/guard/risky_settings.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/failing_nodes.hpp"
#include "coordinator/plan/health/stray_rules.hpp"
#include "coordinator/plan/stops/may_stop.hpp"

namespace ballast::coordinator {
namespace {

// A broker allocates each of these on its heap, whatever its load is.
constexpr auto kHeapBuffers = std::to_array<const char*>(
    {"log.cleaner.dedupe.buffer.size", "log.cleaner.io.buffer.size", "offsets.load.buffer.size",
     "transaction.state.log.load.buffer.size", "share.coordinator.load.buffer.size"});

std::int64_t configured_bytes(const document::Document& document, const char* key) {
    const auto found = document.kafka.config.find(key);
    return found == document.kafka.config.end()
               ? 0
               : parse_integer(canonical_setting(found->second)).value_or(0);
}

// Whether a return to an earlier value could lose records, or let somebody in again.
bool is_protective(std::string_view name) {
    return !guard::setting_risk(name, {}, {}).empty() || name.contains("ssl.") ||
           name.contains("sasl.") || name.contains("principal.builder") || name.contains("reauth");
}

}  // namespace

const NodeView* choose_trial_broker(const ClusterView& view) {
    auto brokers = nodes_of(view, Role::kafka);
    std::erase_if(brokers, [&](const NodeView* node) {
        return !is_fresh(view, node->heard) || node->state != node_state::kServing;
    });
    std::set<std::string_view> blocked;
    const auto blockers = restart_blockers(view);
    for (const auto& blocker : blockers) {
        blocked.insert(blocker.node);
    }
    // The smallest heap is the first to overflow.
    const auto best = std::ranges::min_element(brokers, {}, [&](const NodeView* node) {
        return std::tuple(!node->ready, blocked.contains(node->name), node->on_hold,
                          !node->next_start_held.empty(), node->heap_bytes,
                          view.own.drained.contains(node->id) || !holds_replicas(view, *node),
                          node->id == view.kafka.controller, is_crashing(view, *node));
    });
    return best == brokers.end() ? nullptr : *best;
}

void plan_trial(DocumentChange& change, const std::vector<SettingVerdict>& verdicts,
                const ClusterView& view) {
    std::erase_if(change.nodes, [&](const std::string& name) {
        const auto* const node = find_node(view, name);
        return node == nullptr ||
               (!is_failing(view, *node) &&
                (node->state != node_state::kServing || node->role != Role::kafka));
    });
    auto& rollout = change.rollout;
    for (const auto& verdict : verdicts) {
        const auto& [name, value] = verdict.setting;
        if (verdict.trial_value) {
            rollout.trial_node = verdict.node;
            rollout.tried.push_back({name, verdict.trial_value});
        } else {
            change.warnings.push_back(fmt::format(
                "{} can only be {} for all brokers at once, so no broker tries it first",
                verdict.key, value ? "set" : "removed"));
        }
        rollout.is_protective = rollout.is_protective || is_protective(name);
        // Nobody has consented to a way back that can lose records or block writes.
        if (guard::setting_risk(name, {}, {}).empty() &&
            (verdict.previous || !document::is_secret(name))) {
            rollout.previous.push_back({name, verdict.previous});
        }
    }
    if (rollout.trial_node.empty()) {
        return;
    }
    if (const auto may = may_stop(view, {&rollout.trial_node, 1}, {}); may.answer != Answer::yes) {
        change.warnings.push_back(
            fmt::format("no broker can be spared, so clients are affected if the new settings "
                        "crash {}, which tries them first: {}",
                        rollout.trial_node, may.blockers.front().message));
    }
}

std::optional<Blocker> buffer_blocker(const document::Document& from, const document::Document& to,
                                      const ClusterView& view) {
    for (const auto* const broker : nodes_of(view, Role::kafka)) {
        const auto before = with_pool_heap(from.kafka, broker->id).jvm;
        const auto after = with_pool_heap(to.kafka, broker->id).jvm;
        const auto heap = after.heap.value_or(after.heap == before.heap ? broker->heap_bytes : 0);
        for (const auto* const key : kHeapBuffers) {
            const auto bytes = configured_bytes(to, key);
            if (heap > 0 && bytes >= heap &&
                (after.heap != before.heap || bytes != configured_bytes(from, key))) {
                return Blocker{
                    .code = "SETTING_REFUSED",
                    .message = fmt::format(
                        "kafka.config.{}: a buffer of {} cannot fit into the {} heap of {}; a "
                        "quarter of the heap is {} bytes. Use a smaller buffer, or raise {}",
                        key, format_size(bytes), format_size(heap), broker->name, heap / 4,
                        heap_key(Role::kafka, heap_pool_of(to.kafka, broker->id)))};
            }
        }
    }
    return std::nullopt;
}

NamedPartitions blocked_by_default_min_isr(const document::Document& from,
                                           const document::Document& to, const ClusterView& view) {
    NamedPartitions blocked;
    const int wanted = replication_of(to.kafka).min_insync;
    int present = replication_of(from.kafka).min_insync;
    if (wanted == present) {
        return blocked;
    }
    for (const auto& broker : view.kafka.brokers) {  // It may have been lowered by hand.
        present = std::min<int>(present, broker.min_isr.value_or(present));
    }
    const auto& table = view.kafka.partitions;
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        const int in_sync = std::popcount(partition.isr);
        if (table.topics()[partition.topic].min_isr.value_or(kOfTheLeader) == kOfTheLeader &&
            partition.leader >= 0 && in_sync >= present && in_sync < wanted &&
            in_sync < std::ssize(partition.replicas)) {
            blocked.add(table.name(place));
        }
    }
    return blocked;
}

}  // namespace ballast::coordinator
