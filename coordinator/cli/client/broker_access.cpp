#include "coordinator/cli/client/broker_access.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <utility>
#include <vector>

#include "common/base/files.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/listeners.hpp"
#include "common/kafka/broker_client.hpp"
#include "common/net/address.hpp"
#include "coordinator/cli/client/bootstrap.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/topics/java_launch.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "coordinator/state/bootstrap_service.hpp"
#include "coordinator/state/cluster_site.hpp"
#include "coordinator/state/owned_files.hpp"

namespace ballast::cli {
namespace {

// It has the CA certificate, and the inter-broker password if this machine has one.
std::filesystem::path folder_of_broker_keys(const ChosenNodes& cluster) {
    return is_host_installation(cluster.folder)
               ? cluster.folder.root / "keys" / cluster.nodes.front().name
               : cluster.folder.pki();
}

Result<std::string> fetch_broker_password(const ClusterFolder& folder) {
    TRY(const auto coordinator, find_coordinator(folder));
    TRY(const auto answer,
        ask_coordinator(coordinator, {.target = "/v1/secrets?inter_broker_only=true"}));
    TRY(auto files, decode_owned_files(answer));
    return files[std::string("pki/") + kReplicationPassword];
}

// A workstation has no copy of it, or one from before a rotation.
Result<std::string> broker_password(const ChosenNodes& cluster) {
    auto stored = read_file(folder_of_broker_keys(cluster) / kReplicationPassword);
    if (!is_on_machines(cluster.folder)) {
        return stored;
    }
    auto fetched = fetch_broker_password(cluster.folder);
    return fetched || !stored ? fetched : stored;
}

}  // namespace

Result<ChosenNodes> find_nodes_for_client(const ClusterChoice& choice) {
    const ClusterFolder folder{choice.dir.empty() ? choice.dir : canonical_folder(choice.dir)};
    if (choice.dir.empty() || !is_host_installation(folder)) {
        return find_nodes(choice, {});
    }
    TRY(auto nodes, read_nodes(folder));
    if (nodes.empty()) {
        return fail(ErrorKind::not_found, "this host has no node; use one that has");
    }
    TRY(const auto text, read_file(folder.root / file_name::kNodes));
    TRY(const auto members, parse_cluster_nodes(text));
    if (!choice.name.empty() && choice.name != members.cluster) {
        return fail(ErrorKind::invalid,
                    fmt::format("--dir {} contains cluster {}, not {}", choice.dir.string(),
                                members.cluster, choice.name));
    }
    for (auto& member : node_identities(members)) {
        if (std::ranges::count(nodes, member.name, &NodeIdentity::name) == 0) {
            nodes.push_back(std::move(member));
        }
    }
    return ChosenNodes{.folder = folder, .nodes = std::move(nodes)};
}

Result<BrokerAccess> broker_access(const ClusterChoice& choice, const ChosenNodes& cluster,
                                   OnOpenPort on_open_port) {
    const auto& [folder, nodes] = cluster;
    // A coordinator that hangs must not keep anybody from an open port.
    const auto known = latest_known_document(choice, folder);
    const auto document =
        (known ? known : read_cluster_document(folder)).value_or(document::Document{});
    const auto clients = clients_listener(document.kafka);
    const bool is_open = !clients.tls && clients.authentication.empty();
    BrokerAccess anonymous{
        .bootstrap = bootstrap_of(nodes) + and_bootstrap_service(nodes, clients.port),
        .settings = {}};
    if (is_open && (on_open_port == OnOpenPort::anonymous || !document.authorization.is_on)) {
        return anonymous;
    }
    const auto password = broker_password(cluster);
    if (!password && is_open) {
        return anonymous;
    }
    if (!password) {
        return fail(ErrorKind::refused,
                    fmt::format("the client listener requires TLS or authentication, and the "
                                "cluster's inter-broker login is not available here ({}). Run the "
                                "command on a broker's host with --dir, or pass it a client file "
                                "from `ballast client-config`",
                                password.error().message));
    }
    const auto meeting = document::brokers_listeners(document.security).front();
    std::vector<std::string> brokers;
    for (const auto& node : nodes) {
        if (node.role == Role::kafka) {
            brokers.push_back(with_port(node.address, meeting.port));
        }
    }
    const auto authority = folder_of_broker_keys(cluster) / file_name::kCaCertificate;
    return BrokerAccess{
        .bootstrap = join(brokers, ","),
        .settings = kafka::broker_client(parse_replication_passwords(*password).current,
                                         meeting.tls ? authority.string() : std::string())};
}

std::string java_properties(const kafka::ClientSettings& settings) {
    const auto value = [&](const char* name) {
        const auto found = settings.find(name);
        return found == settings.end() ? std::string() : found->second;
    };
    auto out = fmt::format("security.protocol={}\n", to_upper(value("security.protocol")));
    if (const auto user = value("sasl.username"); !user.empty()) {
        out += fmt::format(
            "sasl.mechanism={}\nsasl.jaas.config=org.apache.kafka.common.security.plain."
            "PlainLoginModule required username=\"{}\" password=\"{}\";\n",
            value("sasl.mechanism"), user, value("sasl.password"));
    }
    if (const auto authority = value("ssl.ca.location"); !authority.empty()) {
        out += fmt::format("ssl.truststore.type=PEM\nssl.truststore.location={}\n",
                           escape_value(authority));
    }
    return out;
}

Result<std::string> properties_in_memory(const BrokerAccess& access) {
    if (access.settings.empty()) {
        return std::string();
    }
    TRY(const int file, write_in_memory("client", java_properties(access.settings)));
    return path_of_descriptor(file);
}

}  // namespace ballast::cli
