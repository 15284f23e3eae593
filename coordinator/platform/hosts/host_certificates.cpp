#include "coordinator/platform/hosts/host_certificates.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/net/address.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"

namespace ballast {

Result<void> request_new_certificates(const ClusterFolder& folder,
                                      const std::vector<std::string>& nodes) {
    TRY(const auto lock, lock_hosts(folder));
    TRY(const auto members, read_members(folder));
    TRY(auto hosts, read_joined_hosts(folder));
    for (const auto& name : nodes) {
        const auto* const node = members.named(name);
        const auto host = node == nullptr
                              ? hosts.end()
                              : std::ranges::find(hosts, node->address, &JoinedHost::address);
        if (host == hosts.end()) {
            return fail(ErrorKind::refused,
                        fmt::format("the host of {} has not joined, so it cannot get a new "
                                    "certificate; run `ballast join-token create`",
                                    name));
        }
        host->requests[name].renewal_id = new_request_id();
    }
    for (const auto& host : hosts) {
        TRY_VOID(save_host(folder, host));
    }
    return {};
}

std::vector<std::string> certificate_names(const document::Document& document,
                                           const ClusterNode& node) {
    const NodeIdentity identity{
        .role = node.role, .id = node.id, .name = node.name, .address = node.address};
    auto names = names_for_clients(document, {identity})[node.name];
    names.insert(names.begin(), {node.name, node.address});
    std::ranges::transform(names, names.begin(), certificate_name);
    return names;
}

Result<void> certify_new_names(const ClusterFolder& folder, const std::string& name,
                               const document::Document& next, WallTime now) {
    TRY(const auto lock, lock_hosts(folder));
    TRY(const auto members, read_members(folder));
    TRY(auto hosts, read_joined_hosts(folder));
    const auto* const node = members.named(name);
    const auto host = node == nullptr
                          ? hosts.end()
                          : std::ranges::find(hosts, node->address, &JoinedHost::address);
    if (node == nullptr || host == hosts.end()) {
        return {};
    }
    TRY(const auto current, read_cluster_document(folder));
    const auto certified = certificate_names(current, *node);
    auto names = certificate_names(next, *node);
    std::erase_if(names, [&](const auto& one) { return std::ranges::count(certified, one) != 0; });
    auto& requests = host->requests[name];
    if (requests.new_names != names) {
        requests.new_names = names;
        if (!names.empty()) {
            requests.renewal_id = new_request_id();
        }
        TRY_VOID(save_host(folder, *host));
    }
    if (names.empty() || host->report.done[name].renewal_id == requests.renewal_id) {
        return {};
    }
    const auto missing = fmt::format("host {} has not installed a certificate for {} yet",
                                     host->name, join(names, ", "));
    if (host->is_responding(now) && host->report.problem.empty()) {
        return fail(ErrorKind::timed_out, missing);
    }
    return fail(ErrorKind::refused, missing + "; `ballast hosts` shows why", "NOT_CARRIED_OUT");
}

}  // namespace ballast
