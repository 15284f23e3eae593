#include "common/cluster/node_identity.hpp"

#include <algorithm>

#include <cctype>
#include "common/agent_api/members.hpp"
#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "common/net/address.hpp"

namespace ballast {

std::string_view to_string(Role role) {
    return kRoles[role].name;
}

Result<Role> parse_role(std::string_view text) {
    for (const auto role : kAllRoles) {
        if (text == to_string(role)) {
            return role;
        }
    }
    return fail(ErrorKind::invalid, "'" + std::string(text) +
                                        "' is not a role: expected kafka, zookeeper or controller");
}

namespace {

auto as_address(std::string& address) {
    return agent_api::Converted{address, [](const std::string& text) { return text; },
                                [](const std::string& text) -> Result<std::string> {
                                    TRY_VOID(check_address(text));
                                    return text;
                                }};
}

}  // namespace

void members(auto& json, NodeAddress& node) {
    json.required("id", node.id);
    json.required("address", as_address(node.address));
}

void members(auto& json, KafkaQuorum& quorum) {
    json.required("cluster_id", quorum.cluster_id);
    json("controllers", quorum.controllers);
    json("brokers", quorum.brokers);
    json.no_others();
}

void members(auto& json, NodeIdentity& identity) {
    json.required("cluster", identity.cluster);
    json.required("role", agent_api::as_word(identity.role, parse_role));
    json.required("id", identity.id);
    json.required("name", identity.name);
    json.required("address", as_address(identity.address));
    json.required("kafka_home", identity.kafka_home);
    json.required("java_home", identity.java_home);
    json("zookeepers", identity.zookeepers);
    // older agents know neither the word nor such a cluster
    if (json.has("quorum", identity.quorum.is_used())) {
        json("quorum", identity.quorum);
    }
    json("birth", identity.birth);
    json.if_any("never_served", identity.never_served);  // earlier versions refuse the member
    json("archive_dir", identity.archive_dir);
    json.required("secrets_dir", identity.secrets_dir);
    json.no_others();
}

void members(auto& json, Peers& peers) {
    json.if_any("zookeepers", peers.zookeepers);
    json.check(!peers.zookeepers || !peers.zookeepers->empty(), "zookeepers",
               "expected at least one server");
    json.if_any("quorum", peers.quorum);
    json.check(!peers.quorum ||
                   (is_cluster_id(peers.quorum->cluster_id) && !peers.quorum->controllers.empty()),
               "quorum", "expected a cluster ID and at least one controller");
    json.no_others();
}

bool KafkaQuorum::has_controller(int id) const {
    return std::ranges::find(controllers, id, &Member::id) != controllers.end();
}

std::string KafkaQuorum::controller_addresses() const {
    return join(to_vector(controllers, [](const auto& one) { return one.address; }), ",");
}

Result<NodeIdentity> parse_node_identity(std::string_view json) {
    return agent_api::read_message<NodeIdentity>(json);
}

std::string to_json(const NodeIdentity& identity) {
    return to_json(agent_api::to_object(identity), true) + "\n";
}

Result<Peers> parse_peers(std::string_view json) {
    return agent_api::read_message<Peers>(json);
}

std::string to_json(const Peers& peers) {
    return to_json(agent_api::to_object(peers));
}

Result<NodeIdentity> with_peers(NodeIdentity identity, const Peers& peers) {
    if (peers.quorum && runs_kafka(identity.role)) {
        if (identity.quorum.is_used() && identity.quorum.cluster_id != peers.quorum->cluster_id) {
            return fail(ErrorKind::refused,
                        identity.name + " has the cluster id " + identity.quorum.cluster_id +
                            ", not " + peers.quorum->cluster_id,
                        "OTHER_CLUSTER");
        }
        identity.quorum = *peers.quorum;
    }
    identity.zookeepers = peers.zookeepers.value_or(identity.zookeepers);
    return identity;
}

bool is_cluster_id(std::string_view text) {
    return !text.empty() && std::ranges::all_of(text, [](unsigned char c) {
        return std::isalnum(c) != 0 || c == '-' || c == '_';
    });
}

}  // namespace ballast
