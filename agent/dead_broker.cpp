// What an agent does for clients once its broker is dead.
#include <boost/asio/co_spawn.hpp>

#include "agent/agent.hpp"
#include "agent/facts/deregistration.hpp"
#include "agent/stop/broker_fencing.hpp"
#include "common/base/files.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {

// A broker that ended in order has done it by itself: nothing is found then.
boost::asio::awaitable<void> Agent::deregister_broker() {
    if (running_identity().has_left_zookeeper()) {
        co_await fence_dead_broker();
        co_return;
    }
    const auto ended = clock_.steady();
    const auto properties = co_await run_blocking(
        disk_,
        [file = in_.folders.config() / file_name::kServerProperties] { return read_file(file); });
    const auto removed = properties
                             ? co_await deregister(dead_broker(in_.identity, *properties, ended))
                             : std::unexpected(properties.error());
    if (!removed) {
        log("the dead broker stays registered in ZooKeeper until its session expires: " +
            removed.error().message);
    } else if (*removed) {
        tell_action("STALE_REGISTRATION",
                    "removed the dead broker's registration from ZooKeeper, so that other brokers "
                    "take over its partitions");
    }
}

// The next start is prepared on the same thread, so the epoch is read before a new JVM registers.
boost::asio::awaitable<void> Agent::fence_dead_broker() {
    const auto broker = running_identity();
    const auto dead = co_await run_blocking(
        disk_, [folders = in_.folders, broker] { return read_dead_registration(folders, broker); });
    if (dead && !*dead) {
        co_return;
    }
    if (dead) {
        boost::asio::co_spawn(loop_, start_election(broker, **dead),
                              [this](const std::exception_ptr& failure, bool is_started) {
                                  if (!failure && is_started) {
                                      log("the active controller died, so the other voters were "
                                          "asked for an election");
                                  }
                              });
    }
    const auto fenced =
        dead ? co_await fence_broker(broker, **dead, clock_) : std::unexpected(dead.error());
    if (!fenced) {
        log("the dead broker keeps its partitions until its session expires: " +
            fenced.error().message);
    } else if (*fenced) {
        tell_action("STALE_REGISTRATION",
                    "fenced the dead broker, so that other brokers take over its partitions");
    }
}

}  // namespace ballast::agent
