#include "coordinator/platform/kubernetes/quorum_number.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "coordinator/plan/changes/migration.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

QuorumStep first_controllers_come(const ClusterFiles& present, const ClusterFiles& wanted,
                                  const ClusterView& view) {
    const auto plan = plan_migration(present.document, view, MigrationGoal::kraft);
    if (!plan.refused.empty() || view.kafka.cluster_id.empty()) {
        return {.waits = plan.refused.empty() ? "no broker reports the cluster ID"
                                              : plan.refused.front().message};
    }
    auto files = with_nodes_of(Role::controller, present, wanted.nodes);
    files.document.controllers.jvm = wanted.document.controllers.jvm;
    files.document.controllers.memory = wanted.document.controllers.memory;
    files.nodes.cluster_id = view.kafka.cluster_id;
    return {.files = std::move(files)};
}

QuorumStep migration_ends(const ClusterFiles& present, const ClusterFiles& wanted,
                          const ClusterView& view) {
    const bool goes_back = has_zookeeper(wanted.document);
    const auto& phase = goes_back ? document::kReverted : document::kFinalized;
    const bool is_over =
        present.document.controllers.migration == phase.name &&
        std::ranges::all_of(nodes_of(view, goes_back ? Role::kafka : Role::controller),
                            [&](const NodeView* node) { return runs_in_phase(*node, phase); });
    if (!is_over) {
        return {.waits = fmt::format("run `ballast migrate {}` first",
                                     goes_back ? "revert" : "finalize")};
    }
    auto files =
        with_nodes_of(goes_back ? Role::controller : Role::zookeeper, present, wanted.nodes);
    if (goes_back) {
        files.nodes.cluster_id.clear();
    }
    return {.files = std::move(files)};
}

}  // namespace

QuorumStep next_quorum_step(const ClusterFiles& present, const ClusterFiles& wanted,
                            const ClusterView& view) {
    const auto& is = present.document;
    const auto& wish = wanted.document;
    if (is_migrating(is)) {
        return is_migrating(wish) ? QuorumStep{} : migration_ends(present, wanted, view);
    }
    return has_zookeeper(is) && is_migrating(wish) ? first_controllers_come(present, wanted, view)
                                                   : QuorumStep{};
}

boost::asio::awaitable<std::optional<Notice>> take_quorum_step(
    QuorumStep step, PodKeeper& keeper, const Platform::Coordinator& coordinator) {
    if (coordinator.active() != nullptr) {
        co_return std::nullopt;
    }
    if (step.files && keeper.has_sets_for(step.files->nodes)) {
        const auto document = step.files->document;
        if (const auto resized = co_await keeper.change_mark(to_data(*step.files)); !resized) {
            co_return Notice{.code = "KUBERNETES_REFUSES", .message = resized.error().message};
        }
        coordinator.tell(fmt::format("the cluster now has {} controllers and {} ZooKeeper servers",
                                     document.controllers.replicas, document.zookeeper.replicas));
        co_await coordinator.offer(document::to_yaml(document));
    }
    if (step.waits.empty()) {
        co_return std::nullopt;
    }
    co_return Notice{
        .code = "DOCUMENT_NOT_APPLIED",
        .message =
            "the chart's numbers of controllers and ZooKeeper servers are not applied yet: " +
            step.waits,
        .next_step =
            "resolve this, or revert the change in your values and run `helm upgrade` with -f",
        .outlook = Notice::Outlook::retried};
}

}  // namespace ballast::coordinator
