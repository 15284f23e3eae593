#include "coordinator/admin/certificates/served_certificates.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/cluster/ports.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/listeners.hpp"
#include "common/document/role_settings.hpp"
#include "common/document/vault.hpp"
#include "common/net/run_here.hpp"
#include "common/tls/node_files.hpp"
#include "common/tls/served_certificate.hpp"
#include "common/tls/server_pair.hpp"

namespace ballast {
namespace {

std::vector<TlsPort> listeners_with_tls(const document::Document& document,
                                        const NodeIdentity& node) {
    std::vector<TlsPort> ports;
    for (const auto& listener : document.kafka.listeners) {
        if (listener.tls) {
            const auto at = listening_endpoint(listener, node.address, node.id);
            ports.push_back({.name = listener.name, .address = node.address, .port = at.port});
        }
    }
    return ports;
}

}  // namespace

std::vector<KeptCertificate> kept_certificates(const ClusterFolder& folder,
                                               const std::vector<NodeIdentity>& nodes,
                                               const document::Document& document) {
    const auto authority = folder.ca_certificate();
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
        if (node.quorum.has_controller(node.id) && security.replication_tls) {
            own.ports.push_back({"controller", node.address, ports::kController});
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
            const bool is_fetched = document::vault_place(security.certificates, {}).has_value();
            kept.push_back(
                {.whose = node.name + ", for clients",
                 .file = is_fetched ? node.secrets_dir / tls::kClientsPair : given / "tls.crt",
                 .authority = is_fetched ? node.secrets_dir / tls::kClientsAuthority
                                         : tls::files_in(given).ca,
                 .ports = std::move(listeners)});
        }
    }
    return kept;
}

void ask_ports(const ClusterFolder& folder, std::vector<KeptCertificate>& certificates) {
    constexpr std::chrono::seconds kEach{2};
    for (auto& certificate : certificates) {
        const auto kept = read_file(certificate.file).value_or("");
        const auto context = tls::client_context({.ca = certificate.authority,
                                                  .certificate = folder.operator_certificate(),
                                                  .key = folder.operator_key()});
        for (auto& port : certificate.ports) {
            const auto shown =
                context
                    ? run_here(tls::served_certificate(port.address, port.port, *context, kEach))
                    : std::unexpected(context.error());
            port.served = !shown                  ? Served::unknown
                          : kept.contains(*shown) ? Served::yes
                                                  : Served::another;
        }
    }
}

}  // namespace ballast
