#include "common/cluster/node_identity.hpp"

#include <json/json.h>

#include <algorithm>
#include <utility>

#include <cctype>
#include "common/base/collect.hpp"
#include "common/base/json.hpp"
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

using Members = std::vector<KafkaQuorum::Member>;

Result<Members> parse_members(const JsonView& view, const char* name) {
    Members members;
    TRY(const auto entries, view.objects(name));
    for (const auto& entry : entries) {
        TRY(const auto id, entry.integer("id"));
        TRY(auto address, address_in(entry));
        members.push_back({static_cast<int>(id), std::move(address)});
    }
    return members;
}

Result<KafkaQuorum> parse_quorum(const JsonView& view) {
    TRY_VOID(view.only({"cluster_id", "controllers", "brokers"}));
    KafkaQuorum quorum;
    TRY(quorum.cluster_id, view.string("cluster_id"));
    TRY(quorum.controllers, parse_members(view, "controllers"));
    TRY(quorum.brokers, parse_members(view, "brokers"));
    return quorum;
}

Json::Value to_json_value(const Members& members) {
    Json::Value list(Json::arrayValue);
    for (const auto& member : members) {
        Json::Value entry;
        entry["id"] = member.id;
        entry["address"] = member.address;
        list.append(entry);
    }
    return list;
}

Json::Value to_json_value(const KafkaQuorum& quorum) {
    Json::Value root;
    root["cluster_id"] = quorum.cluster_id;
    root["controllers"] = to_json_value(quorum.controllers);
    root["brokers"] = to_json_value(quorum.brokers);
    return root;
}

}  // namespace

bool KafkaQuorum::has_controller(int id) const {
    return std::ranges::find(controllers, id, &Member::id) != controllers.end();
}

std::string KafkaQuorum::controller_addresses() const {
    return join(to_vector(controllers, [](const auto& one) { return one.address; }), ",");
}

Result<NodeIdentity> parse_node_identity(std::string_view json) {
    TRY(const auto root, parse_json(json));
    const JsonView view(root);
    TRY_VOID(
        view.only({"cluster", "role", "id", "name", "address", "kafka_home", "java_home",
                   "zookeepers", "quorum", "birth", "never_served", "archive_dir", "secrets_dir"}));
    NodeIdentity identity;
    TRY(identity.cluster, view.string("cluster"));
    TRY(const auto role, view.string("role"));
    TRY(identity.role, parse_role(role));
    TRY(const auto id, view.integer("id"));
    identity.id = static_cast<int>(id);
    TRY(identity.name, view.string("name"));
    TRY(identity.address, address_in(view));
    TRY(identity.kafka_home, view.string("kafka_home"));
    TRY(identity.java_home, view.string("java_home"));
    TRY(identity.zookeepers, parse_members(view, "zookeepers"));
    if (view.has("quorum")) {
        TRY(const auto quorum, view.object("quorum"));
        TRY(identity.quorum, parse_quorum(quorum));
    }
    TRY(identity.birth, view.boolean_or("birth", false));
    TRY(identity.never_served, view.boolean_or("never_served", false));
    TRY(identity.archive_dir, view.string_or("archive_dir", ""));
    TRY(identity.secrets_dir, view.string("secrets_dir"));
    return identity;
}

std::string to_json(const NodeIdentity& identity) {
    Json::Value root;
    root["cluster"] = identity.cluster;
    root["role"] = std::string(to_string(identity.role));
    root["id"] = identity.id;
    root["name"] = identity.name;
    root["address"] = identity.address;
    root["kafka_home"] = identity.kafka_home.string();
    root["java_home"] = identity.java_home.string();
    root["zookeepers"] = to_json_value(identity.zookeepers);
    if (identity.quorum.is_used()) {  // older agents know neither the word nor such a cluster
        root["quorum"] = to_json_value(identity.quorum);
    }
    root["birth"] = identity.birth;
    if (identity.never_served) {  // earlier versions refuse the member
        root["never_served"] = true;
    }
    root["archive_dir"] = identity.archive_dir.string();
    root["secrets_dir"] = identity.secrets_dir.string();
    return to_json(root, true) + "\n";
}

Result<Peers> parse_peers(std::string_view json) {
    TRY(const auto root, parse_json(json));
    const JsonView view(root);
    TRY_VOID(view.only({"zookeepers", "quorum"}));
    Peers peers;
    if (view.has("zookeepers")) {
        TRY(peers.zookeepers, parse_members(view, "zookeepers"));
        if (peers.zookeepers->empty()) {
            return fail(ErrorKind::invalid, "/zookeepers: expected at least one server");
        }
    }
    if (view.has("quorum")) {
        TRY(const auto quorum, view.object("quorum"));
        TRY(peers.quorum, parse_quorum(quorum));
        if (!is_cluster_id(peers.quorum->cluster_id) || peers.quorum->controllers.empty()) {
            return fail(ErrorKind::invalid,
                        "/quorum: expected a cluster ID and at least one controller");
        }
    }
    return peers;
}

std::string to_json(const Peers& peers) {
    Json::Value root(Json::objectValue);
    if (peers.zookeepers) {
        root["zookeepers"] = to_json_value(*peers.zookeepers);
    }
    if (peers.quorum) {
        root["quorum"] = to_json_value(*peers.quorum);
    }
    return to_json(root);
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
