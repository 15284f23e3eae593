#include <fmt/format.h>
#include <pwd.h>
#include <unistd.h>

#include "common/base/alphanumeric.hpp"
#include "common/base/collect.hpp"
#include "coordinator/admin/groups/group_reader.hpp"
#include "coordinator/admin/topics/topic_client.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/platform/hosts/node_unit.hpp"
#include "coordinator/platform/local/program_folder.hpp"
#include "coordinator/state/cluster_index.hpp"

namespace ballast::cli {
namespace {

std::string current_user() {
    const passwd* entry = ::getpwuid(::geteuid());
    return entry == nullptr ? std::to_string(::geteuid()) : entry->pw_name;
}

Result<UnitInput> unit_input(const std::string& node, const std::string& user,
                             const ClusterChoice& choice) {
    TRY(const ChosenNodes chosen, find_nodes(choice, {node}));
    TRY(const auto init, sibling_program("ballast-init"));
    TRY(const auto agent, sibling_program("ballast-agent"));
    std::vector<std::string> log_dirs;
    if (chosen.nodes.front().role == Role::kafka) {
        TRY(const auto document, read_cluster_document(chosen.folder));
        log_dirs = document.kafka.storage_dirs;
    }
    return UnitInput{.node = chosen.nodes.front(),
                     .node_dir = std::filesystem::absolute(chosen.folder.node(node).root),
                     .init = init,
                     .agent = agent,
                     .user = user.empty() ? current_user() : user,
                     .log_dirs = std::move(log_dirs)};
}

Result<std::vector<std::string>> cluster_names() {
    TRY(const UserFolders folders, user_folders());
    TRY(const auto entries, ClusterIndex(folders.data).list());
    return to_vector(entries, &IndexEntry::name);
}

Result<std::vector<std::string>> node_names(const ClusterChoice& choice) {
    TRY(const ChosenNodes chosen, find_nodes(choice, {}));
    return to_vector(chosen.nodes, &NodeIdentity::name);
}

Result<std::vector<std::string>> topic_names(const ClusterChoice& choice) {
    constexpr std::chrono::seconds kLimit{1};  // of each of two rounds
    TRY(const auto cluster, direct_cluster(choice));
    TRY(const auto topics,
        TopicClient(broker_agents(cluster), {.first = kLimit, .each = kLimit}).list());
    return to_vector(topics, &kafka::Topic::name);
}

Result<std::vector<std::string>> group_names(const ClusterChoice& choice) {
    constexpr std::chrono::seconds kLimit{1};  // of each of two rounds
    TRY(const auto cluster, direct_cluster(choice));
    return GroupReader(broker_agents(cluster), kLimit).names();
}

// bash expands the words that it is offered, so a name may hold nothing that it would act on.
bool is_harmless(const std::string& name) {
    return is_alphanumeric_or(name, "._-");
}

Result<int> run_node_unit(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto input, unit_input(read.argument(), read.text("user").value_or(""), choice));
    TRY(const auto unit, render_unit(input));
    terminal.result()["node"] = input.node.name;
    terminal.result()["user"] = input.user;
    terminal.result()["unit"] = unit;
    if (!terminal.collects_result()) {
        terminal.write(unit);
    }
    if (input.node.secrets_dir.string().starts_with("/run/user/")) {
        terminal.write_error(
            fmt::format("note: the node's secrets are stored in {}, which exists only while {} is "
                        "logged in\nnext: loginctl enable-linger {}\n",
                        input.node.secrets_dir.string(), input.user, input.user));
    }
    return 0;
}

int run_names(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& kind = read.argument();
    const auto names = kind == "clusters" ? cluster_names()
                       : kind == "nodes"  ? node_names(choice)
                       : kind == "groups" ? group_names(choice)
                                          : topic_names(choice);
    // A completion says nothing about errors: the command itself will.
    if (names) {
        for (const std::string& name : *names) {
            terminal.write(is_harmless(name) ? name + '\n' : "");
        }
    }
    return 0;
}

CommandSpec node_unit_spec() {
    return {.path = "node unit",
            .run = run_node_unit,
            .summary = "Print a systemd unit for a node",
            .text =
                "With this unit, systemd starts the node at boot, so you no longer need `ballast "
                "up` for it. Stop the node with `ballast down` before you enable the unit.",
            .arguments = {{.value = value(ValueKind::node, "NODE"),
                           .help = "A node name, such as kafka-0"}},
            .options = {{.name = "user",
                         .value = value(ValueKind::text, "USER"),
                         .help = "User that the node runs as (default: the current user)"},
                        result_output()},
            .examples = {{"ballast node unit kafka-0 > ballast-demo-kafka-0.service",
                          "Write a unit file to copy to /etc/systemd/system"}},
            .exit_codes = {{0, "the unit was printed"}, {1, "the cluster or node does not exist"}}};
}

CommandSpec names_spec() {
    return {.path = "names",
            .run = run_names,
            .summary = "Print names for completion scripts",
            .text =
                "Prints one name per line, or nothing if the cluster does not respond within 2 "
                "seconds.",
            .arguments = {{.value = choice("KIND", {"clusters", "nodes", "topics", "groups"}),
                           .help = "clusters, nodes, topics or groups"}},
            .examples = {{"ballast names nodes --name demo", ""}},
            .exit_codes = {{0, "the output was printed"}},
            .hidden = true};
}

}  // namespace

std::vector<CommandSpec> node_rows() {
    return {node_unit_spec(), names_spec()};
}

}  // namespace ballast::cli
