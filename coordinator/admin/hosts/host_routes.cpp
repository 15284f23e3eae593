// The routes for joining, listing and removing hosts.
#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "coordinator/admin/hosts/host_requests.hpp"
#include "coordinator/admin/hosts/join_tokens.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/platform/hosts/first_nodes.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"

namespace ballast {
namespace {

std::string problem_of(const JoinedHost& host, const std::vector<std::string>& trusted) {
    if (!trusted.empty() && std::ranges::count(trusted, host.issuer) == 0) {
        return fmt::format(
            "it was away during a CA rotation; join it again with a token from `ballast "
            "join-token create --replace {}`",
            host.name);
    }
    return host.is_responding(SystemClock().wall()) ? host.report.problem
                                                    : "its host service is not responding";
}

api::HostEntry host_entry(const JoinedHost& host, const ClusterNodes& members) {
    const auto& programs = host.report.ballast;
    return {.name = host.name,
            .address = host.address,
            .rack = host.rack,
            .joined = !host.name.empty(),
            .nodes = members_at(members, host.address),
            .last_contact =
                host.last_contact ? api::Maybe(to_rfc3339(*host.last_contact)) : std::nullopt,
            .kafka_versions = host.report.kafka_versions,
            .java_version = host.report.java_version,
            .ballast = api::HostPrograms{.running = programs.running,
                                         .installed = programs.installed,
                                         .agent = programs.agent,
                                         .agent_sha256 = programs.agent_sha256,
                                         .coordinator_sha256 = programs.coordinator_sha256,
                                         .service_outdated = programs.is_service_outdated}};
}

Result<AdminAnswer> list_hosts(const AdminCluster& cluster, const AdminRequest& /*request*/) {
    const auto& folder = cluster.folder;
    TRY_VOID(check_runs_on_hosts(folder));
    TRY(const auto members, read_members(folder));
    TRY(auto hosts, read_joined_hosts(folder));
    std::vector<std::string> trusted;
    if (const auto authorities = read_authorities(folder)) {
        trusted = authorities->others;
        trusted.push_back(authorities->signing);
        std::ranges::transform(trusted, trusted.begin(), authority_digest);
    }
    api::HostList out{.members = to_json(members), .has_ca_key = is_present(folder.ca_key())};
    for (const auto& host : hosts) {
        auto& entry = out.hosts.emplace_back(host_entry(host, members));
        entry.problem = problem_of(host, trusted);
        if (const auto open = cluster.maintenances.find(host.name);
            open != cluster.maintenances.end()) {
            entry.maintenance = open->second;
        }
    }
    bool all_joined = true;
    for (const auto& node : members.nodes) {
        if (std::ranges::count(hosts, node.address, &JoinedHost::address) == 0) {
            all_joined = false;
            hosts.push_back({.name = {}, .address = node.address});
            out.hosts.emplace_back(host_entry(hosts.back(), members));
        }
    }
    out.node_control = out.has_ca_key && all_joined ? "coordinator" : "bundles";
    out.missing_hosts = std::max(0, expected_hosts(folder) - static_cast<int>(hosts.size()));
    if (is_present(folder.root / kMembersChanged)) {
        out.changed_members = to_json(members);
    }
    return AdminAnswer{.body = api::write(out)};
}

// The handler authenticates the caller itself, by a join token or a host's certificate.
AdminRoute open_to_hosts(AdminRoute route) {
    route.api.route.least = http::Role::none;
    route.api.route.only_reads = true;
    return route;
}

}  // namespace

Result<AdminAnswer> remove_host(const AdminCluster& cluster, const AdminRequest& request) {
    const auto& folder = cluster.folder;
    TRY_VOID(check_runs_on_hosts(folder));
    TRY(const auto lock, lock_hosts(folder));
    TRY(auto host, read_host(folder, request.http.parameters.at("host")));
    TRY(const auto members, read_members(folder));
    if (const auto nodes = members_at(members, host.address); !nodes.empty()) {
        return fail(
            ErrorKind::refused,
            fmt::format("host {} still runs {}; remove its nodes with `ballast scale` first",
                        host.name, join(nodes, ", ")),
            "HOST_HAS_NODES");
    }
    add_report(folder, host);
    // A lost host can never finish, so only one that responds is waited for.
    if (!host.requests.empty() && is_present(folder.root / kMembersChanged) &&
        host.is_responding(SystemClock().wall())) {
        return fail(ErrorKind::refused,
                    fmt::format("host {} has not removed {} yet; `ballast hosts` shows any problem",
                                host.name, host.requests.begin()->first),
                    "HOST_HAS_NODES");
    }
    TRY_VOID(host.is_unused ? Result<void>() : note_password_holder(folder, host.name));
    TRY_VOID(forget_host(folder, host.name));
    return AdminAnswer{.body = api::write(api::RemovedHost{host.name}),
                       .event = "removed host " + host.name};
}

std::vector<AdminRoute> host_routes() {
    auto removal =
        admin_route("DELETE", "/v1/hosts/{host}", remove_host, "removeHost",
                    "Removes a host that has no nodes, and revokes its access", "RemovedHost");
    removal.api.path = {{.name = "host", .description = "The name of the host."}};
    std::vector<AdminRoute> routes{
        admin_route("GET", "/v1/hosts", list_hosts, "listHosts",
                    "Lists the hosts with their nodes and software", "HostList"),
        std::move(removal),
        admin_route("POST", "/v1/join-tokens", create_join_token, "createJoinToken",
                    "Creates a token with which hosts can join", "JoinToken", "JoinTokenRequest"),
        admin_route("DELETE", "/v1/join-tokens", revoke_join_tokens, "revokeJoinTokens",
                    "Revokes all join tokens", "RevokedJoinTokens"),
        open_to_hosts(admin_route("GET", "/v1/join", get_join_authority, "getJoinAuthority",
                                  "Returns the CA certificates that a join token pins",
                                  "JoinAuthority")),
        open_to_hosts(admin_route("POST", "/v1/join", join_host, "joinHost",
                                  "Joins a host; needs a join token", "JoinResult", "JoinRequest")),
        open_to_hosts(admin_route(
            "POST", "/v1/host/assignment", pull_assignment, "pullAssignment",
            "Takes the report of a host and returns its assignment; needs its certificate",
            "HostPull", "HostPullRequest")),
        open_to_hosts(admin_route("POST", "/v1/host/certificate", sign_for_host, "signForHost",
                                  "Signs a key of a host or of its node; needs its certificate",
                                  "HostCertificate", "HostCertificateRequest"))};
    for (auto& route : routes) {
        if (route.api.route.method ==
            "POST") {  // Each returns a token, a certificate or a password.
            route.api.session_refusal = coordinator::kSessionGetsNoCredential;
        }
        route.needs_coordinator_state = true;
    }
    routes.push_back(
        admin_route("POST", "/v1/update", request_update, "requestUpdate",
                    "Asks each host that has this version of Ballast installed to "
                    "restart its host service and its coordinator, if they run other programs",
                    "UpdateRequest", "UpdateRequest"));
    routes.back().needs_coordinator_state = true;
    return routes;
}

}  // namespace ballast
