#include "coordinator/platform/hosts/host_certificates.hpp"

#include <fmt/format.h>

#include <algorithm>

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

}  // namespace ballast
