#include "agent/health/last_look.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/plural.hpp"

namespace ballast::agent {

Result<void> may_leave(const BrokerFigures& broker) {
    const auto at = broker.at_min_isr.value_or(0);
    const auto under = broker.under_min_isr.value_or(0);
    if (at + under == 0) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("the broker reports that it leads {} at or under min ISR "
                            "({} of them under min ISR)",
                            counted(at + under, "partition"), under),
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
    constexpr std::chrono::milliseconds kLimit{1000};
    constexpr std::chrono::milliseconds kGoodbye{100};
    jmx::JmxClient client(std::move(executor), std::move(jvm));
    const auto readings = co_await client.read(broker_requests(), kLimit);
    co_await client.close(kGoodbye);
    co_return readings ? may_leave(broker_figures(*readings)) : Result<void>{};
}

}  // namespace ballast::agent
