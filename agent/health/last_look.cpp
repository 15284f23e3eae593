#include "agent/health/last_look.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/plural.hpp"
#include "common/kafka/canary_topic_name.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::milliseconds kLookLimit{1000};

// It reads the broker's counts again, directly before the canary's gauges.
boost::asio::awaitable<Result<BrokerFigures>> read_without_canary(jmx::JmxClient& client) {
    CO_TRY(auto names, co_await client.query_names(
                           fmt::format("kafka.cluster:type=Partition,name=*MinIsr,topic={},*",
                                       kafka::kCanaryTopic),
                           kLookLimit));
    auto requests = broker_requests();
    const auto first = requests.size();
    for (const auto& name : names) {
        requests.push_back({.name = name, .attributes = {"Value"}});
    }
    CO_TRY(const auto readings, co_await client.read(std::move(requests), kLookLimit));
    co_return without_partitions(broker_figures(readings), names,
                                 std::span(readings).subspan(first));
}

}  // namespace

Result<void> may_leave(const BrokerFigures& broker) {
    const auto at = broker.at_min_isr.value_or(0);
    const auto under = broker.under_min_isr.value_or(0);
    if (at + under == 0) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("the broker reports that it leads {} at or under min ISR "
                            "({} of them under min ISR); that count can include {}",
                            counted(at + under, "partition"), under, kafka::kCanaryTopic),
                "NO_REPLICA_TO_SPARE");
}

Result<void> may_leave(const EnsembleFacts& ensemble) {
    if (ensemble.others_are_majority()) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("without this server, only {} of {} servers report that they are "
                            "serving, which is not a majority",
                            std::ranges::count_if(ensemble.others, &PeerFacts::serving),
                            ensemble.others.size() + 1),
                "NO_MAJORITY_WITHOUT_IT");
}

boost::asio::awaitable<Result<void>> last_look(boost::asio::any_io_executor executor,
                                               jmx::JmxTarget jvm) {
    constexpr std::chrono::milliseconds kGoodbye{100};
    jmx::JmxClient client(std::move(executor), std::move(jvm));
    const auto readings = co_await client.read(broker_requests(), kLookLimit);
    auto verdict = readings ? may_leave(broker_figures(*readings)) : Result<void>{};
    if (!verdict) {
        if (const auto others = co_await read_without_canary(client);
            others && others->at_min_isr && others->under_min_isr) {
            verdict = may_leave(*others);
        }
    }
    co_await client.close(kGoodbye);
    co_return verdict;
}

}  // namespace ballast::agent
