// Answers the coordinator in place of a broker's agent: from what Kafka says, and by running the
// user's restart command.
#pragma once

#include "coordinator/platform/attached/broker_restart.hpp"
#include "coordinator/platform/attached/direct_canary.hpp"

namespace ballast::coordinator {

// What all brokers of an attached cluster share. Only the event loop uses it.
struct AttachedBrokers {
    struct Broker {
        BrokerRestart restart;
        bool is_busy = false;  // The command is being launched or ended.
        std::optional<SteadyTime> serving_since_cancel;
        std::optional<SteadyTime> command_ended;
        bool lacks_listener = false;
        std::uint64_t epoch = 0;
        std::string state;
        WallTime since;
        std::vector<agent_api::Disk> disks;
        std::int64_t offline_log_dirs = 0;
    };
    ClusterFolder folder;
    std::shared_ptr<DirectCluster> cluster;
    std::shared_ptr<Agentless> state = std::make_shared<Agentless>();
    std::map<std::int32_t, Broker> brokers = {};
    bool has_connected = false;  // Until then, a broker that is not listed need not be down.
    std::string connection_problem = "the coordinator has not connected yet";
    DirectCanary canary{cluster, folder};
    boost::asio::thread_pool disk{1};
};

// Continues the restart that an earlier coordinator has recorded. Blocks. Errors: invalid, io.
Result<void> load_restart(AttachedBrokers& all, std::int32_t id);

// Ends the broker's restart command if should_abandon() says so. Returns the event to record, or an
// empty string. It takes at most ten seconds.
boost::asio::awaitable<std::string> abandon_restart(AttachedBrokers& all, std::int32_t id,
                                                    RestartOwner owner);

// `all` outlives the agent.
std::unique_ptr<agent_api::Agent> watch_broker(AttachedBrokers& all, std::string cluster,
                                               std::int32_t id);

}  // namespace ballast::coordinator
