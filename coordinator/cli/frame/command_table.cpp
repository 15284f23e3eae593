#include "coordinator/cli/frame/command_table.hpp"

#include <algorithm>
#include <array>
#include <iterator>

#include "coordinator/cli/frame/command_rows.hpp"
#include "coordinator/cli/frame/command_specs.hpp"

namespace ballast::cli {

std::span<const CommandSpec> command_table() {
    static const std::vector<CommandSpec> kTable = [] {
        std::vector<CommandSpec> table;
        for (const auto rows : kCommandRows) {
            std::ranges::move(rows(), std::back_inserter(table));
        }
        std::ranges::for_each(table, add_shared_options);
        return table;
    }();
    return kTable;
}

std::span<const GroupSpec> command_groups() {
    static constexpr std::array kGroups{
        GroupSpec{"config", "Check configurations and look up settings"},
        GroupSpec{"topic", "Manage topics"},
        GroupSpec{"group", "Manage consumer groups and show their lag"},
        GroupSpec{"user", "Manage users and their credentials"},
        GroupSpec{"acl", "Manage access control lists (ACLs)"},
        GroupSpec{"token", "Manage API tokens"},
        GroupSpec{"secrets", "Import keys and credentials, and rotate the inter-broker password"},
        GroupSpec{"mirror", "Copy topics and consumer groups from another Kafka cluster"},
        GroupSpec{"migrate", "Migrate from ZooKeeper to KRaft"},
        GroupSpec{"quota", "Manage client quotas"},
        GroupSpec{"overrides", "List and drop the changes that override declarations", true},
        GroupSpec{"canary", "Measure the impact on clients"},
        GroupSpec{"plan", "Preview a rolling restart or a rebalance"},
        GroupSpec{"operations", "Watch and control long-running operations", true},
        GroupSpec{"node", "Inspect, stop, start and replace nodes"},
        GroupSpec{"nodes", "Prepare a cluster on several hosts"},
        GroupSpec{"hosts", "Manage the hosts that have joined", true},
        GroupSpec{"maintenance", "Take a host out of service, and return it"},
        GroupSpec{"join-token", "Let a host join the cluster"},
        GroupSpec{"coordinator", "Move the coordinator, and protect its state"},
        GroupSpec{"quorum", "Recover a KRaft quorum that has lost its majority"},
        GroupSpec{"context", "Manage connections to remote clusters", true},
        GroupSpec{"agent", "Upgrade the agents"}};
    return kGroups;
}

std::span<const SubjectSpec> command_subjects() {
    static const std::vector<SubjectSpec> kSubjects{
        {"Start and stop", {"up", "down"}},
        {"Existing clusters", {"doctor", "attach", "detach", "mirror"}},
        {"Observe", {"status", "health", "top", "logs", "events", "dashboard", "metrics"}},
        {"Topics and consumers", {"topic", "group", "quota", "export", "import", "kafka"}},
        {"Configuration", {"diff", "apply", "edit", "revisions", "drift", "overrides", "config"}},
        {"Restart and scale", {"may-stop", "roll", "scale", "rebalance", "plan", "operations"}},
        {"Upgrade and migrate", {"update", "upgrade", "migrate", "agent"}},
        {"Security", {"user", "acl", "client-config", "certificates", "token", "secrets"}},
        {"Nodes and hosts",
         {"node", "nodes", "hosts", "maintenance", "init", "join-token", "join", "coordinator",
          "context"}},
        {"Backup", {"backup", "restore", "quorum"}},
        {"Troubleshoot", {"canary", "jmx", "log-level", "support"}},
        {"Other", {"help", "completion", "version"}}};
    return kSubjects;
}

std::vector<const CommandSpec*> commands_under(std::string_view word) {
    std::vector<const CommandSpec*> commands;
    for (const CommandSpec& command : command_table()) {
        if (command.path.substr(0, command.path.find(' ')) == word) {
            commands.push_back(&command);
        }
    }
    return commands;
}

std::span<const OptionSpec> global_options() {
    static const std::vector<OptionSpec> kOptions{
        {.letter = 'n',
         .name = "name",
         .value = value(ValueKind::cluster, "NAME"),
         .help = "The cluster's name (default: $BALLAST_CLUSTER, or the only cluster)"},
        {.name = "dir",
         .value = value(ValueKind::folder, "DIR"),
         .help =
             "The cluster's directory (default: ${XDG_DATA_HOME:-~/.local/share}/ballast/NAME)"},
        {.name = "no-color", .value = flag(), .help = "Disable colors, as NO_COLOR does"},
        {.letter = 'h', .name = "help", .value = flag(), .help = "Show this help"}};
    return kOptions;
}

const CommandSpec* find_command(std::string_view path) {
    const auto table = command_table();
    const auto found = std::ranges::find(table, path, &CommandSpec::path);
    return found == table.end() ? nullptr : &*found;
}

}  // namespace ballast::cli
