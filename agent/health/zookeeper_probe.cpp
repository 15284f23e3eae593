#include "agent/health/zookeeper_probe.hpp"

#include <fmt/format.h>

#include "agent/relay/zookeeper_login.hpp"
#include "common/net/address.hpp"
#include "common/zookeeper/four_letter_word.hpp"

namespace ballast::agent {

namespace net = boost::asio;

Readiness judge_zookeeper(const zookeeper::ServerStatus& status, const ProbeTarget& target) {
    using zookeeper::Mode;
    if (!status.serving) {
        return {.serving = false,
                .registered = false,
                .code = "NO_QUORUM",
                .reason = fmt::format("ZooKeeper server {} is running but is not part of a quorum",
                                      target.id)};
    }
    const bool member = status.mode == Mode::leader || status.mode == Mode::follower ||
                        status.mode == Mode::observer ||
                        (status.mode == Mode::standalone && target.ensemble_size == 1);
    if (!member) {
        return {
            .serving = false,
            .registered = false,
            .code = "WRONG_MODE",
            .reason = fmt::format(
                "ZooKeeper server {} is running in {} mode, not as a member of the ensemble of {}",
                target.id, zookeeper::to_string(status.mode), target.ensemble_size)};
    }
    return {
        .serving = true,
        .registered = true,
        .reason = fmt::format("serving clients on {} as {}", with_port(target.address, target.port),
                              zookeeper::to_string(status.mode))};
}

net::awaitable<Readiness> probe_zookeeper(ProbeTarget target, std::chrono::milliseconds limit) {
    const auto status = co_await zookeeper::srvr(own_server(target.node), target.port, limit);
    co_return status ? judge_zookeeper(*status, target) : judge_failure(status.error(), target);
}

}  // namespace ballast::agent
