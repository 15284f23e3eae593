// Answers the coordinator in place of a node's agent: from what Kafka says, and by running the
// user's restart command.
#pragma once

#include "coordinator/platform/attached/direct_canary.hpp"
#include "coordinator/platform/attached/node_restart.hpp"

namespace ballast::coordinator {

// What all nodes of an attached cluster share. Only the event loop uses it.
struct AttachedNodes {
    struct Node {
        NodeRestart restart;
        SteadyTime followed_since = SystemClock().steady();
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
    std::map<std::int32_t, Node> nodes = {};
    bool has_connected = false;  // Until then, a broker that is not listed need not be down.
    std::string connection_problem = "the coordinator has not connected yet";
    // These are set before has_connected.
    std::function<const ClusterView&()> view = {};
    std::function<const OperationBook&()> book = {};
    DirectCanary canary{cluster, folder};
    boost::asio::thread_pool disk{1};
};

// Continues the restart that an earlier coordinator has recorded. Blocks. Errors: invalid, io.
Result<void> load_restart(AttachedNodes& all, std::int32_t id);

// Ends the node's restart command if should_abandon() says so. Returns the event to record, or an
// empty string. It takes at most ten seconds.
boost::asio::awaitable<std::string> abandon_restart(AttachedNodes& all, std::int32_t id,
                                                    RestartOwner owner);

// Takes the commands of an operation, and follows the restart command.
class WatchedNodeAgent : public agent_api::Agent {
  public:
    WatchedNodeAgent(AttachedNodes& all, NodeIdentity node)
        : all_(all),
          own_(all.nodes[node.id]),
          node_(std::move(node)),
          relay_(all.cluster, node_.id) {}
    boost::asio::awaitable<Result<std::string>> ask(http::ClientRequest request,
                                                    std::chrono::milliseconds limit) final;

  protected:
    AttachedNodes& all_;
    AttachedNodes::Node& own_;
    NodeIdentity node_;
    DirectAgent relay_;
    SystemClock clock_;

    virtual boost::asio::awaitable<Result<agent_api::NodeReport>> observe(
        std::chrono::milliseconds limit) = 0;
    boost::asio::awaitable<void> follow(Presence presence);
    // The node is serving in it, unless its restart is in progress.
    agent_api::NodeReport begin_report() const;

  private:
    boost::asio::awaitable<Result<void>> restart(std::string command);
    boost::asio::awaitable<Result<std::string>> report(std::chrono::milliseconds limit);
};

// `all` outlives the agent. Of the identity, only the cluster, name, role and ID count.
std::unique_ptr<agent_api::Agent> watch_broker(AttachedNodes& all, NodeIdentity node);
std::unique_ptr<agent_api::Agent> watch_controller(AttachedNodes& all, NodeIdentity node);

}  // namespace ballast::coordinator
