#include "coordinator/admin/users/client_settings.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <vector>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/document/listeners.hpp"
#include "common/document/vault.hpp"
#include "common/net/address.hpp"
#include "common/tls/node_files.hpp"
#include "common/tls/server_pair.hpp"
#include "coordinator/admin/users/revoked_users.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/credentials/client_config.hpp"
#include "coordinator/state/bootstrap_service.hpp"

namespace ballast {
namespace {

// Which `ballast user create` made; others have theirs from a KDC, an issuer of tokens, or an
// authority of their own.
bool has_own_login(const document::Listener& listener, const document::Security& security) {
    return uses_password(listener) ||
           (listener.authentication == "mtls" && security.certificates.empty());
}

// Kafka is asked only about a user that the coordinator has no credentials for.
Result<void> check_credentials(const ClientConfigOptions& options,
                               const document::Listener& listener, const UserFiles& files,
                               CredentialIssuer& issuer, Json::Value& warnings) {
    const auto& name = options.user;
    const bool needs_password = uses_password(listener);
    if (needs_password && files.pending_password) {
        if (options.with_password) {
            return fail(ErrorKind::not_found, unfinished_change(name, files));
        }
        warnings.append(unfinished_change(name, files));
        return {};
    }
    if (needs_password ? files.password : files.folder && files.certificate) {
        if (!needs_password && !files.whole_certificate) {
            warnings.append(
                fmt::format("the certificate files of {0} are incomplete or do "
                            "not match; `ballast user rotate {0}` replaces them",
                            name));
        }
        return {};
    }
    const auto in_kafka = issuer.mechanisms(name);
    const auto* const missing = needs_password ? "password" : "certificate";
    if (!in_kafka) {
        return fail(
            ErrorKind::not_found,
            fmt::format("the coordinator has no {} for user {}, and Kafka could not be asked "
                        "whether the user exists: {}",
                        missing, name, in_kafka.error().message));
    }
    if (in_kafka->empty()) {
        return fail(
            ErrorKind::not_found,
            fmt::format("there is no user {0} with a {1}; `ballast user create {0}` creates "
                        "it, but the coordinator itself creates declared users and the generated "
                        "admin, which can take a minute",
                        name, missing));
    }
    if (needs_password && !options.with_password) {
        return {};
    }
    return fail(
        ErrorKind::not_found,
        fmt::format("user {0} exists in Kafka, but the coordinator does not have its {1}. If a "
                    "workstation has it, run `ballast secrets import` there. {2}`ballast "
                    "user rotate {0}` issues new credentials, which locks out clients that use the "
                    "current password",
                    name, missing,
                    needs_password ? "Leave out --with-password and fill it in yourself. " : ""));
}

std::filesystem::path authority_of(const AdminCluster& cluster, const document::Security& security,
                                   const document::Listener& listener, const NodeIdentity& broker,
                                   const ClusterFolder& client) {
    const auto& given = presented_certificates(listener, security);
    const std::filesystem::path folder = document::path_for(given, broker.name);
    const auto files = tls::files_in(folder);
    if (document::vault_place(given, broker.name) ||
        (!given.empty() && tls::is_java_store(files.ca))) {
        const auto nodes = read_nodes(cluster.folder).value_or(std::vector<NodeIdentity>());
        const auto stored = std::ranges::find(nodes, broker.name, &NodeIdentity::name);
        return (stored == nodes.end() ? broker : *stored).secrets_dir /
               (listener.certificates.empty() ? tls::kClientsAuthority
                                              : tls::listener_authority(listener.name));
    }
    if (given.empty()) {
        return client.ca_certificate();
    }
    // Without ca.crt, clients rely on their default CAs. The files may also be on another machine.
    std::error_code ignored;
    const bool is_public = files.ca == files.certificate && exists(files.certificate, ignored);
    return is_public ? std::filesystem::path() : folder / file_name::kCaCertificate;
}

Result<std::string> bootstrap_servers_of(const AdminCluster& cluster,
                                         const document::Security& security,
                                         const document::Listener& listener) {
    if (const auto any = bootstrap_endpoint(listener)) {
        return with_port(any->host, any->port);
    }
    std::vector<std::string> servers;
    for (const auto& node : cluster.nodes) {
        if (node.role == Role::kafka) {
            TRY(const auto told, advertised_endpoint(listener, node.address, node.id));
            servers.push_back(with_port(told.host, told.port));
        }
    }
    // Kerberos principals, and certificates of another CA, may name only the pods.
    const bool has_service = listener.type == "internal" && security.realm.empty() &&
                             (!listener.tls || presented_certificates(listener, security).empty());
    return join(servers, ",") +
           (has_service ? and_bootstrap_service(cluster.nodes, listener.port) : "");
}

}  // namespace

Result<document::Listener> choose_listener(const document::Document& document,
                                           const ClientConfigOptions& options) {
    const auto& name = options.listener;
    const auto& all = document.kafka.listeners;
    const auto first = [&](auto is_meant) { return std::ranges::find_if(all, is_meant); };
    auto found = first([&](const document::Listener& one) {
        return name.empty() ? !one.authentication.empty() : one.name == name;
    });
    if (found == all.end() && name.empty()) {
        found = first(&document::Listener::tls);
    }
    if (found != all.end()) {
        return *found;
    }
    if (auto clients = clients_listener(document.kafka);
        name.empty() ? options.user.empty() : name == clients.name) {
        return clients;
    }
    if (name.empty()) {
        return fail(ErrorKind::not_found,
                    "no listener in the cluster configuration uses TLS or authentication "
                    "(kafka.listeners)");
    }
    std::set<std::string> known{clients_listener(document.kafka).name};
    for (const auto& listener : all) {
        known.insert(listener.name);
    }
    return fail(ErrorKind::not_found,
                fmt::format("the cluster configuration has no listener {}; its listeners are {}",
                            name, fmt::join(known, ", ")));
}

Result<document::Listener> choose_mechanism(const document::Listener& listener,
                                            const std::string& wanted) {
    for (auto& way : by_authentication(listener)) {
        if (wanted.empty() || to_lower(wanted) == way.authentication ||
            to_upper(wanted) == sasl_mechanism(way)) {
            return std::move(way);
        }
    }
    const auto offered = sasl_mechanisms(listener);
    return fail(ErrorKind::not_found,
                fmt::format("listener {} does not offer {}; it offers {}", listener.name, wanted,
                            offered.empty() ? "no SASL mechanism" : offered));
}

Result<Json::Value> client_settings(const AdminCluster& cluster,
                                    const ClientConfigOptions& options) {
    if (!is_client_format(options.format)) {
        return fail(ErrorKind::invalid, "the format must be java, librdkafka, kcat or python");
    }
    TRY(const auto document, cluster.document());
    TRY(const auto chosen, choose_listener(document, options));
    TRY(const auto listener, choose_mechanism(chosen, options.mechanism));
    if (!listener.authentication.empty() && options.user.empty()) {
        return fail(
            ErrorKind::not_found,
            fmt::format("listener {} requires authentication; specify a USER", listener.name));
    }
    const auto first = std::ranges::find(cluster.nodes, Role::kafka, &NodeIdentity::role);
    if (first == cluster.nodes.end()) {
        return fail(ErrorKind::not_found, "the cluster has no brokers yet; see `ballast status`");
    }
    Json::Value out;
    out["warnings"] = Json::Value(Json::arrayValue);
    CredentialFiles files;
    if (has_own_login(listener, document.security)) {
        const auto users = users_folder(cluster.folder);
        ClusterIssuer issuer(cluster);
        const auto found = UserAccounts(users, {}, issuer).files(options.user);
        TRY_VOID(check_credentials(options, listener, found, issuer, out["warnings"]));
        if (!uses_password(listener) && issuer.is_certificate_revoked(options.user)) {
            return fail(ErrorKind::not_found, revoked_certificate_warning(options.user));
        }
        if (found.folder) {
            TRY(files, read_credential_files(users / options.user));
        }
    }
    const bool shows_password = options.with_password && files.contains(kUserPassword);
    const auto client =
        options.directory.empty() ? cluster.folder : ClusterFolder{options.directory};
    TRY(auto bootstrap, bootstrap_servers_of(cluster, document.security, listener));
    const ClientLogin login{
        .bootstrap = std::move(bootstrap),
        .listener = listener,
        .authority = authority_of(cluster, document.security, listener, *first, client),
        .user = options.user,
        .folder = users_folder(client) / options.user,
        .password = shows_password ? std::string(trim(files.at(kUserPassword))) : "***",
        .realm = document.security.realm,
        .kafka_version = document.kafka.version};
    out["config"] = client_config_json(login, options.format);
    out["note"] = client_note(login, options.format);
    out["password_hidden"] = uses_password(listener) && !shows_password;
    if (options.with_files) {
        out["files"] = credential_files_json(files);
        if (listener.tls && login.authority == client.ca_certificate()) {
            TRY(const auto trusted, read_file(folder_with_ca(cluster.folder).ca_certificate()));
            out["ca_certificate"] = trusted;
        }
    }
    return out;
}

}  // namespace ballast
