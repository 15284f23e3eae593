#include "coordinator/admin/certificates/served_certificates.hpp"

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <chrono>
#include <exception>
#include <iterator>
#include <map>
#include <utility>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/cluster/ports.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/controller_listeners.hpp"
#include "common/document/listeners.hpp"
#include "common/document/role_settings.hpp"
#include "common/document/vault.hpp"
#include "common/tls/authority.hpp"
#include "common/tls/node_files.hpp"
#include "common/tls/served_certificate.hpp"
#include "common/tls/server_pair.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/platform/hosts/host_nodes.hpp"

namespace ballast {
namespace {

TlsPort port_of(const document::Listener& listener, const NodeIdentity& node) {
    const auto at = listening_endpoint(listener, node.address, node.id);
    return {.name = listener.name, .address = node.address, .port = at.port};
}

// Without those that have their own certificate.
std::vector<TlsPort> listeners_with_tls(const document::Document& document,
                                        const NodeIdentity& node) {
    std::vector<TlsPort> ports;
    for (const auto& listener : document.kafka.listeners) {
        if (listener.tls && listener.certificates.empty()) {
            ports.push_back(port_of(listener, node));
        }
    }
    return ports;
}

KeptCertificate certificate_of(const document::Listener& listener, const NodeIdentity& node) {
    const auto files = tls::files_in(document::path_for(listener.certificates, node.name));
    const bool is_converted = tls::is_java_store(files.certificate);
    return {.whose = fmt::format("{}, for listener {}", node.name, listener.name),
            .file = is_converted ? node.secrets_dir / tls::listener_pair(listener.name)
                                 : files.certificate,
            .authority =
                is_converted ? node.secrets_dir / tls::listener_authority(listener.name) : files.ca,
            .ports = {port_of(listener, node)}};
}

void ask_ports(const tls::Files& client, std::vector<KeptCertificate>& certificates) {
    constexpr std::chrono::seconds kEach{2};
    constexpr std::size_t kAtOnce = 128;
    std::map<std::filesystem::path, tls::Context> contexts;
    boost::asio::io_context io{1};
    std::size_t started = 0;
    for (auto& certificate : certificates) {
        auto& context = contexts[certificate.authority];
        if (!context) {
            auto files = client;
            files.ca = certificate.authority;
            context = tls::client_context(files).value_or(nullptr);
        }
        if (!context) {
            continue;
        }
        for (auto& port : certificate.ports) {
            boost::asio::co_spawn(io,
                                  tls::served_certificate(port.address, port.port, context, kEach),
                                  [&port](const std::exception_ptr&, Result<std::string> shown) {
                                      port.presented = std::move(shown).value_or("");
                                  });
            if (++started % kAtOnce == 0) {
                io.run();
                io.restart();
            }
        }
    }
    io.run();
}

}  // namespace

std::vector<KeptCertificate> kept_certificates(const ClusterFolder& folder,
                                               const std::vector<NodeIdentity>& nodes,
                                               const document::Document& document) {
    const auto authority = trusted_authorities(folder);
    std::vector<KeptCertificate> kept{
        {"authority", authority, authority, {}},
        {"operator", folder.operator_certificate(), authority, {}},
        {"coordinator", folder.coordinator().certificate(), authority, {}}};
    const auto& security = document.security;
    for (const auto& node : nodes) {
        KeptCertificate own{.whose = node.name,
                            .file = folder.node(node.name).certificate(),
                            .authority = authority,
                            .ports = {{"agent", node.address, node.ports.control}}};
        auto listeners =
            node.role == Role::kafka ? listeners_with_tls(document, node) : std::vector<TlsPort>{};
        for (const auto& listener : brokers_listeners(security)) {
            if (node.role == Role::kafka && listener.tls) {
                own.ports.push_back({to_lower(listener.name), node.address, listener.port});
            }
        }
        for (const auto& listener : controller_listeners(security)) {
            if ((node.role == Role::controller || node.quorum.has_controller(node.id)) &&
                listener.tls) {
                own.ports.push_back({to_lower(listener.name), node.address, listener.port});
            }
        }
        if (node.role == Role::zookeeper && has_zookeeper_tls(security, node.role)) {
            own.ports.push_back({"clients", node.address, ports::kZooKeeperTls});
        }
        if (security.certificates.empty()) {
            std::ranges::move(listeners, std::back_inserter(own.ports));
            listeners.clear();
        }
        kept.push_back(std::move(own));
        if (!listeners.empty()) {
            const std::filesystem::path given =
                document::path_for(security.certificates, node.name);
            // Only the agent's copy of these is PEM.
            const bool is_fetched = document::vault_place(security.certificates, {}).has_value() ||
                                    tls::is_java_store(tls::files_in(given).certificate);
            kept.push_back({.whose = node.name + ", for clients",
                            .file = is_fetched ? node.secrets_dir / tls::kClientsPair
                                               : given / file_name::kTlsCertificate,
                            .authority = is_fetched ? node.secrets_dir / tls::kClientsAuthority
                                                    : tls::files_in(given).ca,
                            .ports = std::move(listeners)});
        }
        for (const auto& listener : document.kafka.listeners) {
            if (node.role == Role::kafka && !listener.certificates.empty()) {
                kept.push_back(certificate_of(listener, node));
            }
        }
    }
    return kept;
}

Result<std::vector<NodeIdentity>> described_nodes(const AdminCluster& cluster) {
    TRY(auto nodes, read_nodes(cluster.folder));
    std::erase_if(nodes, [&](const NodeIdentity& node) {
        return std::ranges::count(cluster.nodes, node.name, &NodeIdentity::name) == 0;
    });
    for (const auto& member : cluster.nodes) {
        if (std::ranges::count(nodes, member.name, &NodeIdentity::name) == 0) {
            nodes.push_back(member);
        }
    }
    return nodes;
}

std::filesystem::path trusted_authorities(const ClusterFolder& folder) {
    return (is_host_installation(folder) ? folder_with_ca(folder) : folder).ca_certificate();
}

Result<std::vector<KeptCertificate>> inspect_certificates(const AdminCluster& cluster) {
    const auto& folder = cluster.folder;
    const bool on_hosts = is_host_installation(folder);
    TRY(const auto document, cluster.document());
    TRY(const auto nodes, described_nodes(cluster));
    auto certificates = kept_certificates(folder, nodes, document);
    if (on_hosts) {  // each workstation has its own
        std::erase_if(certificates,
                      [](const KeptCertificate& one) { return one.whose == "operator"; });
    }
    ask_ports(on_hosts ? tls::files_of(folder.coordinator())
                       : tls::Files{.ca = {},
                                    .certificate = folder.operator_certificate(),
                                    .key = folder.operator_key()},
              certificates);
    for (auto& certificate : certificates) {
        if (!on_hosts || std::ranges::count(nodes, certificate.whose, &NodeIdentity::name) == 0) {
            certificate.text = read_file(certificate.file).value_or("");
            continue;
        }
        certificate.file.clear();
        for (const auto& port : certificate.ports) {
            if (certificate.text.empty()) {
                certificate.text = port.presented;
            }
        }
    }
    return certificates;
}

Json::Value certificate_value(const KeptCertificate& certificate) {
    Json::Value entry;
    const auto ends = tls::not_after(certificate.text);
    entry["name"] = certificate.whose;
    entry["from"] = tls::issuer_name(certificate.text);
    entry["ends"] = ends ? to_rfc3339(*ends) : "";
    entry["file"] = certificate.file.string();
    for (const auto& port : certificate.ports) {
        entry["served"][port.name] = port.presented.empty()              ? "unknown"
                                     : certificate.is_presented_by(port) ? "yes"
                                                                         : "another";
    }
    return entry;
}

}  // namespace ballast
