// A cluster that is reached through Kafka's own listeners, because its brokers have no agents.
#pragma once

#include <map>
#include <mutex>
#include <set>
#include "common/agent_api/agent.hpp"
#include "common/kafka_client/connector.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

struct DirectBroker {
    kafka::Broker address;  // The host is empty if the broker was never seen running.
    bool is_registered = false;
};

// The host is empty if the address is not known.
using ControllerAddresses = std::map<std::int32_t, http::Endpoint>;
// Reads a list like that of controller.quorum.voters. Errors: invalid.
Result<ControllerAddresses> parse_controllers(std::string_view list);

std::string controller_name(std::int32_t id);
std::string broker_name(std::int32_t id);
// The reason and the next step for a broker that is not registered.
inline constexpr const char* kNotListed = "Kafka does not list it";
inline constexpr const char* kStartBroker =
    "start the broker; if it is running, check that it has the listener that Ballast connects to";
inline constexpr const char* kLacksListener =
    "it is in sync, but lacks the listener that Ballast connects to";

// Any thread may use it.
class DirectCluster {
  public:
    struct Options {
        std::string bootstrap;  // If it is empty, the properties have it.
        std::filesystem::path properties;
        std::filesystem::path directory;  // for relative paths
        bool allows_changes = false;
        std::string cluster_id = {};   // If it is set, another cluster is refused.
        std::string controllers = {};  // These addresses override those that Kafka reports.
    };
    // Blocks on files, but does not connect. Errors: invalid.
    static Result<std::shared_ptr<DirectCluster>> open(const Options& options);

    // Learns the brokers from the first server that answers. Errors: unreachable, with a code as
    // Connector::connect() has it.
    boost::asio::awaitable<Result<kafka::ApiVersions>> bootstrap(std::chrono::milliseconds limit);
    // Errors: unreachable, with the code WRONG_CLUSTER.
    Result<void> learn(const kafka::Metadata& metadata);
    // Adds a broker that Kafka does not list now, unless it is known.
    void remember(const kafka::Broker& broker);
    // Replaces the dedicated controllers with those of the voters that are not brokers.
    void learn_voters(const std::vector<QuorumView::Voter>& voters);

    std::map<std::int32_t, DirectBroker> brokers() const;
    DirectBroker broker(std::int32_t id) const;
    ControllerAddresses controllers() const;
    http::Endpoint address_of(const QuorumView::Voter& voter) const;
    std::string name_of(std::int32_t id) const;
    std::string cluster_id() const;
    bool allows_changes() const { return allows_changes_; }
    const kafka::Connector& connector() const { return *connector_; }
    const std::vector<http::Endpoint>& servers() const { return servers_; }

    boost::asio::awaitable<Result<kafka::Connection>> connect(std::int32_t id,
                                                              std::chrono::milliseconds limit);

  private:
    std::shared_ptr<kafka::Connector> connector_;
    std::vector<http::Endpoint> servers_;
    bool allows_changes_ = false;
    mutable std::mutex mutex_;
    std::string cluster_id_;
    std::map<std::int32_t, DirectBroker> brokers_;
    ControllerAddresses given_;
    ControllerAddresses controllers_;

    boost::asio::awaitable<Result<kafka::Connection>> greet(http::Endpoint server,
                                                            std::chrono::milliseconds limit);
};

// Stands in for a broker's agent as far as relaying Kafka requests goes. Every request passes the
// agents' own list of reads and changes. It is used on one thread.
class DirectAgent : public agent_api::Agent {
  public:
    DirectAgent(std::shared_ptr<DirectCluster> cluster, std::int32_t id)
        : cluster_(std::move(cluster)), id_(id) {}
    boost::asio::awaitable<Result<std::string>> ask(http::ClientRequest request,
                                                    std::chrono::milliseconds limit) override;

  private:
    std::shared_ptr<DirectCluster> cluster_;
    std::int32_t id_;
    std::vector<kafka::Connection> idle_;
};

}  // namespace ballast::coordinator
