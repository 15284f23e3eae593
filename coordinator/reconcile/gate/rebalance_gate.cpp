#include "coordinator/reconcile/gate/rebalance_gate.hpp"

#include <fmt/format.h>
#include <algorithm>
#include "common/base/advice.hpp"
#include "common/base/collect.hpp"
#include "common/net/pause.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "coordinator/admin/declared/overrides.hpp"
#include "coordinator/admin/topics/remaining_metadata.hpp"
#include "coordinator/operations/drains/drained_brokers.hpp"
#include "coordinator/operations/moves/move_rounds.hpp"
#include "coordinator/reconcile/log_dir_stages.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

constexpr std::chrono::seconds kAllFacts{15};
constexpr std::chrono::milliseconds kLookAgain{250};

}  // namespace

// Right after a start some facts are missing, and come within seconds.
net::awaitable<RebalancePlan> plan_rebalance_now(GateParts& parts, RebalanceOptions options) {
    const auto ends = parts.clock.steady() + kAllFacts;
    for (;;) {
        co_await parts.catch_up();
        const auto disks = co_await parts.disk_use();
        const auto& book = parts.operations.book();
        auto plan = std::ranges::any_of(book.all(), is_open_drain)
                        ? plan_rebalance(with_original_orders(*parts.view(), book), disks, options)
                        : plan_rebalance(*parts.view(), disks, options);
        if (std::ranges::none_of(plan.refused, &Blocker::unknown) || parts.clock.steady() >= ends) {
            co_return plan;
        }
        co_await async_pause(kLookAgain);
    }
}

net::awaitable<Gated<OperationRequest>> settle_rebalance(GateParts& parts,
                                                         OperationRequest wanted) {
    auto plan = co_await plan_rebalance_now(parts, wanted.rebalance);
    const auto refuse = [](const char* code, std::string words,
                           std::vector<Blocker> blockers = {}) {
        return refused({ErrorKind::refused, std::move(words), code}, std::move(blockers));
    };
    if (!plan.refused.empty()) {
        const bool is_known = std::ranges::none_of(plan.refused, &Blocker::unknown);
        co_return refuse(is_known ? "NOT_SAFE" : "NOT_KNOWN",
                         "replicas cannot be reassigned in the current cluster state",
                         std::move(plan.refused));
    }
    if (wanted.parent.empty()) {
        wanted.warning = co_await warn_about_log_dir(parts, wanted.rebalance.empty);
    }
    if (plan.moves.empty() && plan.disk_moves.empty()) {
        if (!wanted.warning.empty()) {
            co_return refuse(kMetadataLogRemains,
                             "no partition has to move, but " + wanted.warning);
        }
        co_return refuse("NOTHING_TO_DO",
                         fmt::format("the {} are already balanced, so no replica has to move",
                                     wanted.rebalance.disks ? "log directories" : "brokers"));
    }
    if (guard::unconfirmed(fewer_replicas_effects(plan), wanted.consent).empty()) {
        wanted.rebalance.accepts_fewer_replicas |= !plan.warnings.empty() || wanted.consent.loss;
    } else if (!wanted.rebalance.accepts_fewer_replicas) {
        co_return refused(
            lifted_by({ErrorKind::refused, "this lowers a replication factor", "FEWER_REPLICAS"},
                      "accept_fewer_replicas"),
            std::move(plan.warnings));
    }
    // A stage that empties brokers or directories starts its rounds itself, between its checks.
    const auto& options = wanted.rebalance;
    if (plan.later > 0 && (wanted.parent.empty() || (options.leave.empty() && !options.disks))) {
        wanted.moves.later = plan.later;
        wanted.moves.request = std::make_shared<const RebalanceOptions>(options);
    }
    if (options.disks) {
        wanted.work.kind = OperationKind::disks;
    }
    take_moves(plan, options.disks, wanted.moves);
    wanted.work.options.nodes = std::move(plan.nodes);
    co_return wanted;
}

net::awaitable<void> record_replication_factors(GateParts& parts, const Operation& begun) {
    if (!begun.moves.all || !parts.administer) {
        co_return;
    }
    std::map<std::string, int> factors;
    for (const auto& move : *begun.moves.all) {
        if (move.to.size() != move.from.size()) {
            factors[move.topic] = static_cast<int>(move.to.size());
        }
    }
    if (!factors.empty()) {
        (void)co_await parts.administer([&](const AdminCluster& cluster) {
            return record_reassignments(
                Overrides(open_used_declarations(cluster, StoreUse::changes)), factors, begun.id);
        });
    }
}

net::awaitable<std::string> warn_about_log_dir(GateParts& parts, std::string dir) {
    std::string warning;
    if (!dir.empty()) {
        (void)co_await parts.administer([&](const AdminCluster& cluster) {
            const auto remaining = describe_remaining_metadata(dir, cluster);
            warning = remaining ? *remaining : remaining.error().message;
            return std::string();
        });
    }
    co_return warning;
}

guard::Effects fewer_replicas_effects(const RebalancePlan& plan) {
    return to_vector(plan.warnings, [](const Blocker& warning) {
        return guard::Effect{.kind = guard::EffectKind::loses_records,
                             .key = guard::kReplicas,
                             .to = warning.message,
                             .message = warning.message,
                             .is_intended = true};
    });
}

}  // namespace ballast::coordinator
