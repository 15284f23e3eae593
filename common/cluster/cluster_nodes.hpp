// Who is who in a cluster: nodes.json, the same for agents, coordinator and commands. Whoever
// starts the nodes writes it: `ballast up`, a person, a chart.
#pragma once

#include <json/forwards.h>

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast {

class JsonView;

struct ClusterNode {
    std::string name;  // "kafka-0"
    Role role = Role::kafka;
    int id = 0;
    std::string address;  // or a host name, without a port
    AgentPorts ports{};
};

// The first word of an address: its host's own name, with pods the pod's.
std::string host_of(const std::string& address);

// {"schema":1,"cluster":"demo","coordinator":"demo-coordinator.example",
//  "nodes":[{"name":"kafka-0","role":"kafka","id":0,"address":"demo-kafka-0.example"}, ...]}
// One whose agent has other ports than usual: "ports":{"agent":7444,"probes":7081,"metrics":9405}.
struct ClusterNodes {
    std::string cluster;
    std::string coordinator;  // likewise an address; empty: none
    std::vector<ClusterNode> nodes;
    // Where nobody else keeps in mind whether the ensemble was born: a server without data begins a
    // new one only when the coordinator has heard from all of them that none ever served.
    bool born_together = false;

    // Both only where there are controllers.
    std::string cluster_id = {};
    int voting_brokers = 0;  // the first ones, where controllers have no nodes of their own

    std::vector<NodeAddress> of_role(Role role) const;
    std::vector<ZooKeeperPeer> zookeepers() const { return of_role(Role::zookeeper); }
    // As a node of this role has to know it.
    KafkaQuorum quorum_for(Role role) const;
    // Whether such a node without data asks the coordinator if it is the first of its kind.
    bool asks_for_birth(Role role) const;
    // The node whose address is this host's: the same, or one in the domain of which it is the
    // first word, as with pods. Null: none.
    const ClusterNode* on_host(std::string_view host) const;
    // Null: there is none.
    const ClusterNode* named(std::string_view name) const;
};

// Errors: invalid, with the member's pointer; also where two nodes share a name, or id and role.
Result<ClusterNodes> parse_cluster_nodes(std::string_view json);
std::string to_json(const ClusterNodes& cluster);
// The member "nodes" of an object, and one element of it. Errors: as above.
Result<std::vector<ClusterNode>> nodes_in(const JsonView& object);
Json::Value to_json_value(const ClusterNode& node);

// Who the node of this folder is: node.json, and its ports in nodes.json where that is there.
// Errors: not_found, io; invalid, with the file.
Result<NodeIdentity> read_identity(const NodeFolder& folder);

}  // namespace ballast
