#include "coordinator/platform/attached/attachment.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <boost/algorithm/string/replace.hpp>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/jvm_options/shell_words.hpp"
#include "common/net/address.hpp"

namespace ballast::coordinator {
namespace {

constexpr const char* kUnknownHost = "unknown.invalid";

Result<Attachment> parse_attachment(std::string_view text) {
    TRY(const auto root, parse_json(text));
    const JsonView view(root);
    Attachment attachment;
    auto& connection = attachment.connection;
    TRY(connection.bootstrap, view.string("bootstrap"));
    TRY(connection.properties, view.string("command_config"));
    TRY(connection.directory, view.string("directory"));
    TRY(connection.cluster_id, view.string("cluster_id"));
    TRY(connection.allows_changes, view.boolean_or("allow_changes", false));
    TRY(attachment.restart_command, view.strings("restart_command"));
    TRY(attachment.reads_lag, view.boolean_or("consumer_lag", true));
    return attachment;
}

// ssh hands its arguments to a remote shell, and takes a leading dash for an option.
bool is_plain_host(const std::string& host) {
    return check_address(host) && !host.starts_with('-') &&
           std::ranges::all_of(host, [](unsigned char c) {
               return std::isalnum(c) != 0 ||
                      std::string_view("._:-").contains(static_cast<char>(c));
           });
}

}  // namespace

Result<Attachment> read_attachment(const ClusterFolder& folder) {
    TRY(const auto text, read_file(folder.attachment()));
    auto attachment = parse_attachment(text);
    return attachment
               ? attachment
               : std::unexpected(in_context(attachment.error(), folder.attachment().string()));
}

Result<void> write_attachment(const ClusterFolder& folder, const Attachment& attachment) {
    const auto& connection = attachment.connection;
    Json::Value root;
    root["bootstrap"] = connection.bootstrap;
    root["command_config"] = connection.properties.string();
    root["directory"] = connection.directory.string();
    root["cluster_id"] = connection.cluster_id;
    root["allow_changes"] = connection.allows_changes;
    root["restart_command"] = text_array(attachment.restart_command);
    root["consumer_lag"] = attachment.reads_lag;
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

Result<std::vector<std::string>> parse_restart_command(std::string_view text) {
    const auto wrong = [](const std::string& why) {
        return fail(ErrorKind::invalid, "--restart-command: " + why);
    };
    auto words = split_words(text);
    if (!words) {
        return wrong(words.error().message);
    }
    if (!text.contains("{host}") && !text.contains("{port}") && !text.contains("{id}")) {
        return wrong(
            "name the broker with {host}, {port} or {id}, as in 'ssh {host} sudo systemctl restart "
            "kafka'");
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
                                                   const kafka::Broker& broker) {
    if (command.empty()) {
        return fail(ErrorKind::refused,
                    "no restart command is set; run `ballast attach NAME --restart-command "
                    "COMMAND` on the coordinator's host");
    }
    if (!is_plain_host(broker.host)) {
        return fail(ErrorKind::refused,
                    "the host that it advertises is not a valid DNS name or IP address");
    }
    for (auto& word : command) {
        boost::replace_all(word, "{host}", broker.host);
        boost::replace_all(word, "{port}", std::to_string(broker.port));
        boost::replace_all(word, "{id}", std::to_string(broker.id));
    }
    return command;
}

std::map<std::string, std::string> ambiguous_restarts(const std::vector<std::string>& command,
                                                      const std::vector<NodeIdentity>& members) {
    std::map<std::vector<std::string>, std::vector<std::string>> by_command;
    for (const auto& node : members) {
        // Neither letter case nor a trailing dot makes another host.
        const auto arguments =
            restart_arguments(command, {.id = node.id,
                                        .host = to_lower(certificate_name(node.address)),
                                        .port = node.ports.control});
        if (arguments && node.address != kUnknownHost) {
            by_command[*arguments].push_back(node.name);
        }
    }
    std::map<std::string, std::string> reasons;
    for (const auto& [arguments, names] : by_command) {
        for (std::size_t i = 0; names.size() > 1 && i < names.size(); ++i) {
            reasons[names[i]] = fmt::format(
                "{} gets the same restart command as {}, so the command could restart the wrong "
                "broker; tell them apart with {{id}}, or with {{host}} and {{port}}",
                names[i], names[i == 0 ? 1 : 0]);
        }
    }
    return reasons;
}

std::vector<NodeIdentity> attached_members(const DirectCluster& cluster) {
    std::vector<NodeIdentity> members;
    for (const auto& [id, broker] : cluster.brokers()) {
        members.push_back(
            {.role = Role::kafka,
             .id = id,
             .name = broker_name(id),
             .address = is_plain_host(broker.address.host) ? broker.address.host : kUnknownHost,
             .ports = {.control = broker.address.port > 0 && broker.address.port <= UINT16_MAX
                                      ? static_cast<std::uint16_t>(broker.address.port)
                                      : ports::kBroker}});
    }
    return members;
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
