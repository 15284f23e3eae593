#include "agent/config/zookeeper_config.hpp"

#include <fmt/format.h>

#include <map>

#include "agent/config/zookeeper_security.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/cluster/ports.hpp"
#include "common/document/role_settings.hpp"
#include "common/net/address.hpp"

namespace ballast::agent {

std::filesystem::path zookeeper_data_dir(const NodePaths& paths) {
    return paths.volume / "data";
}

std::string render_dynamic_config(const document::Document& document,
                                  const NodeIdentity& identity) {
    std::string out;
    for (const auto& peer : identity.zookeepers) {
        // With TLS the port in clear is for the agent beside the server.
        const auto clients = takes_only_tls(document.security) ? loopback_of(peer.address)
                                                               : listen_address(peer.address);
        out += fmt::format("server.{}={}:{}:participant;{}\n", peer.id,
                           with_port(peer.address, ports::kQuorum), ports::kElection,
                           with_port(clients, ports::kZooKeeper));
    }
    return out;
}

std::string_view line_of_server(std::string_view members, int id) {
    const auto begin = fmt::format("server.{}=", id);
    for (const auto line : split(members, '\n')) {
        if (line.starts_with(begin)) {
            return trim(line);
        }
    }
    return {};
}

std::string render_joining_config(std::string_view members, std::string_view wanted, int id) {
    std::string out;
    for (const auto line : split(members, '\n')) {
        if (line.starts_with("server.")) {
            out += fmt::format("{}\n", trim(line));
        }
    }
    if (line_of_server(members, id).empty()) {
        constexpr std::string_view kVotes = ":participant";
        std::string own(line_of_server(wanted, id));
        own.replace(own.find(kVotes), kVotes.size(), ":observer");
        out += own + "\n";
    }
    return out;
}

std::string follow_moves(std::string_view members, std::string_view given,
                         std::string_view wanted) {
    const auto wanted_lines = parse_properties(wanted);
    std::map<std::string_view, std::string> moved;  // from the whole line
    for (const auto line : split(given, '\n')) {
        const auto now = wanted_lines.find(std::string(line.substr(0, line.find('='))));
        if (now != wanted_lines.end()) {
            moved[line] = now->first + "=" + now->second;
        }
    }
    std::vector<std::string> out;
    for (const auto line : split(members, '\n')) {
        const auto to = moved.find(line);
        out.push_back(to == moved.end() ? std::string(line) : to->second);
    }
    return join(out, "\n");
}

std::string render_zoo_cfg(const document::Document& document, const NodeIdentity& identity,
                           const NodePaths& paths, const std::filesystem::path& dynamic_file,
                           const std::string& super_digest) {
    std::map<std::string, std::string> merged{
        {"dataDir", zookeeper_data_dir(paths).string()},
        {"dynamicConfigFile", dynamic_file.string()},
        {"reconfigEnabled", "true"},
        // A lone server runs as a quorum of one, so that it can become three later.
        {"standaloneEnabled", "false"},
        // The AdminServer has no authentication.
        {"admin.enableServer", "false"},
        {"4lw.commands.whitelist", "srvr,mntr,ruok,conf,isro,dirs"},
        // 0: tries for ever; names and addresses may come later than the server.
        {"electionPortBindRetry", "0"},
    };
    if (!is_ip(identity.address)) {
        // The name may mean another address to the machine itself, as 127.0.1.1 in its hosts file.
        merged["quorumListenOnAllIPs"] = "true";
    }
    if (has_zookeeper_tls(document.security, Role::zookeeper)) {
        add_server_security(document.security, identity, paths, merged);
    }
    merged.insert(document.zookeeper.config.begin(), document.zookeeper.config.end());
    if (!super_digest.empty()) {
        merged.insert({"DigestAuthenticationProvider.superDigest", super_digest});
    }
    merged.merge(std::map<std::string, std::string>{
        {"tickTime", "2000"},
        {"initLimit", "10"},
        {"syncLimit", "5"},
        {"autopurge.snapRetainCount", "3"},
        {"autopurge.purgeInterval", "1"},
        // On one machine every client comes from the same addresses: 60, the default, is too few.
        {"maxClientCnxns", "0"},
    });
    return rendered_properties(document::revision(document), merged);
}

std::optional<std::filesystem::path> current_dynamic_file(const std::string& zoo_cfg) {
    const auto properties = parse_properties(zoo_cfg);
    const auto at = properties.find("dynamicConfigFile");
    return at == properties.end() ? std::nullopt : std::optional<std::filesystem::path>(at->second);
}

}  // namespace ballast::agent
