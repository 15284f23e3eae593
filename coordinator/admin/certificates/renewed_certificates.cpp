#include "coordinator/admin/certificates/renewed_certificates.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <map>

#include "common/base/files.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/state/cluster_site.hpp"

namespace ballast {
namespace {

// Only the host's last key is certified again, so the expiry of an earlier one stays final. A CA
// rotation, `hosts remove` and a new join end this way back, as they end a valid certificate.
Result<std::string> revive_host(const ClusterFolder& folder, const std::string& name,
                                WallTime now) {
    constexpr std::chrono::minutes kTimeToGetANewKey{10};
    const auto host = read_host(folder, name);
    TRY(const auto authorities, read_authorities(folder));
    const auto look = look_at_certificate(host ? host->certificate : "", "", authorities.signing);
    if (!look || !look->is_of_authority || look->ends > now) {
        return fail(ErrorKind::refused,
                    "no joined host of this name has an expired certificate of the current CA");
    }
    TRY(const auto authority, load_authority(folder));
    return authority.renew(host->certificate, kTimeToGetANewKey);
}

}  // namespace

Result<std::vector<std::string>> renew_due_certificates(const AdminCluster& cluster, WallTime now) {
    const auto& folder = cluster.folder;
    std::vector<std::string> renewed;
    if (is_host_installation(folder)) {
        return renewed;
    }
    std::map<std::string, std::filesystem::path> files{
        {"the operator", folder.operator_certificate()}};
    for (const auto& node : cluster.nodes) {
        files[node.name] = folder.node(node.name).certificate();
    }
    // This runs often, and others should not wait for the lock unless there is work.
    const auto ca_ends = tls::not_after(read_authorities(folder).value_or(Authorities{}).signing);
    std::erase_if(files, [&](const auto& entry) {
        const auto look = look_at_certificate(read_file(entry.second).value_or(""), "", "");
        return !look || !ca_ends || !is_worth_renewing(*look, *ca_ends, now);
    });
    if (files.empty()) {
        return renewed;
    }
    TRY(const auto lock, lock_state(folder));
    for (const auto& [name, file] : files) {
        if (renew_if_due(folder, file, now).value_or(false)) {
            renewed.push_back(name);
        }
    }
    TRY_VOID(renewed.empty() ? Result<void>() : cluster.save_secrets());
    return renewed;
}

Result<std::string> renewed_certificate(const AdminCluster& cluster, const std::string& name,
                                        WallTime now) {
    if (is_host_installation(cluster.folder)) {
        return revive_host(cluster.folder, name, now);
    }
    if (!runs_in_pods(cluster.folder) ||
        std::ranges::count(cluster.nodes, name, &NodeIdentity::name) == 0) {
        return fail(ErrorKind::not_found, "no pod of this cluster runs a node of this name");
    }
    return read_file(cluster.folder.node(name).certificate());
}

}  // namespace ballast
