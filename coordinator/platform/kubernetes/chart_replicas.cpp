#include "coordinator/platform/kubernetes/chart_replicas.hpp"

#include <fmt/format.h>

#include "common/document/members.hpp"
#include "common/document/migration.hpp"
#include "coordinator/plan/settled.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

std::string replicas_value(Role role) {
    return role == Role::controller ? "controllers.replicas"
                                    : fmt::format("{}.replicas", to_string(role));
}

Notice overridden_notice(Role role, int present, int chart) {
    return {.code = "REPLICAS_OVERRIDDEN",
            .message = fmt::format("the cluster was scaled to {}={}, but the chart has {}",
                                   replicas_value(role), present, chart),
            .next_step = fmt::format(
                "set {}={} in your values; the chart's number applies only when it changes",
                replicas_value(role), present)};
}

// Whether the chart started this scale operation and has since taken back some of its change.
bool is_withdrawn(const Operation& operation, const document::Document& chart) {
    if (operation.by != kByChart || operation.work.kind != OperationKind::scale ||
        operation.state == OperationState::cancelling) {
        return false;
    }
    const auto& goal = operation.staged->goal;
    const int wanted = replicas_of(chart, goal.role);
    return goal.leaving.empty() ? wanted < goal.replicas : wanted > goal.replicas;
}

}  // namespace

std::vector<Role> scalable_roles(const document::Document& present,
                                 const document::Document& chart) {
    if (!is_migrating(present) && !is_migrating(chart) && has_zookeeper(present) &&
        has_zookeeper(chart)) {
        return {Role::zookeeper, Role::kafka};
    }
    if (is_migrating(present) || present.controllers.replicas == 0 ||
        chart.controllers.replicas == 0) {
        return {Role::kafka};
    }
    return {Role::controller, Role::kafka};
}

net::awaitable<std::vector<Notice>> ChartReplicas::look(PodKeeper& keeper,
                                                        document::Document present,
                                                        document::Document chart,
                                                        std::string version,
                                                        const Platform::Coordinator& coordinator) {
    std::vector<Notice> notices;
    std::optional<Role> differs;
    auto overrides = keeper.mark()->overridden;
    for (const auto role : scalable_roles(present, chart)) {
        const int count = replicas_of(present, role);
        const int wanted = replicas_of(chart, role);
        const int overridden = overrides[role];
        if (overridden == wanted && count != wanted) {
            notices.push_back(overridden_notice(role, count, wanted));
        } else if (count != wanted && !differs) {
            differs = role;
        }
        if (overridden != 0 && overridden != wanted) {
            (void)co_await keeper.change_mark(override_data(role, 0));  // the next look retries
        }
    }
    is_pending_ = differs.has_value();
    if (const auto* const active = coordinator.active()) {
        if (is_withdrawn(*active, chart)) {
            co_await coordinator.cancel(active->id);
        }
        co_return notices;
    }
    if (!differs) {
        co_await fill_joined_brokers(keeper, coordinator);
        co_return notices;
    }
    const int wanted = replicas_of(chart, *differs);
    const auto change = fmt::format("{}: {} -> {}", replicas_value(*differs),
                                    replicas_of(present, *differs), wanted);
    const auto key = fmt::format("scale-{}-{}", to_string(*differs), version);
    if (auto waits = wait_for(window_, change, SystemClock().wall())) {
        notice_ = std::move(waits);
    } else if (throttle_.allows(key, SystemClock().steady())) {
        const auto begun = co_await coordinator.scale(*differs, wanted, key);
        notice_ = judge_wish(begun, change, SystemClock().wall());
    }
    if (notice_) {
        notices.push_back(*notice_);
    }
    co_return notices;
}

// Finishes a scale-out of format 2, which recorded the new brokers in the mark. The key is the one
// that it gave its rebalance.
net::awaitable<void> ChartReplicas::fill_joined_brokers(PodKeeper& keeper,
                                                        const Platform::Coordinator& coordinator) {
    const auto joined = keeper.mark()->joined;
    OperationRequest request;
    request.work.kind = OperationKind::rebalance;
    request.key = fmt::format("brokers-{}-0", joined.wish);
    if (joined.names.empty() || !all_serve(coordinator.view(), joined.names) ||
        !throttle_.allows(request.key, SystemClock().steady())) {
        co_return;
    }
    const auto begun = co_await coordinator.begin(std::move(request));
    if (begun || begun.error().code == "NOTHING_TO_DO") {
        (void)co_await keeper.change_mark(to_data(NewBrokers{}));  // the next look retries
    }
}

}  // namespace ballast::coordinator
