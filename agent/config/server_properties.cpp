#include "agent/config/server_properties.hpp"

#include <fmt/format.h>

#include <map>

#include "agent/config/client_gate.hpp"
#include "agent/config/internal_topics.hpp"
#include "agent/config/listener_security.hpp"
#include "agent/config/remote_index.hpp"
#include "agent/config/zookeeper_security.hpp"
#include "common/base/collect.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/cluster/ports.hpp"
#include "common/document/broker_defaults.hpp"
#include "common/document/broker_ids.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/controller_listeners.hpp"
#include "common/document/listener_pairs.hpp"
#include "common/document/listeners.hpp"
#include "common/document/members.hpp"
#include "common/document/pools.hpp"
#include "common/document/protocol_version.hpp"
#include "common/net/address.hpp"

namespace ballast::agent {
namespace {

std::string zookeeper_connect(const document::Document& document, const NodeIdentity& identity) {
    const auto port = document.security.zookeeper_tls ? ports::kZooKeeperTls : ports::kZooKeeper;
    const auto servers = to_vector(identity.zookeepers,
                                   [&](const auto& peer) { return with_port(peer.address, port); });
    return join(servers, ",");
}

std::string listeners(const document::Security& security, const std::string& address,
                      const std::string& agent) {
    auto out = fmt::format("CLIENTS://{},", with_port(address, ports::kBroker));
    for (const auto& listener : brokers_listeners(security)) {
        out += fmt::format("{}://{},", listener.name, with_port(address, listener.port));
    }
    return out + fmt::format("AGENT://{}", with_port(agent, ports::kBrokerAgent));
}

std::string log_dirs_value(const document::Document& document, const NodePaths& paths) {
    std::vector<std::string> dirs;
    for (const auto& dir : storage_dirs_of(document.kafka, paths.id)) {
        // operator/ takes an absolute right side as it is.
        auto path = (paths.volume / dir).lexically_normal();
        dirs.push_back(path.has_filename() ? path : path.parent_path());
    }
    return join(dirs, ",");
}

// The document's listeners, behind ours, in each of the keys that name them all.
void add_listeners(const document::Document& document, const NodeIdentity& identity,
                   const NodePaths& paths, Properties& out) {
    add_clients_login(document, clients_listener(document.kafka), identity.address, paths, out);
    for (const auto& listener : further_listeners(document.kafka)) {
        const auto told = advertised_endpoint(listener, identity.address, identity.id);
        if (!told) {
            continue;  // the document has fewer brokers than this one's id
        }
        const auto here = listening_endpoint(listener, identity.address, identity.id);
        const auto name = to_upper(listener.name);
        out["listeners"] += fmt::format(",{}://{}", name, with_port(here.host, here.port));
        out["advertised.listeners"] +=
            fmt::format(",{}://{}", name, with_port(told->host, told->port));
        out["listener.security.protocol.map"] +=
            fmt::format(",{}:{}", name, security_protocol(listener));
        add_clients_login(document, listener, told->host, paths, out);
    }
}

void add_zookeeper(const document::Document& document, const NodeIdentity& identity,
                   const NodePaths& paths, Properties& out) {
    out["zookeeper.connect"] = zookeeper_connect(document, identity);
    if (document.security.zookeeper_tls) {
        add_client_security(paths, out);
    }
}

void add_controllers(const document::Security& security, const NodeIdentity& identity,
                     Properties& out) {
    const auto open = controller_listeners(security);
    const auto controllers = to_vector(identity.quorum.controllers, [&](const auto& controller) {
        return with_port(controller.address, open.front().port);
    });
    out["controller.quorum.bootstrap.servers"] = join(controllers, ",");
    auto& names = out["controller.listener.names"];
    for (const auto& listener : open) {
        names += fmt::format("{}{}", names.empty() ? "" : ",", listener.name);
    }
}

std::string controller_endpoints(const document::Security& security, const std::string& address) {
    const auto endpoints = to_vector(controller_listeners(security), [&](const auto& listener) {
        return fmt::format("{}://{}", listener.name, with_port(address, listener.port));
    });
    return join(endpoints, ",");
}

void add_roles(const document::Security& security, const NodeIdentity& identity, Properties& out) {
    const bool is_controller = identity.quorum.has_controller(identity.id);
    out["node.id"] = std::to_string(identity.id);
    out["process.roles"] = identity.role == Role::controller ? "controller"
                           : is_controller                   ? "broker,controller"
                                                             : "broker";
    const auto listener = controller_endpoints(security, listen_address(identity.address));
    const auto advertised = controller_endpoints(security, identity.address);
    if (identity.role == Role::controller) {
        out["listeners"] = listener;
        out["advertised.listeners"] = advertised;
        out.erase("listener.name.agent.sasl.enabled.mechanisms");
        out.erase("listener.name.agent.plain.sasl.jaas.config");
        if (identity.has_left_zookeeper()) {
            out.erase("inter.broker.listener.name");  // else they lead brokers by it
        }
    } else if (is_controller) {
        out["listeners"] += "," + listener;
        out["advertised.listeners"] += "," + advertised;
    }
}

// ZooKeeper, controllers, or both while these copy.
void add_metadata(const document::Document& document, const NodeIdentity& identity,
                  const NodePaths& paths, Properties& out) {
    const bool is_broker_of_zookeeper =
        identity.role == Role::kafka && !identity.has_left_zookeeper();
    if (identity.quorum.is_used()) {
        add_controllers(document.security, identity, out);
        add_controllers_login(document, paths, out);
    }
    if (is_broker_of_zookeeper) {
        out["broker.id"] = std::to_string(identity.id);
        // Kafka refuses a higher ID by default, because it generates IDs from there on.
        constexpr int kDefaultMaxId = 1000;
        if (identity.id > kDefaultMaxId) {
            out["reserved.broker.max.id"] = std::to_string(document::kHighestBrokerId);
        }
    } else {
        add_roles(document.security, identity, out);
    }
    if (identity.quorum.is_used() && !identity.zookeepers.empty()) {
        out["zookeeper.metadata.migration.enable"] = "true";
    }
    if (!identity.has_left_zookeeper()) {
        add_zookeeper(document, identity, paths, out);
    }
}

bool applies_to(const document::BrokerDefault& setting, const NodeIdentity& identity) {
    // A controller takes half of its own interval as the deadline for a heartbeat.
    if (setting.key == document::kHeartbeatIntervalKey) {
        return identity.role == Role::kafka;
    }
    if (setting.needs_kraft) {
        return identity.role == Role::kafka && identity.has_left_zookeeper();
    }
    return !setting.needs_zookeeper || !identity.has_left_zookeeper();
}

// What the user may not replace (document/owned_keys.cpp says why).
Properties owned(const document::Document& document, const NodeIdentity& identity,
                 const NodePaths& paths, ReplicationSecurity replication) {
    const auto& address = identity.address;
    Properties out{
        {"log.dirs", log_dirs_value(document, paths)},
        {"listeners", listeners(document.security, listen_address(address), loopback_of(address))},
        {"advertised.listeners",
         listeners(document.security, address, agent_listener_name(identity))},
        {"listener.security.protocol.map", own_protocols(document, replication)},
        {"inter.broker.listener.name",
         std::string(brokers_listeners(document.security).front().name)},
        {"controlled.shutdown.enable", "true"},
        // The password is in a file on tmpfs, and only its place is here (KIP-297, KIP-421).
        {"config.providers", "dir"},
        {"config.providers.dir.class",
         "org.apache.kafka.common.config.provider.DirectoryConfigProvider"},
        {"listener.name.agent.sasl.enabled.mechanisms", "PLAIN"},
        {"listener.name.agent.plain.sasl.jaas.config", secret(paths, "agent.jaas")},
    };
    add_authorizer(document, identity, replication, out);
    add_brokers_login(document, paths, replication, out);
    add_metadata(document, identity, paths, out);
    return out;
}

}  // namespace

std::string agent_listener_name(const NodeIdentity& identity) {
    return fmt::format("{}-{}.agent.ballast", identity.cluster, identity.name);
}

// As kafka.utils.CoreUtils.parseCsvList reads its own value, also where a path has a comma: the JVM
// takes what is then relative from the folder that it runs in.
std::vector<std::filesystem::path> log_dirs(const document::Document& document,
                                            const NodePaths& paths) {
    const auto value = log_dirs_value(document, paths);
    std::vector<std::filesystem::path> out;
    for (const auto part : split(value, ',')) {
        if (const auto dir = trim(part); !dir.empty()) {
            out.push_back(paths.log / dir);
        }
    }
    return out;
}

std::string rack_of(const document::Document& document, const NodeIdentity& identity,
                    const std::optional<std::string>& of_machine) {
    if (of_machine) {
        return *of_machine;
    }
    return identity.role == Role::kafka ? rack_of_broker(document, identity.id) : "";
}

std::string render_server_properties(const document::Document& document,
                                     const NodeIdentity& identity, const NodePaths& paths,
                                     ReplicationSecurity replication,
                                     const std::optional<std::string>& rack_of_machine) {
    auto merged = owned(document, identity, paths, replication);
    if (const auto rack = rack_of(document, identity, rack_of_machine); !rack.empty()) {
        merged["broker.rack"] = rack;
    }
    if (identity.role == Role::kafka) {
        add_listeners(document, identity, paths, merged);
        add_remote_index_login(document, paths, replication, merged);
    }
    if (paths.may_gate_clients && has_client_gate(identity)) {
        add_client_gate(document, merged);
    }
    merged.merge(with_shared_listener_settings(document).config);
    if (identity.role == Role::controller || identity.has_left_zookeeper()) {
        merged.erase(std::string(document::kProtocolKey));  // feature levels take its place
        // Its ACLs have come along; the class reads them from ZooKeeper alone.
        if (const auto own = merged.find("authorizer.class.name");
            own != merged.end() && own->second == kZooKeeperAuthorizer) {
            own->second = kControllersAuthorizer;
        }
    }
    for (const auto& setting :
         document::broker_defaults(with_pool_heap(document.kafka, identity.id))) {
        if (applies_to(setting, identity)) {
            merged.emplace(setting.key, setting.value);
        }
    }
    merged.merge(internal_topic_defaults(document.kafka));
    // In Kafka 3.9, a broker that creates a topic automatically asks for its own factor.
    if (identity.has_left_zookeeper() && !identity.quorum.has_controller(identity.id) &&
        to_lower(configured(document.kafka, "auto.create.topics.enable", "false")) == "false") {
        merged.erase("default.replication.factor");  // controllers go by theirs, brokers warn of it
    }
    return rendered_properties(document::revision(document), merged);
}

std::optional<ReplicationSecurity> replication_in(std::string_view server_properties) {
    const auto protocols = parse_properties(server_properties)["listener.security.protocol.map"];
    if (protocols.contains("REPLICATION:SASL") || protocols.contains("REPLICATION2:SASL")) {
        return ReplicationSecurity::sasl;
    }
    return protocols.empty() ? std::nullopt : std::optional(ReplicationSecurity::plaintext);
}

}  // namespace ballast::agent
