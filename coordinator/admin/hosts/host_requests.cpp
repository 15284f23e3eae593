#include "coordinator/admin/hosts/host_requests.hpp"

#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>

#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/document/members.hpp"
#include "common/net/address.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/platform/hosts/host_nodes.hpp"
#include "coordinator/platform/hosts/host_placement.hpp"

namespace ballast {
namespace {

constexpr std::size_t kJoinSecretBytes = 32;
constexpr std::int64_t kUsualTokenSeconds = 3600;
constexpr std::int64_t kMostTokenSeconds = 86400;
constexpr std::size_t kMostJoinTokens = 2000;
constexpr std::size_t kLongestRack = 255;

struct JoinToken {
    WallTime expires;
    std::string replaces;  // the only host that may use it; empty: any that has not joined
};

// Backups leave this directory out, so a restore cannot bring a used token back.
std::filesystem::path join_tokens(const ClusterFolder& folder) {
    return folder.coordinator().run() / "join-tokens";
}

Result<JoinToken> read_join_token(const std::filesystem::path& file) {
    TRY(const auto text, read_file(file));
    TRY(const auto root, parse_json(text));
    const JsonView view(root);
    JoinToken token;
    TRY(const auto expires, view.string("expires"));
    TRY(token.expires, parse_rfc3339(expires));
    TRY(token.replaces, view.string("replaces"));
    return token.expires > SystemClock().wall() ? Result<JoinToken>(token)
                                                : fail(ErrorKind::refused, "it has expired");
}

// Returns the number of tokens that are left.
std::size_t drop_expired_tokens(const ClusterFolder& folder) {
    std::size_t left = 0;
    std::error_code ignored;
    for (const auto& entry : std::filesystem::directory_iterator(join_tokens(folder), ignored)) {
        if (read_join_token(entry.path())) {
            ++left;
        } else {
            std::filesystem::remove(entry.path(), ignored);
        }
    }
    return left;
}

// Only the public key is taken from the signing request. The caller decides the subject and names.
Result<std::string> sign_request(const ClusterFolder& folder, tls::CertificateRequest wanted,
                                 const JsonView& body) {
    TRY(const auto text, body.string("signing_request"));
    if (text.empty()) {
        return fail(ErrorKind::invalid, "/signing_request: must not be empty");
    }
    wanted.signing_request = text;
    return sign_certificate(folder, std::move(wanted), SystemClock().wall());
}

// A host's certificate has no role, so the APIs of the coordinator and the agents refuse it.
Result<std::string> certify_host(const ClusterFolder& folder, JoinedHost& host,
                                 const JsonView& body) {
    TRY(const auto authorities, read_authorities(folder));
    host.issuer = authority_digest(authorities.signing);
    return sign_request(folder, {.name = host.subject, .role = tls::Role::none}, body);
}

Result<JoinedHost> read_joining_host(const AdminRequest& request) {
    const JsonView view(request.body);
    JoinedHost host;
    TRY(host.name, view.string("host"));
    TRY(host.address, view.string_or("address", request.http.peer.address));
    TRY(host.rack, view.string_or("rack", ""));
    TRY(const auto report, view.object("report"));
    TRY(host.report, parse_host_report(report));
    if (!is_host_name(host.name)) {
        return fail(ErrorKind::invalid,
                    "the host name must have at most 63 characters from a-z, 0-9 and -; choose one "
                    "with --host-name");
    }
    TRY_VOID(check_address(host.address));
    if (host.rack.size() > kLongestRack || trim(host.rack) != host.rack ||
        std::ranges::any_of(host.rack, [](unsigned char c) { return c < ' ' || c == 0x7F; })) {
        return fail(ErrorKind::invalid,
                    "the rack must have at most 255 characters, without control characters or "
                    "surrounding spaces");
    }
    return host;
}

// A host that joins again keeps its rack and its open requests.
Result<void> check_not_taken(const ClusterFolder& folder, const JoinToken& token,
                             JoinedHost& host) {
    if (!token.replaces.empty() && token.replaces != host.name) {
        return fail(
            ErrorKind::refused,
            fmt::format("this token is only for host {0}; add `--host-name {0}`", token.replaces));
    }
    TRY(const auto hosts, read_joined_hosts(folder));
    for (const auto& other : hosts) {
        if (other.name != host.name && other.address != host.address) {
            continue;
        }
        if (other.name != token.replaces) {
            return fail(ErrorKind::refused,
                        fmt::format("host {0} has already joined with the address {1}; choose "
                                    "another --host-name and --address, or replace that host with "
                                    "a token from `ballast join-token create --replace {0}`",
                                    other.name, other.address));
        }
        if (other.address != host.address) {
            return fail(ErrorKind::refused,
                        fmt::format("the address of host {0} cannot change; add `--address {1}`",
                                    other.name, other.address));
        }
        host.requests = other.requests;
        host.rack = host.rack.empty() ? other.rack : host.rack;
    }
    return {};
}

// The members at the host's address become its nodes. An empty host must create them.
Result<void> adopt_members(const AdminCluster& cluster, bool installed, JoinedHost& host) {
    TRY(const auto document, cluster.document());
    for (const auto& node : cluster.nodes) {
        if (node.address != host.address) {
            continue;
        }
        if (const auto rack = node.role == Role::kafka ? rack_of_broker(document, node.id) : "";
            !rack.empty()) {
            if (!host.rack.empty() && host.rack != rack) {
                return fail(ErrorKind::refused,
                            fmt::format("{0} on this host is in rack {1}; add `--rack {1}`",
                                        node.name, rack));
            }
            host.rack = rack;
        }
        if (installed) {
            continue;
        }
        if (const auto missing = missing_software(host, document.kafka.version); !missing.empty()) {
            return fail(ErrorKind::refused, fmt::format("cannot run {}: {}", node.name, missing));
        }
        if (auto& requests = host.requests[node.name]; requests.state != kWantStopped) {
            requests = {.state = kWantRunning, .state_id = new_request_id()};
        }
    }
    return {};
}

// Tokens and sessions always have a role, so a name without one comes from a certificate.
Result<JoinedHost> calling_host(const ClusterFolder& folder, const AdminRequest& request) {
    const auto& peer = request.http.peer;
    TRY(const auto name, JsonView(request.body).string("host"));
    auto host = read_host(folder, name);
    if (!host && host.error().kind != ErrorKind::not_found) {
        return host;
    }
    if (!host || peer.role != http::Role::none || peer.name.empty() || peer.name != host->subject) {
        return fail(ErrorKind::refused,
                    "the client certificate does not belong to a joined host of this name; if the "
                    "host was removed or replaced, run `ballast join` on it with a new token",
                    "HOST_NOT_JOINED");
    }
    return host;
}

std::vector<std::string> certificate_names(const document::Document& document,
                                           const ClusterNode& node) {
    NodeIdentity identity;
    identity.role = node.role;
    identity.id = node.id;
    identity.name = node.name;
    identity.address = node.address;
    auto names = names_for_clients(document, {identity})[node.name];
    names.insert(names.begin(), {node.name, node.address});
    std::ranges::transform(names, names.begin(), certificate_name);
    return names;
}

// It changes whenever the assignment may have, and costs no more than a few stat calls.
std::string assignment_version(const ClusterFolder& folder, const JoinedHost& host) {
    auto facts = host.subject + to_json(to_json_value(host.requests));
    for (const auto& file :
         {folder.document(), folder.root / "nodes.json", folder.root / kMembersChanged,
          folder.ca_certificate(), folder.ca_key(), folder.pki() / kReplicationPassword}) {
        struct stat status{};
        if (::stat(file.c_str(), &status) == 0) {
            facts += fmt::format(" {} {} {}.{}", status.st_ino, status.st_size,
                                 status.st_mtim.tv_sec, status.st_mtim.tv_nsec);
        }
    }
    return sha256_hex(facts);
}

Result<Json::Value> assignment_of(const AdminCluster& cluster, const JoinedHost& host) {
    const auto& folder = cluster.folder;
    Json::Value out;
    TRY(out["trusted_cas"], read_file(folder.ca_certificate()));
    TRY(const auto authorities, read_authorities(folder));
    out["signing_ca"] = authorities.signing;
    out["requests"] = to_json_value(host.requests);
    out["nodes"] = Json::arrayValue;
    TRY(const auto members, read_members(folder));
    const auto own = members_at(members, host.address);
    if (own.empty() && host.requests.empty()) {
        return out;
    }
    TRY(const auto document, cluster.document());
    for (const auto& name : own) {
        auto& node = out["nodes"].append(Json::objectValue);
        node["name"] = name;
        node["certificate_names"] = text_array(certificate_names(document, *members.named(name)));
    }
    out["members"] = to_json(members);
    out["members_changed"] = is_present(folder.root / kMembersChanged);
    out["configuration"] = document::to_yaml(document);
    if (const auto password = find_replication_password(folder); password && !own.empty()) {
        out["replication_password"] = *password;
    }
    return out;
}

bool forget_removed_nodes(JoinedHost& host) {
    const auto before = host;
    return std::erase_if(host.requests, [&](const auto& entry) {
               return entry.second.state == kWantRemoved && before.has_done(entry.first);
           }) > 0;
}

}  // namespace

Result<void> check_runs_on_hosts(const ClusterFolder& folder) {
    return coordinator::is_host_installation(folder)
               ? Result<void>()
               : fail(ErrorKind::refused,
                      "this cluster was not installed from host bundles, so it has no hosts to "
                      "join or list",
                      "NOT_ON_HOSTS");
}

std::string authority_digest(const std::string& certificate) {
    return sha256_hex(trim(certificate));
}

Result<AdminAnswer> create_join_token(const AdminCluster& cluster, const AdminRequest& request) {
    const auto& folder = cluster.folder;
    const JsonView view(request.body);
    TRY_VOID(view.only({"ttl_seconds", "replace"}));
    TRY(const auto seconds, view.integer_or("ttl_seconds", kUsualTokenSeconds));
    TRY(const auto replaces, view.string_or("replace", ""));
    if (seconds < 1 || seconds > kMostTokenSeconds) {
        return fail(ErrorKind::invalid,
                    fmt::format("/ttl_seconds: must be from 1 to {}", kMostTokenSeconds));
    }
    TRY_VOID(check_runs_on_hosts(folder));
    if (!is_present(folder.ca_key())) {
        return fail(ErrorKind::refused,
                    "the coordinator does not have the CA key, so it cannot sign certificates for "
                    "hosts; run `ballast secrets import` where you created the host bundles",
                    "CA_KEY_MISSING");
    }
    TRY_VOID(load_authority(folder));
    if (!replaces.empty()) {
        TRY_VOID(read_host(folder, replaces));
    }
    TRY(const auto trusted, read_file(folder.ca_certificate()));
    TRY(const auto members, read_members(folder));
    TRY(const auto lock, lock_hosts(folder));
    TRY_VOID(make_folders(join_tokens(folder), kPrivateFolder));
    if (drop_expired_tokens(folder) >= kMostJoinTokens) {
        return fail(ErrorKind::refused,
                    fmt::format("{} join tokens are unused; use them or wait until they expire",
                                kMostJoinTokens));
    }
    const auto secret = random_hex(kJoinSecretBytes);
    const auto expires = to_rfc3339(SystemClock().wall() + std::chrono::seconds(seconds));
    Json::Value stored;
    stored["expires"] = expires;
    stored["replaces"] = replaces;
    TRY_VOID(write_file_durably(join_tokens(folder) / sha256_hex(secret), to_json(stored),
                                kPrivateFile));
    Json::Value out;
    out["token"] = fmt::format("{}.{}", sha256_hex(trusted), secret);
    out["url"] = "https://" + with_port(members.coordinator, ports::kCoordinatorTls);
    out["expires"] = expires;
    return AdminAnswer{
        .body = std::move(out),
        .event = fmt::format("created a join token{} that expires at {}",
                             replaces.empty() ? "" : " for host " + replaces, expires)};
}

Result<AdminAnswer> get_join_authority(const AdminCluster& cluster,
                                       const AdminRequest& /*request*/) {
    TRY_VOID(check_runs_on_hosts(cluster.folder));
    Json::Value out;
    out["cluster"] = cluster.name;
    const auto imported = read_file(cluster.folder.ca_certificate());
    TRY(out["trusted_cas"],
        imported ? imported : read_file(cluster.folder.coordinator().ca_certificate()));
    return AdminAnswer{.body = std::move(out)};
}

Result<AdminAnswer> join_host(const AdminCluster& cluster, const AdminRequest& request) {
    const auto& folder = cluster.folder;
    const JsonView view(request.body);
    TRY_VOID(
        view.only({"secret", "host", "address", "rack", "installed", "signing_request", "report"}));
    TRY_VOID(check_runs_on_hosts(folder));
    TRY(const auto secret, view.string("secret"));
    const auto file = join_tokens(folder) / sha256_hex(secret);
    TRY(const auto lock, lock_hosts(folder));
    const auto token = read_join_token(file);
    if (!token) {
        return fail(ErrorKind::refused,
                    "the join token is wrong, has expired or was already used; create a new one "
                    "with `ballast join-token create`",
                    "JOIN_TOKEN_INVALID");
    }
    TRY(auto host, read_joining_host(request));
    TRY(const bool installed, view.boolean_or("installed", false));
    TRY_VOID(check_not_taken(folder, *token, host));
    TRY_VOID(adopt_members(cluster, installed, host));
    host.subject = "host-" + random_hex(kJoinSecretBytes / 2);
    Json::Value out;
    TRY(out["certificate"], certify_host(folder, host, view));
    out["host"] = host.name;
    out["address"] = host.address;
    out["rack"] = host.rack;
    // A refused request leaves the token usable. From here on, not even a crash does.
    TRY_VOID(write_file_durably(file, "", kPrivateFile));
    TRY_VOID(save_report(folder, host.name, host.report));
    TRY_VOID(save_host(folder, host));
    return AdminAnswer{.body = std::move(out),
                       .event = fmt::format("host {} joined{} with the address {}", host.name,
                                            token->replaces.empty() ? "" : " again", host.address)};
}

Result<AdminAnswer> pull_assignment(const AdminCluster& cluster, const AdminRequest& request) {
    // Each pull is a TLS handshake. Large clusters pull less often, at 100 per second in total.
    constexpr std::size_t kLeastIntervalMs = 1000;
    constexpr std::size_t kMsPerNode = 10;
    const auto& folder = cluster.folder;
    const JsonView view(request.body);
    TRY_VOID(view.only({"host", "version", "report"}));
    TRY(auto host, calling_host(folder, request));
    TRY(const auto known, view.string_or("version", ""));
    TRY(const auto reported, view.object("report"));
    TRY(const auto report, parse_host_report(reported));
    TRY_VOID(save_report(folder, host.name, report));
    host.report = report;
    if (forget_removed_nodes(host)) {
        TRY(const auto lock, lock_hosts(folder));
        TRY(host, calling_host(folder, request));
        host.report = report;
        forget_removed_nodes(host);
        TRY_VOID(save_host(folder, host));
    }
    Json::Value out;
    // The version is taken first, so a change in between only causes one more transfer.
    const auto version = assignment_version(folder, host);
    out["version"] = version;
    out["interval_ms"] =
        Json::UInt64{std::max(kLeastIntervalMs, cluster.nodes.size() * kMsPerNode)};
    if (version != known) {
        TRY(out["assignment"], assignment_of(cluster, host));
    }
    return AdminAnswer{.body = std::move(out)};
}

Result<AdminAnswer> sign_for_host(const AdminCluster& cluster, const AdminRequest& request) {
    const auto& folder = cluster.folder;
    const JsonView view(request.body);
    TRY_VOID(view.only({"host", "node", "signing_request"}));
    TRY(auto host, calling_host(folder, request));
    TRY(const auto name, view.string_or("node", ""));
    Json::Value out;
    if (name.empty()) {
        TRY(const auto lock, lock_hosts(folder));
        TRY(host, calling_host(folder, request));
        TRY(out["certificate"], certify_host(folder, host, view));
        TRY_VOID(save_host(folder, host));
        return AdminAnswer{.body = std::move(out)};
    }
    TRY(const auto members, read_members(folder));
    const auto* const node = members.named(name);
    if (node == nullptr || node->address != host.address) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is not a node of host {}", name, host.name));
    }
    TRY(const auto document, cluster.document());
    TRY(out["certificate"], sign_request(folder,
                                         {.name = name,
                                          .role = tls::Role::node,
                                          .addresses = certificate_names(document, *node)},
                                         view));
    return AdminAnswer{.body = std::move(out)};
}

}  // namespace ballast
