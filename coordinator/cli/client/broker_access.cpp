#include "coordinator/cli/client/broker_access.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/listeners.hpp"
#include "common/kafka/broker_client.hpp"
#include "common/net/address.hpp"
#include "coordinator/cli/client/bootstrap.hpp"
#include "coordinator/host/install/bundle_secrets.hpp"
#include "coordinator/state/bootstrap_service.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {

Result<BrokerAccess> broker_access(const ClusterFolder& folder,
                                   const std::vector<NodeIdentity>& nodes) {
    const auto document = read_cluster_document(folder).value_or(document::Document{});
    const auto clients = clients_listener(document.kafka);
    if (!clients.tls && clients.authentication.empty()) {
        return BrokerAccess{
            .bootstrap = bootstrap_of(nodes) + and_bootstrap_service(nodes, clients.port),
            .settings = {}};
    }
    auto password = read_file(folder.pki() / kReplicationPassword);
    // A workstation has no copy of it, or one from before a rotation.
    if (const auto coordinator = find_coordinator(folder); coordinator && is_on_machines(folder)) {
        const auto files = fetch_owned_files(*coordinator).value_or(StateFiles());
        if (const auto current = files.find(std::string("pki/") + kReplicationPassword);
            current != files.end()) {
            password = current->second;
        }
    }
    if (!password) {
        return fail(
            ErrorKind::refused,
            "the client listener requires TLS or authentication, and this host does not have the "
            "cluster's inter-broker credentials; run the command on the host where the cluster was "
            "created, or pass the output of `ballast client-config` to the Kafka tool");
    }
    const auto meeting = document::brokers_listeners(document.security).front();
    std::vector<std::string> brokers;
    for (const auto& node : nodes) {
        if (node.role == Role::kafka) {
            brokers.push_back(with_port(node.address, meeting.port));
        }
    }
    return BrokerAccess{.bootstrap = join(brokers, ","),
                        .settings = kafka::broker_client(
                            parse_replication_passwords(*password).current,
                            meeting.tls ? folder.ca_certificate().string() : std::string())};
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
        out += fmt::format("ssl.truststore.type=PEM\nssl.truststore.location={}\n", authority);
    }
    return out;
}

}  // namespace ballast::cli
