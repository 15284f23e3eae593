#include "coordinator/platform/hosts/admin_files.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <algorithm>
#include <set>
#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/desired_state.hpp"
#include "common/cluster/operator_access.hpp"
#include "common/document/members.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/platform/hosts/bundle_generation.hpp"
#include "coordinator/platform/hosts/hosts_file.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "coordinator/state/handouts.hpp"
#include "coordinator/state/owned_files.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast {
namespace {

// By address.
std::map<std::string, Machine> known_hosts(const StateFiles& files) {
    std::map<std::string, Machine> known;
    for (const auto& [path, content] : files) {
        if (path == file_name::kHosts) {
            for (const auto listed = read_hosts_file(content, path).value_or(Machines{});
                 const auto& host : listed.all) {
                known.try_emplace(host.address, host);
            }
        } else if (const auto root = parse_json(path.starts_with("hosts/") ? content : "")) {
            const JsonView view(*root);
            known[view.string("address").value_or("")] = {
                .name = std::filesystem::path(path).stem(),
                .rack = view.string("rack").value_or("")};
        }
    }
    return known;
}

std::string hosts_file_text(std::map<std::string, Machine> known,
                            const document::Document& document, const ClusterNodes& members) {
    std::map<std::string, std::vector<std::string>> nodes{{members.coordinator, {}}};
    for (const auto& node : members.nodes) {
        nodes[node.address].push_back(node.name);
        if (node.role == Role::kafka) {
            known[node.address].rack = rack_of_broker(document, node.id);
        }
    }
    std::string text = "hosts:\n";
    for (const auto& [address, names] : nodes) {
        auto& host = known[address];
        if (host.name.empty()) {
            host.name = "host-of-" + (names.empty() ? "coordinator" : names.front());
        }
        Json::Value entry;
        entry["address"] = address;
        if (!names.empty()) {
            entry["nodes"] = text_array(names);
        }
        if (!document.kafka.racks.empty()) {
            entry["rack"] = host.rack.empty() ? "none" : host.rack;
        }
        text += fmt::format("  \"{}\": {}\n", host.name, to_json(entry));
    }
    return text + fmt::format("coordinator: \"{}\"\n", known[members.coordinator].name);
}

}  // namespace

std::map<std::string, std::string> racks_of_hosts(const ClusterFolder& home) {
    std::map<std::string, std::string> racks;
    for (const auto& [address, host] :
         known_hosts({{file_name::kHosts, read_file(home.hosts()).value_or("")}})) {
        racks[address] = host.rack;
    }
    for (const auto& host : read_joined_hosts(home).value_or(std::vector<JoinedHost>{})) {
        racks[host.address] = host.rack;
    }
    std::erase_if(racks,
                  [](const auto& one) { return one.second.empty() || one.second == "none"; });
    return racks;
}

void describe_members(StateFiles& files, const document::Document& document,
                      const ClusterNodes& members) {
    std::erase_if(files, [&](const auto& file) {
        return file.first.starts_with("nodes/") &&
               members.named(split(file.first, '/')[1]) == nullptr;
    });
    const auto nodes = node_identities(members);
    files[file_name::kHosts] = hosts_file_text(known_hosts(files), document, members);
    files[file_name::kDocument] = document::to_yaml(document);
    files[file_name::kCoordinatorPath] =
        coordinator_identity_text(members.cluster, members.coordinator, nodes);
    const auto& listed = files[file_name::kNodes] = to_json(members);
    for (const auto& node : nodes) {
        files[fmt::format("nodes/{}/node.json", node.name)] = to_json(node);
        files[fmt::format("nodes/{}/nodes.json", node.name)] = listed;
    }
}

Result<StateFiles> admin_files_of_host(const ClusterFolder& home, WallTime now) {
    TRY(auto files, read_state_files(home));
    std::erase_if(files, [](const auto& file) {
        const auto& path = file.first;
        return !is_owned_file(path) && !path.starts_with("coordinator/") &&
               path != kPlacementFile && path != kBundleFile;
    });
    TRY(const auto document, read_cluster_document(home));
    TRY(const auto members, read_members(home));
    describe_members(files, document, members);
    files[file_name::kRecord] =
        to_json(ClusterRecord{.name = members.cluster, .created = to_rfc3339(now)});
    files.try_emplace(file_name::kCaCertificatePath, files["coordinator/pki/ca.crt"]);
    if (const auto authority = load_authority(home)) {
        std::string subject = kDefaultOperator;
        if (was_default_revoked(read_revocations(home))) {
            TRY(const auto secret, read_default_token(home));
            subject = token_subject(kDefaultOperator, sha256_hex(secret));
        }
        TRY(const auto issued, authority->issue({.name = subject, .role = tls::Role::operator_}));
        files[file_name::kOperatorCertificatePath] = issued.certificate;
        files[file_name::kOperatorKeyPath] = issued.key;
    }
    return files;
}

StateFiles operator_files_in(StateFiles files) {
    const std::set<std::string_view> wanted{file_name::kDocument,
                                            file_name::kNodes,
                                            file_name::kHosts,
                                            kBundleFile,
                                            kPlacementFile,
                                            file_name::kCaCertificatePath,
                                            file_name::kOperatorCertificatePath,
                                            file_name::kOperatorKeyPath,
                                            file_name::kCoordinatorPath,
                                            "coordinator/token"};
    std::erase_if(files, [&](const auto& file) { return !wanted.contains(file.first); });
    return files;
}

}  // namespace ballast
