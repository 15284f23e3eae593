#include "coordinator/platform/kubernetes/chart_replicas.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/cluster/role_keys.hpp"
#include "common/document/document.hpp"
#include "common/document/listeners.hpp"
#include "common/document/members.hpp"
#include "common/document/migration.hpp"
#include "common/document/pools.hpp"
#include "coordinator/plan/stops/settled.hpp"
#include "coordinator/platform/kubernetes/cancelled_scaling.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

std::string replicas_value(Role role) {
    return fmt::format("{}.replicas", kRoleSections[role]);
}

Notice overridden_notice(Role role, int present, int chart) {
    return {.code = "REPLICAS_OVERRIDDEN",
            .message = fmt::format("the cluster was scaled to {}={}, but the chart has {}",
                                   replicas_value(role), present, chart),
            .next_step = fmt::format(
                "set {}={} in your values; the chart's number applies only when it changes",
                replicas_value(role), present)};
}

// How the brokers differ. It is empty if they do not, or if neither side has a pool.
std::string pool_differences(const document::Kafka& present, const document::Kafka& wanted) {
    std::vector<std::string> lines;
    if (present.replicas != wanted.replicas &&
        broker_count(present.pools) + broker_count(wanted.pools) > 0) {
        lines.push_back(fmt::format("kafka.replicas: {} -> {}", present.replicas, wanted.replicas));
    }
    for (const auto& change :
         pool_changes(present.pools, with_heaps_of(present.pools, wanted.pools))) {
        lines.push_back(to_string(change));
    }
    return join(lines, "; ");
}

// The Helm upgrade that waited for the operation fails. Later values apply without the scaling.
Notice cancelled_notice(const std::string& operation, const document::Kafka& wanted,
                        bool is_awaited) {
    return {.code = is_awaited ? "DOCUMENT_NOT_APPLIED" : "SCALING_CANCELLED",
            .message = fmt::format("the brokers differ from the chart's, because {} was cancelled",
                                   operation),
            .next_step = fmt::format(
                "to continue, run `ballast scale kafka {}`, which also takes --throttle; to keep "
                "the present brokers, put their numbers into your values",
                broker_count(wanted)),
            .outlook = is_awaited ? Notice::Outlook::refused : Notice::Outlook::none};
}

// Whether the chart asked for this scaling and has since taken back some of its change. Pools
// always come from the chart, also when a person continues their move.
bool is_withdrawn(const Operation& operation, const document::Document& chart) {
    if (operation.work.kind != OperationKind::scale ||
        operation.state == OperationState::cancelling ||
        (operation.by != kByChart && !operation.staged->goal.pools)) {
        return false;
    }
    const auto& goal = operation.staged->goal;
    if (goal.role == Role::kafka && (goal.pools || !chart.kafka.pools.empty())) {
        return contradicts_chart(goal, chart);
    }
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
    if (has_zookeeper(present) || (is_combined(present) && has_zookeeper(chart)) ||
        chart.controllers.replicas == 0) {
        return {Role::kafka};
    }
    // Leaving combined mode restarts the brokers, which may be safe only with more of them.
    if ((is_combined(present) || is_splitting(present)) &&
        chart.kafka.replicas > present.kafka.replicas) {
        return {Role::kafka, Role::controller};
    }
    return {Role::controller, Role::kafka};
}

net::awaitable<std::vector<Notice>> ChartReplicas::look(
    PodKeeper& keeper, document::Document present, document::Document chart,
    document::Document wished, ChartOrigin origin, const Platform::Coordinator& coordinator) {
    std::vector<Notice> notices;
    std::optional<Role> differs;
    auto brokers = chart.kafka;
    auto overrides = keeper.mark()->overridden;
    const auto cancelled = co_await find_cancel(keeper, chart, coordinator.book());
    if (!cancelled.empty() && (present.kafka.replicas != brokers.replicas ||
                               !pool_differences(present.kafka, brokers).empty())) {
        notices.push_back(cancelled_notice(cancelled, brokers, cancelled == awaited_));
        brokers = chart.kafka = present.kafka;
    }
    for (const auto role : scalable_roles(present, chart)) {
        const int count = role == Role::kafka ? present.kafka.replicas : replicas_of(present, role);
        const int wanted = role == Role::kafka ? chart.kafka.replicas : replicas_of(chart, role);
        const int overridden = overrides[role];
        if (overridden != 0 && overridden == wanted && count != wanted) {
            brokers.replicas = role == Role::kafka ? count : brokers.replicas;
            notices.push_back(overridden_notice(role, count, wanted));
        } else if ((count != wanted || (role == Role::controller && is_splitting(present))) &&
                   !differs) {
            differs = role;
        }
        if (overridden != 0 && overridden != wanted) {
            (void)co_await keeper.change_mark(override_data(role, 0));  // the next look retries
        }
    }
    const bool pools_differ = differs.value_or(Role::kafka) == Role::kafka &&
                              !pool_differences(present.kafka, brokers).empty();
    is_pending_ = differs.has_value() || pools_differ;
    if (const auto* const active = coordinator.active()) {
        if (is_withdrawn(*active, chart)) {
            co_await coordinator.cancel(active->id);
        }
        co_return notices;
    }
    // As with a file, a setting that is not confirmed holds back the scaling. Leaving combined mode
    // has a code of its own, which is asked for first.
    const bool leaves_combined_mode =
        is_splitting(present) || (is_combined(present) && chart.controllers.replicas > 0);
    if (is_pending_ && !leaves_combined_mode) {
        if (code_checks_.allows(origin.version + document::revision(present),
                                SystemClock().steady())) {
            lacks_code_ = co_await lacks_code(present, wished, origin, coordinator);
        }
        if (lacks_code_ && document::check(wished).empty()) {
            co_return notices;
        }
    }
    if (pools_differ) {
        co_await change_pools(present.kafka, brokers, origin, coordinator);
        if (notice_) {
            notices.push_back(*notice_);
        }
        co_return notices;
    }
    if (!differs) {
        co_await fill_joined_brokers(keeper, coordinator);
        co_return notices;
    }
    const int wanted = replicas_of(chart, *differs);
    const bool splits = *differs == Role::controller &&
                        (is_combined(present) || present.controllers.replicas == wanted);
    const auto change = fmt::format("{}: {} -> {}", replicas_value(*differs),
                                    splits ? 0 : replicas_of(present, *differs), wanted);
    const auto key =
        fmt::format("{}-{}-{}", splits ? "split" : "scale", to_string(*differs), origin.version);
    const ChartConsent consent(
        origin, coordinator.book(), OperationKind::scale, change,
        splits && is_combined(present) ? Risks{Risk::irreversible} : Risks{});
    if (auto waits = wait_for(window_, change, SystemClock().wall(), &consent)) {
        notice_ = std::move(waits);
    } else if (throttle_.allows(key, SystemClock().steady())) {
        auto begun = co_await coordinator.scale(*differs, wanted, consent.granted({.key = key}));
        if (splits) {
            begun = with_downtime_code(std::move(begun), coordinator.view());
        }
        notice_ = judge_wish(begun, change, SystemClock().wall(), consent);
        if (notice_ && splits && is_splitting(present) &&
            (begun || risks_of_refusal(begun.error()).empty())) {
            notice_->next_step =
                fmt::format("run `ballast scale controllers {}` in the coordinator's pod", wanted);
        }
    }
    if (notice_) {
        notices.push_back(*notice_);
    }
    co_return notices;
}

net::awaitable<std::string> ChartReplicas::find_cancel(PodKeeper& keeper,
                                                       const document::Document& chart,
                                                       const OperationBook& book) {
    const auto* const last = last_broker_scaling(book);
    if (last != nullptr && !is_over(last->state)) {
        awaited_ = last->id;
    }
    const auto record = record_cancel(keeper.mark()->cancelled_scaling, last, chart);
    if (record != keeper.mark()->cancelled_scaling) {
        Json::Value data;
        data[kCancelledScaling] = record;
        (void)co_await keeper.change_mark(std::move(data));  // the next look retries
    }
    co_return cancel_in_force(record);
}

net::awaitable<void> ChartReplicas::change_pools(document::Kafka present, document::Kafka wanted,
                                                 ChartOrigin origin,
                                                 const Platform::Coordinator& coordinator) {
    const SystemClock clock;
    const auto change = pool_differences(present, wanted);
    const auto key = "scale-pools-" + origin.version;
    const ChartConsent consent(origin, coordinator.book(), OperationKind::scale, change);
    if (const auto why = why_pools_cannot_change(present, wanted); !why.empty()) {
        notice_ = judge_wish(fail(ErrorKind::invalid, why), change, clock.wall(), consent);
    } else if (auto waits = wait_for(window_, change, clock.wall())) {
        waits->next_step = "to apply it now, change operations.window in your values";
        notice_ = std::move(waits);
    } else if (throttle_.allows(key, clock.steady())) {
        const auto begun = co_await coordinator.scale_pools(wanted, consent.granted({.key = key}));
        notice_ = judge_wish(begun, change, clock.wall(), consent);
    }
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

std::optional<document::Document> with_new_addresses(const document::Document& present,
                                                     const document::Document& chart,
                                                     const Operation* active) {
    auto next = with_addresses_of_other_brokers(chart, present);
    return !address_changes(present.kafka, next.kafka).empty() &&
                   (active == nullptr || active->work.kind == OperationKind::apply)
               ? std::optional(std::move(next))
               : std::nullopt;
}

}  // namespace ballast::coordinator
