#include "coordinator/operations/kinds.hpp"
#include "coordinator/operations/journal/maintenance_marks.hpp"
#include "coordinator/plan/health/failing_nodes.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <set>
#include <utility>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "coordinator/operations/drains/drained_brokers.hpp"
#include "coordinator/operations/moves/moving_replicas.hpp"
#include "coordinator/operations/quorum/votes.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/node_rule.hpp"

namespace ballast::coordinator {
namespace {

// Waiting would never remove these blockers, and only a consent to the downtime does.
std::vector<Blocker> lasting_blockers(const ClusterView& view, const RollOptions& options) {
    const auto others = plan_roll(view, with_consent(options)).refused;
    auto blockers = plan_roll(view, options).refused;
    std::erase_if(blockers, [&](const Blocker& blocker) {
        return blocker.unknown || std::ranges::count(others, blocker.code, &Blocker::code) > 0;
    });
    return blockers;
}

// Each node alone, in the order in which they are named. Whether the cluster can spare it now is
// asked when its turn comes.
template <bool ends_jvm, int seconds>
RollPlan one_by_one(const ClusterView& view, const RollOptions& options) {
    RollPlan plan;
    std::set<std::string_view> named;
    for (const auto& name : options.nodes) {
        if (!named.insert(name).second) {
            continue;
        }
        const auto* const node = find_node(view, name);
        if (node == nullptr) {
            plan.refused.push_back({.code = "NO_SUCH_NODE",
                                    .message = fmt::format("there is no node {}", name),
                                    .node = name});
        } else if (!ends_jvm && is_fresh(view, node->heard)) {
            plan.batches.push_back({.nodes = {name}, .why = {}});
        } else if (auto blockers = node_blockers(view, *node); !blockers.empty()) {
            std::ranges::move(blockers, std::back_inserter(plan.refused));
        } else {
            plan.batches.push_back({.nodes = {name}, .why = {}});
        }
    }
    if (ends_jvm) {
        std::ranges::move(lasting_blockers(view, options), std::back_inserter(plan.refused));
    }
    plan.expected = std::chrono::seconds{seconds} * plan.batches.size();
    return plan;
}

// A lack of brokers, a lost disk or an expired certificate may be what holds the other one up.
bool adds_brokers_to_rebalance(const Goal& goal, const Operation& other) {
    return goal.role == Role::kafka && goal.leaving.empty() &&
           other.work.kind == OperationKind::rebalance && other.parent.empty();
}

bool replaces_another_node(const Goal& goal, const Operation& other) {
    return other.work.kind != OperationKind::replace_node || other.staged->goal.nodes != goal.nodes;
}

// This only starts the nodes that a cancelled maintenance has left stopped.
bool only_ends_maintenance(const Goal& goal, const Operation& other) {
    using enum OperationKind;
    constexpr std::array kKeepMembers{roll, apply, rebalance, disks, maintenance};
    return goal.step == kMaintenanceEnds && std::ranges::count(kKeepMembers, other.work.kind) > 0;
}

bool is_only_rotation(const Goal& /*goal*/, const Operation& other) {
    return other.work.kind != OperationKind::rotate_certificates &&
           other.work.kind != OperationKind::rotate_ca;
}

constexpr std::array kKinds{
#define BALLAST_KIND(kind, ...) Kind{__VA_ARGS__},
#define BALLAST_STAGED_KIND(kind, stages, cancel, request, actions, ...) \
    Kind{__VA_ARGS__, .has_stages = true},
#include "coordinator/operations/kinds.def"
};

}  // namespace

const Kind& row_of(OperationKind kind) {
    return kKinds.at(static_cast<std::size_t>(kind));
}

bool has_stages(OperationKind kind) {
    return row_of(kind).has_stages;
}

std::string kind_names(bool only_staged) {
    std::string names;
    for (const auto& kind : kKinds) {
        if (kind.instead.empty() && (kind.has_stages || !only_staged)) {
            names += fmt::format("{}{}", names.empty() ? "" : ", ", kind.name);
        }
    }
    return names.replace(names.rfind(','), 1, " or");
}

std::string subject_of(const Json::Value& request) {
    auto subject = JsonView(request).string("kind").value_or("");
    if (const auto kind = parse_operation_kind(subject)) {
        for (const auto member : split(row_of(*kind).subject, ' ')) {
            if (const auto& value = request[std::string(member)]; !value.isNull()) {
                subject += fmt::format(" {}={}", member, to_json(value));
            }
        }
    }
    return subject;
}

void give_up(Operation& operation, WallTime at, std::string code, const std::string& why) {
    apply(operation, row_of(operation.work.kind).turns.first_failure, at, why);
    operation.code = std::move(code);
}

std::string_view to_string(OperationKind kind) {
    return row_of(kind).name;
}

std::optional<OperationKind> parse_operation_kind(std::string_view text) {
    const auto* const at = std::ranges::find(kKinds, text, &Kind::name);
    return at == kKinds.end() ? std::nullopt
                              : std::optional(static_cast<OperationKind>(at - kKinds.begin()));
}

}  // namespace ballast::coordinator
