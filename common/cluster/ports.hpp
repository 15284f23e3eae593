// The ports of nodes and of the coordinator. Nodes of one machine have addresses of their own.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace ballast {

struct ListenPort {
    std::uint16_t port = 0;
    std::string_view purpose;
    bool loopback = false;  // on loopback_of() the node's address
};

namespace ports {

inline constexpr std::uint16_t kBroker = 9092;
inline constexpr std::uint16_t kReplication = 9091;
inline constexpr std::uint16_t kReplicationMoved = 9089;  // once a running cluster has moved there
inline constexpr std::uint16_t kBrokerAgent = 9090;       // the agent's own way to its broker
inline constexpr std::uint16_t kController = 9088;        // where controllers meet
inline constexpr std::uint16_t kControllerMoved = 9087;   // likewise, after a switch of TLS
inline constexpr std::uint16_t kZooKeeper = 2181;
inline constexpr std::uint16_t kZooKeeperTls = 2281;
inline constexpr std::uint16_t kQuorum = 2888;
inline constexpr std::uint16_t kElection = 3888;
inline constexpr std::uint16_t kAgent = 7443;
inline constexpr std::uint16_t kProbes = 7080;
inline constexpr std::uint16_t kMetrics = 9404;
inline constexpr std::uint16_t kCoordinator = 8080;
inline constexpr std::uint16_t kCoordinatorTls = 8443;

inline constexpr std::array kOfBroker{ListenPort{kBroker, "clients"},
                                      ListenPort{kReplication, "replication"},
                                      ListenPort{kBrokerAgent, "AGENT", true}};
inline constexpr std::array kOfController{ListenPort{kController, "controllers"}};
inline constexpr std::array kOfBoth{
    ListenPort{kBroker, "clients"}, ListenPort{kReplication, "replication"},
    ListenPort{kController, "controllers"}, ListenPort{kBrokerAgent, "AGENT", true}};
inline constexpr std::array kOfZooKeeper{ListenPort{kZooKeeper, "clients"},
                                         ListenPort{kQuorum, "quorum"},
                                         ListenPort{kElection, "election"}};
// Where its clients come over TLS.
inline constexpr std::array kOfZooKeeperTls{
    ListenPort{kZooKeeperTls, "clients"}, ListenPort{kZooKeeper, "the agent", true},
    ListenPort{kQuorum, "quorum"}, ListenPort{kElection, "election"}};
inline constexpr std::array kOfAgent{ListenPort{kAgent, "agent"}, ListenPort{kProbes, "probes"},
                                     ListenPort{kMetrics, "metrics"}};
inline constexpr std::array kOfCoordinator{ListenPort{kCoordinator, "API"},
                                           ListenPort{kMetrics, "metrics"}};

}  // namespace ports

// Of a node's agent. A machine with one address has a broker and a ZooKeeper server: the second of
// them takes the next ones.
struct AgentPorts {
    std::uint16_t control = ports::kAgent;
    std::uint16_t probes = ports::kProbes;
    std::uint16_t metrics = ports::kMetrics;
    bool operator==(const AgentPorts&) const = default;
};
inline constexpr AgentPorts kSecondAgent{
    .control = ports::kAgent + 1, .probes = ports::kProbes + 1, .metrics = ports::kMetrics + 1};
// Of a controller there; the coordinator has the metrics port in between.
inline constexpr AgentPorts kThirdAgent{
    .control = ports::kAgent + 2, .probes = ports::kProbes + 2, .metrics = ports::kMetrics + 3};

}  // namespace ballast
