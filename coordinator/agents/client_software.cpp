#include "coordinator/agents/client_software.hpp"

#include <cmath>

#include "common/base/text.hpp"
#include "coordinator/agents/jmx_beans.hpp"

namespace ballast::coordinator {
namespace {

// A meter's count never falls, but its one-minute rate falls by a factor of e in each idle minute.
// The result is 0 once that rate is negligible.
std::chrono::minutes stays_recent_for(const VisitedBean& meter) {
    constexpr double kNegligible = 1e-6;
    constexpr double kFirstTick = 5;  // For this many seconds, a new meter has no such rate.
    const auto count = meter.number("Count");
    auto rate = meter.number("OneMinuteRate");
    if (rate == 0 && count < 2 * kFirstTick * meter.number("MeanRate")) {
        rate = count / kFirstTick;
    }
    return std::chrono::minutes{
        rate > kNegligible ? std::lround(std::ceil(std::log(rate / kNegligible))) : 0};
}

}  // namespace

boost::asio::awaitable<Result<std::vector<ConnectedClient>>> read_connected_clients(
    agent_api::Agent& agent, std::chrono::milliseconds limit) {
    std::vector<ConnectedClient> clients;
    const auto add = [&](const VisitedBean& bean) {
        if (const auto count = static_cast<int>(bean.number("connections")); count > 0) {
            clients.push_back({.listener = std::string(bean.property("listener")),
                               .software = std::string(bean.property("clientSoftwareName")),
                               .version = std::string(bean.property("clientSoftwareVersion")),
                               .connections = count});
        }
    };
    CO_TRY_VOID(co_await visit_beans(
        agent, "kafka.server:type=socket-server-metrics,clientSoftwareName=*,*", {"connections"},
        limit, add));
    co_return clients;
}

boost::asio::awaitable<Result<std::set<std::string>>> read_listeners_with_logins(
    agent_api::Agent& agent, std::chrono::milliseconds limit) {
    constexpr const char* kLogins = "successful-authentication-total";
    std::set<std::string> listeners;
    const auto add = [&](const VisitedBean& bean) {
        if (bean.number(kLogins) > 0) {
            listeners.emplace(bean.property("listener"));
        }
    };
    CO_TRY_VOID(co_await visit_beans(
        agent, "kafka.server:type=socket-server-metrics,listener=*,networkProcessor=*", {kLogins},
        limit, add));
    co_return listeners;
}

boost::asio::awaitable<Result<std::vector<DeprecatedRequest>>> read_deprecated_requests(
    agent_api::Agent& agent, std::chrono::milliseconds limit) {
    std::vector<DeprecatedRequest> requests;
    const auto add = [&](const VisitedBean& bean) {
        // A fetch is counted a second time, under the role of its sender.
        const auto request = bean.property("request");
        const bool is_repeated = request == "FetchConsumer" || request == "FetchFollower";
        if (const auto recent_for = stays_recent_for(bean);
            recent_for.count() > 0 && !is_repeated) {
            requests.push_back({.software = std::string(bean.property("clientSoftwareName")),
                                .version = std::string(bean.property("clientSoftwareVersion")),
                                .request = std::string(request),
                                .request_version = static_cast<int>(
                                    parse_integer(bean.property("version")).value_or(0)),
                                .recent_for = recent_for});
        }
    };
    CO_TRY_VOID(co_await visit_beans(
        agent, "kafka.network:type=RequestMetrics,name=DeprecatedRequestsPerSec,*",
        {"Count", "OneMinuteRate", "MeanRate"}, limit, add));
    co_return requests;
}

}  // namespace ballast::coordinator
