#include "coordinator/admin/hosts/host_requests.hpp"

#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>

#include "common/base/bytes.hpp"
#include "common/base/program_checksum.hpp"
#include "common/base/text.hpp"
#include "common/base/version.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/document/members.hpp"
#include "common/net/address.hpp"
#include "common/net/look_up.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/admin/hosts/join_tokens.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/platform/hosts/first_nodes.hpp"
#include "coordinator/platform/hosts/host_certificates.hpp"
#include "coordinator/platform/hosts/host_nodes.hpp"
#include "coordinator/platform/hosts/host_placement.hpp"
#include "coordinator/state/newest_version.hpp"

namespace ballast {
namespace {

constexpr std::size_t kLongestRack = 255;

// Only the public key is taken from the signing request. The caller decides the subject and names.
Result<std::string> sign_request(const ClusterFolder& folder, tls::CertificateRequest wanted,
                                 const std::string& text) {
    if (text.empty()) {
        return fail(ErrorKind::invalid, "/signing_request: must not be empty");
    }
    wanted.signing_request = text;
    return sign_certificate(folder, std::move(wanted), SystemClock().wall());
}

// A host's certificate has no role, so the APIs of the coordinator and the agents refuse it.
Result<std::string> certify_host(const ClusterFolder& folder, JoinedHost& host,
                                 const std::string& signing_request) {
    TRY(const auto authorities, read_authorities(folder));
    host.issuer = authority_digest(authorities.signing);
    TRY(host.certificate,
        sign_request(folder, {.name = host.subject, .role = tls::Role::none}, signing_request));
    return host.certificate;
}

Result<JoinedHost> read_joining_host(const AdminRequest& request) {
    const JsonView view(request.body);
    JoinedHost host;
    TRY(host.name, view.string("host"));
    TRY(host.address, view.string_or("address", request.http.peer.address));
    TRY(host.rack, view.string_or("rack", ""));
    TRY_VOID(view.object("report"));
    TRY(host.report, parse_host_report(request.body["report"]));
    TRY_VOID(check_host_identity(host));
    TRY(const bool resolves, view.boolean_or("check_address", false));
    if (const auto found =
            resolves ? run_here(look_up(host.address, std::chrono::seconds{5})) : Addresses();
        !found) {
        return fail(ErrorKind::refused,
                    fmt::format("the coordinator cannot resolve this host's address ({}); correct "
                                "--address or your DNS",
                                found.error().message),
                    "HOST_CHECK_FAILED");
    }
    return host;
}

// Whoever claims the address of a member gets its secrets, so that takes the member's key or a
// token that was made for it. A token for a node becomes one for this host.
Result<void> check_owns_nodes(const AdminCluster& cluster, const http::Peer& peer,
                              const JoinedHost& host, JoinToken& token) {
    const auto claimed = std::ranges::find(cluster.nodes, host.address, &NodeIdentity::address);
    const auto is_there = [&](const std::string& name) {
        const auto node = std::ranges::find(cluster.nodes, name, &NodeIdentity::name);
        return node != cluster.nodes.end() && node->address == host.address;
    };
    if (read_host(cluster.folder, token.replaces)) {
        return {};  // check_not_taken() keeps it to that host's address.
    }
    if (is_there(token.replaces)) {
        token.replaces = host.name;
        return {};
    }
    if (claimed == cluster.nodes.end() || (peer.role == http::Role::node && is_there(peer.name))) {
        return {};
    }
    return fail(
        ErrorKind::refused,
        fmt::format(
            "{0} is the address of {1}, and this host has not shown that node's key; check "
            "--address and --dir, or use a token from `ballast join-token create --replace {1}`",
            host.address, claimed->name),
        "ADDRESS_TAKEN");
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
            return fail(
                ErrorKind::refused,
                fmt::format(
                    "the address of host {0} cannot change; add `--address {1}`, or if that "
                    "address is wrong, run `ballast hosts remove {0}` and join with a new token",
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

std::vector<std::string> names_to_certify(const document::Document& document,
                                          const ClusterNode& node, const JoinedHost& host) {
    auto names = certificate_names(document, node);
    if (const auto requests = host.requests.find(node.name); requests != host.requests.end()) {
        for (const auto& name : requests->second.new_names) {
            if (std::ranges::count(names, name) == 0) {
                names.push_back(name);
            }
        }
    }
    return names;
}

// It changes whenever the assignment may have, and costs no more than a few stat calls.
std::string assignment_version(const ClusterFolder& folder, const JoinedHost& host) {
    auto facts = host.subject + to_json(to_json_value(host.requests));
    for (const auto& file :
         {folder.document(), folder.root / file_name::kNodes, folder.root / kMembersChanged,
          folder.ca_certificate(), folder.ca_key(), folder.pki() / kReplicationPassword}) {
        struct stat status{};
        if (::stat(file.c_str(), &status) == 0) {
            facts += fmt::format(" {} {} {}.{}", status.st_ino, status.st_size,
                                 status.st_mtim.tv_sec, status.st_mtim.tv_nsec);
        }
    }
    return sha256_hex(facts);
}

Result<api::HostAssignment> assignment_of(const AdminCluster& cluster, const JoinedHost& host) {
    const auto& folder = cluster.folder;
    api::HostAssignment out;
    TRY(out.trusted_cas, read_file(folder.ca_certificate()));
    TRY(const auto authorities, read_authorities(folder));
    out.signing_ca = authorities.signing;
    for (const auto& [node, one] : host.requests) {
        out.requests.push_back({.node = node,
                                .state = one.state,
                                .state_id = one.state_id,
                                .purge = one.purge,
                                .loss_id = one.loss_id,
                                .new_names = api::if_any(one.new_names),
                                .renewal_id = one.renewal_id});
    }
    TRY(const auto members, read_members(folder));
    const auto own = members_at(members, host.address);
    if (own.empty() && host.requests.empty()) {
        return out;
    }
    TRY(const auto document, cluster.document());
    for (const auto& name : own) {
        out.nodes.push_back({name, names_to_certify(document, *members.named(name), host)});
    }
    out.members = to_json(members);
    out.members_changed = is_present(folder.root / kMembersChanged);
    out.configuration = document::to_yaml(document);
    if (const auto password = find_replication_password(folder); password && !own.empty()) {
        out.replication_password = *password;
    }
    return out;
}

std::filesystem::path update_request_file(const ClusterFolder& folder) {
    return folder.coordinator().run() / "update-request.json";
}

// A request expires, so that a package which is installed much later restarts nothing.
void add_update_request(const ClusterFolder& folder, api::HostPull& pull) {
    constexpr std::chrono::minutes kUpdateLifetime{5};
    const auto stored = parse_json(read_file(update_request_file(folder)).value_or(""))
                            .value_or(Json::Value(Json::objectValue));
    const JsonView view(stored);
    const auto at = parse_rfc3339(view.string("at").value_or(""));
    pull.update_to = "";
    if (at && std::chrono::abs(SystemClock().wall() - *at) < kUpdateLifetime) {
        pull.update_to = view.string("version").value_or("");
        pull.update_id = view.string("id").value_or("");
        pull.allow_downgrade = view.boolean_or("allow_downgrade", false).value_or(false);
        pull.coordinator_sha256 = own_checksum();
    }
}

bool forget_removed_nodes(JoinedHost& host) {
    const auto before = host;
    return std::erase_if(host.requests, [&](const auto& entry) {
               return entry.second.state == kWantRemoved && before.has_done(entry.first);
           }) > 0;
}

}  // namespace

// Tokens and sessions always have a role, so a name without one comes from a certificate.
Result<JoinedHost> calling_host(const ClusterFolder& folder, const http::Peer& peer,
                                const std::string& name) {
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

Result<void> check_runs_on_hosts(const ClusterFolder& folder) {
    return is_host_installation(folder)
               ? Result<void>()
               : fail(ErrorKind::refused,
                      "this cluster does not run on several hosts, so it has no hosts to "
                      "join or list",
                      "NOT_ON_HOSTS");
}

Result<void> check_host_identity(const JoinedHost& host) {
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
    return {};
}

std::string authority_digest(const std::string& certificate) {
    return sha256_hex(trim(certificate));
}

Result<AdminAnswer> get_join_authority(const AdminCluster& cluster, const AdminRequest& request) {
    TRY_VOID(check_runs_on_hosts(cluster.folder));
    api::JoinAuthority out{.cluster = cluster.name,
                           .time = to_rfc3339(SystemClock().wall(), true),
                           .address = request.http.peer.address};
    const auto imported = read_file(cluster.folder.ca_certificate());
    TRY(out.trusted_cas,
        imported ? imported : read_file(cluster.folder.coordinator().ca_certificate()));
    return AdminAnswer{.body = api::write(out)};
}

Result<AdminAnswer> join_host(const AdminCluster& cluster, const AdminRequest& request) {
    const auto& folder = cluster.folder;
    const JsonView view(request.body);
    TRY_VOID(view.only({"secret", "host", "address", "rack", "installed", "signing_request",
                        "report", "check_address"}));
    TRY_VOID(check_runs_on_hosts(folder));
    TRY(const auto secret, view.string("secret"));
    TRY_VOID(find_join_token(folder, secret));
    TRY(auto host, read_joining_host(request));
    TRY(const auto lock, lock_hosts(folder));
    TRY(auto token, find_join_token(folder, secret));
    TRY(const bool installed, view.boolean_or("installed", false));
    const auto owns_nodes = check_owns_nodes(cluster, request.http.peer, host, token);
    TRY_VOID(check_not_taken(folder, token, host));
    TRY_VOID(owns_nodes);
    TRY_VOID(check_first_host(folder, host));
    TRY_VOID(adopt_members(cluster, installed, host));
    host.subject = new_host_subject();
    host.is_unused = !installed && token.replaces.empty() && host.requests.empty();
    api::JoinResult out{.host = host.name, .address = host.address, .rack = host.rack};
    TRY(const auto signing_request, view.string("signing_request"));
    TRY(out.certificate, certify_host(folder, host, signing_request));
    // A refused request leaves the token usable. From here on, not even a crash does.
    if (!token.is_reusable) {
        TRY_VOID(use_up_join_token(folder, secret));
    }
    TRY_VOID(save_report(folder, host.name, host.report));
    TRY_VOID(save_host(folder, host));
    TRY(const auto joined, read_joined_hosts(folder));
    if (const int expected = expected_hosts(folder); expected > 0) {
        out.missing_hosts = std::max(0, expected - static_cast<int>(joined.size()));
    }
    return AdminAnswer{.body = api::write(out),
                       .event = fmt::format("host {} joined{} with the address {}", host.name,
                                            token.replaces.empty() ? "" : " again", host.address)};
}

Result<AdminAnswer> pull_assignment(const AdminCluster& cluster, const AdminRequest& request) {
    // Each pull is a TLS handshake. Large clusters pull less often, at 100 per second in total.
    constexpr std::int64_t kLeastIntervalMs = 1000;
    constexpr std::int64_t kMsPerNode = 10;
    const auto& folder = cluster.folder;
    const JsonView view(request.body);
    TRY_VOID(view.only({"host", "version", "report"}));
    TRY(const auto name, view.string("host"));
    TRY(auto host, calling_host(folder, request.http.peer, name));
    TRY(const auto known, view.string_or("version", ""));
    TRY_VOID(view.object("report"));
    TRY(const auto report, parse_host_report(request.body["report"]));
    TRY_VOID(save_report(folder, host.name, report));
    host.report = report;
    if (forget_removed_nodes(host)) {
        TRY(const auto lock, lock_hosts(folder));
        TRY(host, calling_host(folder, request.http.peer, name));
        host.report = report;
        forget_removed_nodes(host);
        TRY_VOID(save_host(folder, host));
    }
    TRY(const bool has_placed,
        expected_hosts(folder) == 0 ? false : place_first_nodes(folder, SystemClock().wall()));
    // The version is taken first, so a change in between only causes one more transfer.
    api::HostPull out{
        .version = assignment_version(folder, host),
        .coordinator_version = std::string(version()),
        .interval_ms = std::max(kLeastIntervalMs, std::ssize(cluster.nodes) * kMsPerNode)};
    add_update_request(folder, out);
    if (out.version != known) {
        TRY(out.assignment, assignment_of(cluster, host));
        if (host.is_unused && !out.assignment->nodes.empty()) {
            TRY(const auto lock, lock_hosts(folder));
            TRY(host, calling_host(folder, request.http.peer, name));
            host.is_unused = false;
            TRY_VOID(save_host(folder, host));
        }
    }
    return AdminAnswer{
        .body = api::write(out),
        .event = has_placed ? "enough hosts have joined, so the nodes are starting" : ""};
}

Result<AdminAnswer> request_update(const AdminCluster& cluster, const AdminRequest& request) {
    constexpr std::size_t kLongestVersion = 64;
    TRY(const auto body, api::read_request<api::UpdateRequest>(request.body));
    const auto& wanted = body.version;
    if (wanted.empty() || wanted.size() > kLongestVersion ||
        !std::ranges::all_of(wanted, [](unsigned char c) {
            return std::isalnum(c) != 0 || c == '.' || c == '-' || c == '+';
        })) {
        return fail(ErrorKind::invalid, "/version: must be a version such as 0.3.0");
    }
    TRY_VOID(check_runs_on_hosts(cluster.folder));
    if (!*body.allow_downgrade && is_newer_version(version(), wanted)) {
        return fail(ErrorKind::refused,
                    fmt::format("the coordinator runs Ballast {}, which is newer than {}; set "
                                "/allow_downgrade to true to go back on purpose",
                                version(), wanted),
                    "DOWNGRADE_REFUSED");
    }
    auto stored = request.body;
    stored["id"] = new_request_id();
    stored["at"] = to_rfc3339(SystemClock().wall());
    TRY_VOID(
        write_file_durably(update_request_file(cluster.folder), to_json(stored), kPrivateFile));
    return AdminAnswer{.body = request.body, .event = "asked the hosts to run Ballast " + wanted};
}

Result<AdminAnswer> sign_for_host(const AdminCluster& cluster, const AdminRequest& request) {
    const auto& folder = cluster.folder;
    TRY(const auto body, api::read_request<api::HostCertificateRequest>(request.body));
    TRY(auto host, calling_host(folder, request.http.peer, body.host));
    const auto& name = *body.node;
    api::HostCertificate out;
    if (name.empty()) {
        TRY(const auto lock, lock_hosts(folder));
        TRY(host, calling_host(folder, request.http.peer, body.host));
        TRY(out.certificate, certify_host(folder, host, body.signing_request));
        TRY_VOID(save_host(folder, host));
        return AdminAnswer{.body = api::write(out)};
    }
    TRY(const auto members, read_members(folder));
    const auto* const node = members.named(name);
    if (node == nullptr || node->address != host.address) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is not a node of host {}", name, host.name));
    }
    TRY(const auto document, cluster.document());
    TRY(out.certificate, sign_request(folder,
                                      {.name = name,
                                       .role = tls::Role::node,
                                       .addresses = names_to_certify(document, *node, host)},
                                      body.signing_request));
    return AdminAnswer{.body = api::write(out)};
}

}  // namespace ballast
