#include "agent/health/controller_probe.hpp"

#include <fmt/format.h>

#include "agent/relay/peer_login.hpp"
#include "common/kafka/connection.hpp"
#include "common/kafka/describe_quorum.hpp"
#include "common/net/address.hpp"
#include "common/net/deadline.hpp"

namespace ballast::agent {

namespace net = boost::asio;
using std::chrono::milliseconds;

namespace {

net::awaitable<Result<Readiness>> ask_controller(ProbeTarget target, milliseconds limit) {
    auto login = PeerLogin::for_controllers(target.node);
    if (!login) {
        co_return fail(ErrorKind::unreachable,
                       "the controller has not been started yet: " + login.error().message);
    }
    CO_TRY(auto connection, co_await log_in_as_peer(*std::move(login), target.address,
                                                    own_address(target.address), limit));
    CO_TRY(const auto body, co_await connection.exchange().exchange(
                                kafka::ApiKey::describe_cluster, 1,
                                kafka::encode_describe_controllers(), {.time = limit}));
    CO_TRY(auto described, kafka::decode_describe_controllers(body));
    CO_TRY_VOID(kafka::check_error(described.error, described.message));
    if (described.controller_id >= 0) {
        co_return judge_controller(described, false, target);
    }
    // DescribeCluster names only a leader that has registered. Only the leader answers this.
    const auto answer = co_await connection.exchange().exchange(
        kafka::ApiKey::describe_quorum, 2, kafka::encode_describe_quorum(), {.time = limit});
    const auto quorum = kafka::decode_describe_quorum(answer.value_or(""));
    const bool leads = quorum && quorum->error == 0 && quorum->leader == target.id;
    co_return judge_controller(described, leads, target);
}

}  // namespace

Readiness judge_controller(const kafka::ClusterDescription& controllers, bool leads_quorum,
                           const ProbeTarget& target) {
    // Some Kafka versions never repeat a registration that timed out (KAFKA-20247).
    if (controllers.controller_id < 0 && leads_quorum) {
        return {
            .serving = false,
            .registered = false,
            .code = "CONTROLLER_NOT_REGISTERED",
            .reason = fmt::format("controller {0} leads the quorum but has not registered; if "
                                  "this lasts a minute, run `ballast node restart controller-{0}`",
                                  target.id)};
    }
    if (controllers.controller_id < 0) {
        return {.serving = false,
                .registered = false,
                .code = "NO_QUORUM",
                .reason = fmt::format("controller {} is running but knows of no quorum leader",
                                      target.id)};
    }
    return {.serving = true,
            .registered = true,
            .reason = controllers.controller_id == target.id
                          ? fmt::format("controller {} is the quorum leader", target.id)
                          : fmt::format("following controller {}", controllers.controller_id)};
}

net::awaitable<Readiness> probe_controller(ProbeTarget target, milliseconds limit) {
    const auto told = co_await with_deadline(ask_controller(target, limit), limit);
    co_return told ? *told : judge_failure(told.error(), target);
}

}  // namespace ballast::agent
