#include "agent/health/controller_probe.hpp"

#include <fmt/format.h>

#include "agent/relay/peer_login.hpp"
#include "common/address.hpp"
#include "common/deadline.hpp"
#include "common/kafka/connection.hpp"

namespace ballast::agent {

namespace net = boost::asio;
using std::chrono::milliseconds;

namespace {

net::awaitable<Result<kafka::ClusterDescription>> ask_controller(ProbeTarget target,
                                                                 milliseconds limit) {
    auto login = PeerLogin::for_controllers(target.node);
    if (!login) {
        co_return fail(ErrorKind::unreachable,
                       "the controller was not started yet: " + login.error().message);
    }
    CO_TRY(auto connection, co_await log_in_as_peer(*std::move(login), target.address,
                                                    own_address(target.address), limit));
    CO_TRY(const auto body, co_await connection.exchange().exchange(
                                kafka::ApiKey::describe_cluster, 1,
                                kafka::encode_describe_controllers(), {.time = limit}));
    CO_TRY(auto described, kafka::decode_describe_controllers(body));
    CO_TRY_VOID(kafka::check_error(described.error, described.message));
    co_return described;
}

}  // namespace

Readiness judge_controller(const kafka::ClusterDescription& controllers,
                           const ProbeTarget& target) {
    if (controllers.controller_id < 0) {
        return {.serving = false,
                .registered = false,
                .code = "NO_QUORUM",
                .reason = fmt::format("controller {} runs, and knows no leader", target.id)};
    }
    return {.serving = true,
            .registered = true,
            .code = {},
            .reason = controllers.controller_id == target.id
                          ? fmt::format("leads the controllers as {}", target.id)
                          : fmt::format("follows controller {}", controllers.controller_id)};
}

net::awaitable<Readiness> probe_controller(ProbeTarget target, milliseconds limit) {
    const auto told = co_await with_deadline(ask_controller(target, limit), limit);
    co_return told ? judge_controller(*told, target) : judge_failure(told.error(), target);
}

}  // namespace ballast::agent
