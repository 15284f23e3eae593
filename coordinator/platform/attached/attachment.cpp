#include "coordinator/platform/attached/attachment.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <boost/algorithm/string/replace.hpp>

#include "common/agent_api/members.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/jvm_options/shell_words.hpp"
#include "common/net/address.hpp"

namespace ballast::coordinator {
namespace {

constexpr const char* kUnknownHost = "unknown.invalid";

// ssh hands its arguments to a remote shell, and takes a leading dash for an option.
bool is_plain_host(const std::string& host) {
    return check_address(host) && !host.starts_with('-') &&
           std::ranges::all_of(host, [](unsigned char c) {
               return std::isalnum(c) != 0 ||
                      std::string_view("._:-").contains(static_cast<char>(c));
           });
}

NodeIdentity attached_member(Role role, std::int32_t id, const std::string& host,
                             std::int32_t port) {
    return {.role = role,
            .id = id,
            .name = role == Role::kafka ? broker_name(id) : controller_name(id),
            .address = is_plain_host(host) ? host : kUnknownHost,
            .ports = {.control = port > 0 && port <= UINT16_MAX ? static_cast<std::uint16_t>(port)
                                                                : ports::kBroker}};
}

}  // namespace

std::vector<std::string> Attachment::command_for(const std::string& version) const {
    if (version.empty() || version != upgrade_version) {
        return restart_command;
    }
    auto command = upgrade_command;
    for (auto& word : command) {
        boost::replace_all(word, "{version}", version);
    }
    return command;
}

void members(auto& json, Attachment& attachment) {
    auto& connection = attachment.connection;
    json.required("bootstrap", connection.bootstrap);
    json.required("command_config", connection.properties);
    json.required("directory", connection.directory);
    json.required("cluster_id", connection.cluster_id);
    json("allow_changes", connection.allows_changes);
    json("restart_command", attachment.restart_command);
    json("consumer_lag", attachment.reads_lag);
    json("controllers", connection.controllers);
    json("upgrade_version", attachment.upgrade_version);
    json("upgrade_command", attachment.upgrade_command);
    json("metrics_address", attachment.metrics_address);
}

Result<Attachment> read_attachment(const ClusterFolder& folder) {
    TRY(const auto text, read_file(folder.attachment()));
    auto attachment = agent_api::read_message<Attachment>(text);
    return attachment
               ? attachment
               : std::unexpected(in_context(attachment.error(), folder.attachment().string()));
}

Result<void> write_attachment(const ClusterFolder& folder, const Attachment& attachment) {
    const auto root = agent_api::to_object(attachment);
    return write_file_durably(folder.attachment(), to_json(root, true), kPrivateFile);
}

Result<void> set_restart_command(const ClusterFolder& folder, std::string_view text) {
    if (!is_attached(folder)) {
        return fail(ErrorKind::invalid,
                    "--restart-command is only for attached clusters; the agents restart the nodes "
                    "of this one");
    }
    TRY(auto attachment, read_attachment(folder));
    TRY(attachment.restart_command, parse_restart_command(text));
    return write_attachment(folder, attachment);
}

Result<std::vector<std::string>> parse_restart_command(std::string_view text, bool is_upgrade) {
    const auto wrong = [](const std::string& why) {
        return fail(ErrorKind::invalid, "--restart-command: " + why);
    };
    auto words = split_words(text);
    if (!words) {
        return wrong(words.error().message);
    }
    if (!text.contains("{host}") && !text.contains("{port}") && !text.contains("{id}")) {
        return wrong(
            "name the node with {host}, {port} or {id}, as in 'ssh {host} sudo systemctl restart "
            "kafka'");
    }
    if (!is_upgrade && text.contains("{version}")) {
        return wrong("only `ballast upgrade` has a {version}");
    }
    if (words->front().contains("{host}")) {
        return wrong("the program's name must not depend on {host}");
    }
    for (const auto& word : *words) {
        if (word == "&&" || word == "||" || word == "|" || word == ";") {
            return wrong(fmt::format(
                "no shell runs the command, so '{}' does not work; put the steps into a script",
                word));
        }
    }
    return words;
}

Result<std::vector<std::string>> restart_arguments(std::vector<std::string> command,
                                                   const NodeIdentity& node) {
    if (command.empty()) {
        return fail(ErrorKind::refused,
                    "no restart command is set; run `ballast attach NAME --restart-command "
                    "COMMAND` on the coordinator's host");
    }
    if (!is_plain_host(node.address) || node.address == kUnknownHost) {
        return fail(ErrorKind::refused,
                    "its host is not known, or is not a valid DNS name or IP address");
    }
    for (auto& word : command) {
        boost::replace_all(word, "{host}", node.address);
        boost::replace_all(word, "{port}", std::to_string(node.ports.control));
        boost::replace_all(word, "{id}", std::to_string(node.id));
        boost::replace_all(word, "{role}", node.role == Role::kafka ? "broker" : "controller");
    }
    return command;
}

std::map<std::string, std::string> ambiguous_restarts(const std::vector<std::string>& command,
                                                      const std::vector<NodeIdentity>& members) {
    std::map<std::vector<std::string>, std::vector<NodeIdentity>> by_command;
    for (auto node : members) {
        // Neither letter case nor a trailing dot makes another host.
        node.address = to_lower(certificate_name(node.address));
        if (const auto arguments = restart_arguments(command, node)) {
            by_command[*arguments].push_back(node);
        }
    }
    std::map<std::string, std::string> reasons;
    for (const auto& [arguments, nodes] : by_command) {
        for (const auto& node : nodes) {
            // A command that does not tell the roles apart is taken to be one for brokers.
            const auto twin = std::ranges::find_if(nodes, [&](const NodeIdentity& other) {
                return other.name != node.name &&
                       (node.role != Role::kafka || other.role == Role::kafka);
            });
            if (twin != nodes.end()) {
                reasons[node.name] = fmt::format(
                    "{} gets the same restart command as {}, so the command could restart the "
                    "wrong "
                    "node; tell them apart with {{id}}, or with {{host}} and {{port}} or {{role}}",
                    node.name, twin->name);
            }
        }
    }
    return reasons;
}

std::vector<NodeIdentity> attached_members(const DirectCluster& cluster) {
    std::vector<NodeIdentity> members;
    for (const auto& [id, broker] : cluster.brokers()) {
        members.push_back(
            attached_member(Role::kafka, id, broker.address.host, broker.address.port));
    }
    for (const auto& [id, address] : cluster.controllers()) {
        members.push_back(attached_member(Role::controller, id, address.address, address.port));
    }
    return members;
}

void remember_members(const std::vector<NodeIdentity>& members, DirectCluster& cluster) {
    std::vector<QuorumView::Voter> voters;
    for (const auto& node : members) {
        const auto host = node.address == kUnknownHost ? "" : node.address;
        if (node.role == Role::kafka) {
            cluster.remember({.id = node.id, .host = host, .port = node.ports.control});
        } else {
            voters.push_back({.id = node.id, .host = host, .port = node.ports.control});
        }
    }
    cluster.learn_voters(voters);
}

std::vector<NodeIdentity> present_members(const ClusterFolder& folder,
                                          const DirectCluster& cluster) {
    auto members = attached_members(cluster);
    const auto stored = read_nodes(folder).value_or(members);
    std::erase_if(members, [&](const NodeIdentity& node) {
        return std::ranges::count(stored, node.id, &NodeIdentity::id) == 0;
    });
    return members;
}

}  // namespace ballast::coordinator
