// Who a node is: node.json in its folder, written by `ballast up`, read by the agent.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include <optional>
#include "common/base/result.hpp"
#include "common/cluster/deployment.hpp"
#include "common/cluster/ports.hpp"

namespace ballast {

// A controller keeps the metadata of brokers that have no ZooKeeper; brokers may be controllers,
// too, and are `kafka` then.
enum class Role : std::uint8_t { kafka, zookeeper, controller };

std::string_view to_string(Role role);
// "kafka", "zookeeper" or "controller". Errors: invalid.
Result<Role> parse_role(std::string_view text);

struct NodeAddress {
    int id = 0;
    std::string address;
};
using ZooKeeperPeer = NodeAddress;

// Brokers that keep the metadata of Kafka themselves, where there is no ZooKeeper (KRaft): those
// that vote are controllers, too.
struct KafkaQuorum {
    using Member = NodeAddress;
    std::string cluster_id;  // given by Ballast before the first start; empty: there is a ZooKeeper
    std::vector<Member> controllers;
    std::vector<Member> brokers;  // that this one can ask; later ones need not be here

    bool is_used() const { return !cluster_id.empty(); }
    bool has_controller(int id) const;
    std::string controller_addresses() const;  // with commas between them
};

// Of URL-safe base64, as Kafka makes them.
bool is_cluster_id(std::string_view text);

struct NodeIdentity {
    std::string cluster;
    Role role = Role::kafka;
    int id = 0;
    std::string name;                  // "kafka-0", "zookeeper-1"
    std::string address;               // without a port
    std::filesystem::path kafka_home;  // has libs/*.jar
    std::filesystem::path java_home;
    // In a migration it knows both, and its document says which it uses.
    std::vector<ZooKeeperPeer> zookeepers;
    KafkaQuorum quorum{};
    bool has_left_zookeeper() const { return zookeepers.empty() && quorum.is_used(); }
    // True only while the ensemble, or the quorum, was never seen serving: allows to begin one.
    bool birth = false;
    // It joined a bootstrapped cluster on an empty volume, and has not served since.
    bool never_served = false;
    std::filesystem::path archive_dir;  // class-data archives; empty: none
    std::filesystem::path secrets_dir;  // on tmpfs
    // Not in node.json, which older agents read: nodes.json beside it has them.
    AgentPorts ports{};
    Deployment deployment = Deployment::local;
};

// Errors: invalid, with the member's pointer.
Result<NodeIdentity> parse_node_identity(std::string_view json);
std::string to_json(const NodeIdentity& identity);

// Members of node.json that change while the node runs; what is empty stays as it is.
struct Peers {
    std::optional<std::vector<ZooKeeperPeer>> zookeepers = {};
    std::optional<KafkaQuorum> quorum = {};
};
// Errors: invalid, with the member's pointer.
Result<Peers> parse_peers(std::string_view json);
std::string to_json(const Peers& peers);
// Errors: refused (OTHER_CLUSTER: it has controllers with another cluster id).
Result<NodeIdentity> with_peers(NodeIdentity identity, const Peers& peers);

}  // namespace ballast
