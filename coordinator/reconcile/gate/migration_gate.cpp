#include "coordinator/reconcile/gate/migration_gate.hpp"

#include <fmt/format.h>
#include <algorithm>
#include "common/base/advice.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/document/migration.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/inventory/inventory_changes.hpp"
#include "coordinator/inventory/inventory_json.hpp"
#include "coordinator/inventory/read_inventory.hpp"
#include "coordinator/operations/restarts/next_document.hpp"
#include "coordinator/plan/changes/migration.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"
#include "coordinator/store/kept_inventories.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

std::unexpected<Refusal> no_migration(const char* code, const char* message,
                                      std::vector<Blocker> blockers = {}) {
    return refused({ErrorKind::refused, message, code}, std::move(blockers));
}

Result<MetadataComparison> compare_with_kafka(const AdminCluster& cluster,
                                              const Result<std::string>& kept) {
    constexpr std::size_t kNamed = 20;
    TRY(const auto text, kept);
    TRY(const auto before, parse_inventory(text));
    TRY(const auto present, ask_any_broker<Inventory>(broker_agents(cluster), read_inventory,
                                                      std::chrono::seconds{20}));
    auto lost = lost_since(before, present);
    if (lost.empty()) {
        return MetadataComparison{
            .summary =
                fmt::format("the controllers have all the metadata that ZooKeeper had: {} topics "
                            "with their configurations, {} quotas, {} ACLs, {} SCRAM credentials",
                            before.topics.size(), before.quotas.size(),
                            before.acls ? before.acls->size() : 0, before.logins.size())};
    }
    const auto count = lost.size();
    lost.resize(std::min(count, kNamed));
    return MetadataComparison{
        .differences = count,
        .summary =
            fmt::format("{} {} deleted or changed since the migration started (`ballast export "
                        "--before migration` prints the earlier state):\n  {}",
                        counted(count, "item"), count == 1 ? "was" : "were", join(lost, "\n  "))};
}

}  // namespace

net::awaitable<Result<MetadataComparison>> compare_migrated_metadata(GateParts& parts) {
    const auto kept = co_await parts.inventory(std::string(kBeforeMigration));
    Result<MetadataComparison> compared;
    CO_TRY_VOID(co_await parts.administer([&](const AdminCluster& cluster) {
        compared = compare_with_kafka(cluster, kept);
        return std::string();
    }));
    co_return compared;
}

net::awaitable<Result<void>> check_may_finalize(GateParts& parts, const OperationRequest& request) {
    CO_TRY(const auto present, co_await parts.document());
    if (request.accepts_metadata_changes || !request.parent.empty() || !has_zookeeper(present) ||
        present.controllers.migration == document::kFinalized.name) {
        co_return Result<void>{};
    }
    const auto compared = co_await compare_migrated_metadata(parts);
    if (compared ? compared->differences == 0 : compared.error().kind == ErrorKind::not_found) {
        co_return Result<void>{};
    }
    co_return std::unexpected(
        lifted_by({ErrorKind::refused,
                   "finalizing cannot be undone, and " +
                       (compared ? compared->summary
                                 : "the metadata cannot be compared: " + compared.error().message),
                   "METADATA_DIFFERS"},
                  "accept_metadata_changes"));
}

net::awaitable<Gated<OperationRequest>> settle_migration(GateParts& parts,
                                                         OperationRequest request) {
    co_await parts.catch_up();
    const auto present = co_await parts.document();
    if (!present) {
        co_return refused(present.error());
    }
    const auto view = parts.view();
    auto plan = plan_migration(*present, *view, request.goal);
    if (plan.refused.empty() && !plan.phases.empty() && request.goal == MigrationGoal::kraft) {
        // What a roll could never do is told now, not waited for.
        auto brokers = request.work.options;
        brokers.role = RollRole::kafka;
        plan.refused = plan_roll(*view, brokers).refused;
    }
    if (!plan.refused.empty()) {
        const bool is_unknown = std::ranges::all_of(plan.refused, &Blocker::unknown);
        co_return no_migration(is_unknown ? "NOT_KNOWN" : "NOT_SAFE",
                               "the migration cannot proceed in the current cluster state",
                               plan.refused);
    }
    if (plan.phases.empty()) {
        co_return no_migration("NOTHING_TO_DO", why_no_phase_is_left(*present, request.goal));
    }
    if (plan.phases.front() == &document::kPrepared) {
        co_return no_migration(
            "NO_CONTROLLERS",
            "the cluster has no KRaft controllers yet; run `ballast migrate kraft` to add them");
    }
    set_phases(request.work, *present, plan, *view);
    if (request.goal == MigrationGoal::finalize) {
        if (const auto may = co_await check_may_finalize(parts, request); !may) {
            co_return refused(may.error());
        }
    }
    co_return request;
}

}  // namespace ballast::coordinator
