// What an agent does for clients once its broker is dead.
#include "agent/agent.hpp"
#include "agent/facts/deregistration.hpp"
#include "common/base/files.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {

// A broker that ended in order has done it by itself: nothing is found then.
boost::asio::awaitable<void> Agent::deregister_broker() {
    if (running_identity().has_left_zookeeper()) {
        co_return;  // controllers see by themselves that its heartbeats end
    }
    const auto ended = clock_.steady();
    const auto properties = co_await run_blocking(
        disk_, [file = in_.folders.config() / "server.properties"] { return read_file(file); });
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

}  // namespace ballast::agent
