#include "coordinator/platform/kubernetes/broker_number.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/platform/kubernetes/chart_wish.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

constexpr std::chrono::seconds kMovesAgain{10};

std::vector<std::string> brokers_missing_in(const ClusterNodes& some, const ClusterNodes& all) {
    std::vector<std::string> names;
    for (const auto& node : all.nodes) {
        if (node.role == Role::kafka && some.named(node.name) == nullptr) {
            names.push_back(node.name);
        }
    }
    return names;
}

bool all_serve(const ClusterView& view, const std::vector<std::string>& names) {
    return std::ranges::all_of(names, [&](const std::string& name) {
        const auto* const node = find_node(view, name);
        return node != nullptr && node->state == "SERVING" && is_registered(view.kafka, node->id);
    });
}

}  // namespace

BrokerChange compare_brokers(const ClusterNodes& present, const ClusterNodes& wanted) {
    return {.join = brokers_missing_in(present, wanted),
            .leave = brokers_missing_in(wanted, present)};
}

// Broken off after any step, the next coordinator finds in the mark what is left to do.
net::awaitable<std::optional<Notice>> BrokerNumber::look(PodKeeper& keeper, ClusterFiles present,
                                                         ClusterNodes wanted, std::string version,
                                                         const Platform::Coordinator& coordinator) {
    const auto change = compare_brokers(present.nodes, wanted);
    auto joined = *keeper.joined();
    const bool fills = change.join.empty() && change.leave.empty() && !joined.names.empty();
    if ((change.join.empty() && change.leave.empty() && !fills) || coordinator.is_busy()) {
        co_return std::nullopt;
    }
    auto next = with_nodes_of(Role::kafka, present, wanted);
    if (next.document.kafka.replicas < present.nodes.voting_brokers) {
        co_return Notice{.code = "DOCUMENT_NOT_APPLIED",
                         .message = fmt::format("kafka.replicas: {} brokers are also KRaft "
                                                "controllers (combined mode) and cannot be removed",
                                                present.nodes.voting_brokers),
                         .next_step = "revert the change with `helm upgrade`"};
    }
    const auto differences = fmt::format(
        "kafka.replicas: {} -> {}", present.document.kafka.replicas, next.document.kafka.replicas);
    const SystemClock clock;
    if (auto waits = wait_for(window_, differences, clock.wall()); waits && !fills) {
        co_return waits;
    }
    if (!change.join.empty()) {
        std::ranges::copy(change.join, std::back_inserter(joined.names));
        joined.wish = version;
        co_return co_await resize(keeper, std::move(next), std::move(joined), coordinator);
    }
    if (clock.steady() - asked_at_ < kMovesAgain ||
        (fills && !all_serve(coordinator.view(), joined.names))) {
        co_return notice_;
    }
    asked_at_ = clock.steady();
    const auto key = fmt::format("brokers-{}-{}", fills ? joined.wish : version, round_);
    if (!co_await move_replicas(change.leave, key, differences, coordinator)) {
        co_return notice_;
    }
    if (fills) {
        (void)co_await keeper.forget_joined();  // asked again, where it is not forgotten
        co_return std::nullopt;
    }
    std::erase_if(joined.names, [&](const std::string& name) {
        return std::ranges::find(change.leave, name) != change.leave.end();
    });
    co_return co_await resize(keeper, std::move(next), std::move(joined), coordinator);
}

net::awaitable<std::optional<Notice>> BrokerNumber::resize(
    PodKeeper& keeper, ClusterFiles files, NewBrokers joined,
    const Platform::Coordinator& coordinator) {
    const int brokers = files.document.kafka.replicas;
    const auto document = document::to_yaml(files.document);
    const auto resized = co_await keeper.resize(std::move(files), std::move(joined));
    if (!resized) {
        co_return Notice{.code = "KUBERNETES_REFUSES", .message = resized.error().message};
    }
    coordinator.tell(fmt::format("the cluster now has {} brokers", brokers));
    co_await coordinator.offer(document);
    co_return std::nullopt;  // the next look finds the mark changed
}

net::awaitable<bool> BrokerNumber::move_replicas(std::vector<std::string> leave, std::string key,
                                                 std::string differences,
                                                 const Platform::Coordinator& coordinator) {
    const bool fills = leave.empty();
    if (!fills) {
        const auto plan = co_await coordinator.plan({.leave = leave});
        if (plan.refused.empty() && plan.held.count == 0) {
            co_return true;
        }
    }
    OperationRequest request;
    request.work.kind = OperationKind::rebalance;
    request.rebalance.leave = std::move(leave);
    request.key = std::move(key);
    const auto begun = co_await coordinator.begin(std::move(request));
    notice_.reset();
    if (!begun && begun.error().code == "NOTHING_TO_DO") {
        co_return fills;  // else it is on their disks alone, and deleted soon
    }
    if (begun && is_over(begun->state) && fills) {
        co_return true;
    }
    // New partitions may have come to them meanwhile.
    if (begun && begun->state == OperationState::done) {
        ++round_;
        co_return false;
    }
    notice_ = judge_wish(begun, differences, SystemClock().wall());
    co_return false;
}

}  // namespace ballast::coordinator
