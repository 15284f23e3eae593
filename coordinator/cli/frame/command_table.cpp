#include "coordinator/cli/frame/command_table.hpp"

#include <algorithm>
#include <array>
#include <iterator>

#include "coordinator/cli/frame/command_specs.hpp"
#include "coordinator/cli/topics/kafka_tools.hpp"

namespace ballast::cli {
namespace {

constexpr std::int64_t kMaxServers = 9;     // as the document's
constexpr std::int64_t kMaxTail = 100'000;  // as the agent's

CommandSpec up() {
    return {
        .path = "up",
        .summary = "Create or start a cluster on this host",
        .text =
            "Creates any missing directories, keys and addresses, starts each node under its own "
            "ballast-init and ballast-agent, and returns when all nodes are ready. The nodes keep "
            "running after the command exits.\nThe cluster name is the first of these that is set: "
            "--name, the name in the file, $BALLAST_CLUSTER, the only existing cluster, or demo. "
            "Options override the file.\nYou can run the command again at any time: it starts only "
            "the nodes that are not running. It never changes the size or configuration of a "
            "running cluster; use `ballast scale` or `ballast apply` for that. Ctrl-C stops the "
            "nodes that it started, and a second Ctrl-C forces them to stop.",
        .options =
            {{.letter = 'f',
              .name = "file",
              .value = value(ValueKind::file, "FILE"),
              .help = "The cluster configuration, or - for standard input (default: the stored "
                      "configuration; for a new cluster, 3 brokers)"},
             {.name = "kafka",
              .value = value(ValueKind::text, "VERSION"),
              .help = "Kafka version of a new cluster, such as 4.4.0, or 4 for the newest "
                      "installed 4.x. Kafka 4 runs in KRaft mode (default: from the file, or 3.9.2 "
                      "with ZooKeeper)"},
             {.name = "brokers",
              .value = integer("N", 1, kMaxBrokers),
              .help = "Number of brokers (default: from the file, or 3)"},
             {.name = "zookeepers",
              .value = odd_integer("N", 1, kMaxServers),
              .help =
                  "Number of ZooKeeper servers, which must be odd (default: from the file, or 3)"},
             {.name = "controllers",
              .value = odd_integer("N", 1, kMaxServers),
              .help = "Number of dedicated KRaft controllers, which must be odd (default: from the "
                      "file, or combined mode)"},
             {.name = "listen",
              .value = value(ValueKind::text, "ADDRESS"),
              .help = "Add a listener for remote clients on this address or host name, with one "
                      "port for each broker starting at 9094"},
             {.name = "kafka-home",
              .value = value(ValueKind::folder, "DIR"),
              .help = "The Kafka installation, which contains libs/*.jar (default: the one that "
                      "./quickstart downloaded)"},
             {.name = "java-home",
              .value = value(ValueKind::folder, "DIR"),
              .help = "The Java installation (default: jvm.home from the file, then JAVA_HOME, "
                      "then the installed Java 17)"},
             {.name = "no-archive",
              .value = flag(),
              .help =
                  "Do not create CDS archives; each JVM then starts about a second more slowly"},
             {.name = "allow-unavailable",
              .value = flag(),
              .help = "Restart JVMs whose ballast-init has exited, even if that makes partitions "
                      "or a single ZooKeeper server unavailable, or if the impact is unknown"},
             timeout("10m", "How long to wait for all nodes to be ready"),
             result_output()},
        .examples =
            {{"ballast up --kafka 4", "Start 3 brokers in KRaft mode"},
             {"ballast up",
              "Start the existing cluster, or a new one with 3 brokers and 3 ZooKeeper servers"},
             {"ballast up --name small --brokers 1 --zookeepers 1",
              "Start a second, small cluster"},
             {"ballast up --listen 192.168.1.20", "Accept clients from other hosts"},
             {"ballast up --file cluster.yaml", "Start the cluster that the file describes"}},
        .exit_codes = {
            {0, "all nodes are ready"},
            {1, "a node is not ready"},
            {3, "a JVM lost its ballast-init, and the impact of restarting it is unknown"},
            {4, "refused: the running cluster differs, or restarting such a JVM is unsafe"},
            {5, "not all nodes were ready in time"}}};
}

CommandSpec status() {
    return {
        .path = "status",
        .summary = "Show the state and address of each node",
        .text =
            "Queries all agents in parallel and waits up to 2 seconds for each. A node whose agent "
            "does not respond is shown as UNKNOWN and never counts as ready.",
        .options = {output({"table", "wide", "json", "yaml"}),
                    {.letter = 'w',
                     .name = "watch",
                     .value = flag(),
                     .help = "Keep the output up to date until Ctrl-C; without a terminal, print "
                             "each change"}},
        .examples = {{"ballast status", "Show all nodes"},
                     {"ballast status -o json | jq -r .bootstrap", "Print the bootstrap servers"},
                     {"ballast status --name demo --watch", "Watch the cluster start"}},
        .exit_codes = {{0, "all nodes are ready, or --watch was stopped with Ctrl-C"},
                       {1, "a node is not ready, or the cluster does not exist"},
                       {3, "no agent responded"}}};
}

CommandSpec logs() {
    return {.path = "logs",
            .summary = "Print the logs of nodes, merged by time",
            .text =
                "Prints the logs of the named nodes, or of all nodes. A stack trace counts as part "
                "of its log entry. If an agent does not respond, the command reads the node's log "
                "files instead; with -f it reconnects when the agent is back.",
            .arguments = {any_nodes()},
            .options = {follow(),
                        since(),
                        {.name = "grep",
                         .value = value(ValueKind::text, "REGEX"),
                         .help = "Show only entries whose logger, message or stack trace matches "
                                 "this Perl regular expression"},
                        level(),
                        {.letter = 'n',
                         .name = "tail",
                         .value = integer("N", 0, kMaxTail),
                         .help = "Show only the last N entries of each node"},
                        output({"text", "json"})},
            .examples = {{"ballast logs --since 5m --level WARN",
                          "Show the warnings and errors of the last five minutes"},
                         {"ballast logs -f kafka-0 kafka-1", "Follow the logs of two brokers"},
                         {"ballast logs --grep 'Shrinking ISR' -o json",
                          "Print one JSON object per line"}},
            .exit_codes = {{0, "the logs were printed, or -f was stopped with Ctrl-C"},
                           {1, "the cluster or node does not exist"},
                           {3, "a node's log could not be read"}}};
}

CommandSpec down() {
    return {.path = "down",
            .summary = "Stop a cluster, and optionally delete it",
            .text =
                "Stops the brokers first, each with a controlled shutdown, and then the KRaft "
                "controllers or ZooKeeper servers. The data is kept for the next `ballast up`. "
                "With --purge, everything that Ballast created for the cluster is deleted.",
            .options = {{.name = "purge",
                         .value = flag(),
                         .help = "Delete the cluster's data and keys, after you confirm"},
                        {.letter = 'y',
                         .name = "yes",
                         .value = flag(),
                         .help = "Do not ask for confirmation of --purge"},
                        timeout("10m", "How long to wait for the nodes to stop"),
                        result_output()},
            .examples = {{"ballast down", "Stop the cluster and keep its data"},
                         {"ballast down --name demo --purge --yes",
                          "Stop and delete the cluster without a prompt"}},
            .exit_codes = {{0, "all nodes are down"},
                           {1, "a node did not stop cleanly, or the cluster does not exist"},
                           {4, "refused: the deletion was not confirmed"},
                           {5, "not all nodes stopped in time"}}};
}

OptionSpec document_file() {
    return {.letter = 'f',
            .name = "file",
            .value = value(ValueKind::file, "FILE"),
            .help = "Another way to give FILE",
            .is_argument = true};
}

CommandSpec config_validate() {
    return {.path = "config validate",
            .summary = "Check a cluster configuration for errors",
            .text =
                "Prints each problem as file:line:column: key: message, with a suggested "
                "correction. The files that `metrics` refers to are checked as well. The command "
                "changes nothing and needs no cluster. If a cluster of the same name exists, a "
                "setting that it already uses causes at most a warning.",
            .arguments = {{.value = value(ValueKind::file, "FILE"),
                           .help = "The cluster configuration, or - for standard input"}},
            .options = {document_file(), output({"text", "json", "yaml"})},
            .examples = {{"ballast config validate cluster.yaml", ""}},
            .exit_codes = {{0, "the configuration is valid"},
                           {1, "the configuration is invalid or cannot be read"}}};
}

CommandSpec config_render() {
    return {.path = "config render",
            .summary = "Show the files that each node would get",
            .text =
                "Prints the files that Ballast generates from a cluster configuration, such as "
                "server.properties and zoo.cfg, and the command line of each JVM. Secrets are "
                "omitted. The command changes nothing and needs no running cluster.",
            .arguments = {{.value = value(ValueKind::file, "FILE"),
                           .help = "The cluster configuration, or - for standard input"}},
            .options = {document_file(),
                        {.name = "node",
                         .value = value(ValueKind::node, "NODE"),
                         .help = "Show only this node (default: all nodes)"},
                        output({"text", "json", "yaml"})},
            .examples = {{"ballast config render cluster.yaml --node kafka-0", ""}},
            .exit_codes = {{0, "the output was printed"},
                           {1, "the configuration is invalid or cannot be read"}}};
}

CommandSpec config_import() {
    return {.path = "config import",
            .summary = "Convert server.properties to cluster.yaml",
            .text =
                "Prints a cluster configuration with the same KRaft or ZooKeeper mode, listeners, "
                "TLS, SASL, authorization and log directories. Standard error lists what was left "
                "out and what differs. A controller's file or zookeeper.properties (zoo.cfg) can "
                "be given as well.",
            .arguments = {{.value = value(ValueKind::file, "FILE"),
                           .help = "A server.properties file, or - for standard input",
                           .many = true}},
            .options = {result_output()},
            .examples = {{"ballast config import server.properties > cluster.yaml", ""}},
            .exit_codes = {{0, "the output was printed"},
                           {1, "it was printed with invalid values, or a file cannot be read"}}};
}

CommandSpec help() {
    return {.path = "help",
            .summary = "Show help for a command",
            .text =
                "This is the same as `ballast COMMAND --help`. `ballast help all` describes every "
                "command in one line.",
            .arguments = {{.value = value(ValueKind::text, "COMMAND"),
                           .help = "A command such as `topic create`, or `all`",
                           .required = false,
                           .many = true}},
            .examples = {{"ballast help topic create", ""}},
            .exit_codes = {{0, "the output was printed"}}};
}

CommandSpec kafka() {
    auto tool = value(ValueKind::text, "TOOL");
    std::ranges::transform(kafka_tools(), std::back_inserter(tool.choices), &KafkaTool::name);
    return {
        .path = "kafka",
        .summary = "Run one of Kafka's command-line tools",
        .text =
            "Runs kafka-TOOL.sh with the cluster's Kafka and Java installations. Ballast adds "
            "--bootstrap-server unless you give it, and authenticates if the cluster requires "
            "that. Everything after TOOL is passed to the tool, and the command exits with the "
            "tool's exit code. KAFKA_OPTS, KAFKA_HEAP_OPTS and KAFKA_LOG4J_OPTS are honored.\nWith "
            "your own --command-config (or --producer.config, --consumer.config), the tool "
            "authenticates as that file says and connects to its bootstrap.servers.\nTools that "
            "start, stop or format servers are refused, because Ballast does that itself.",
        .arguments = {{.value = std::move(tool),
                       .help = "A tool such as topics, console-consumer or acls"},
                      {.value = value(ValueKind::anything, "ARGUMENT"),
                       .help = "The tool's own options; see `ballast kafka topics --help`",
                       .required = false,
                       .many = true}},
        .examples = {{"ballast kafka topics --list", ""},
                     {"ballast kafka console-consumer --topic orders --from-beginning", ""},
                     {"ballast --name demo kafka configs --describe --entity-type brokers",
                      "Ballast's options go before the tool's name"}},
        .exit_codes = {{0, "the tool succeeded"},
                       {1,
                        "the tool failed, Java is missing, or this Kafka version lacks the tool"},
                       {4, "refused: use the Ballast command that the error names"}},
        .passes_on = true};
}

CommandSpec completion() {
    return {.path = "completion",
            .summary = "Print a shell completion script",
            .text =
                "The script completes commands, options and their values, and the names of "
                "clusters, nodes, topics and consumer groups.",
            .arguments = {{.value = choice("SHELL", {"bash", "zsh", "fish"}),
                           .help = "bash, zsh or fish"}},
            .examples = {{"source <(ballast completion bash)", "Enable completion in this shell"},
                         {"ballast completion fish > ~/.config/fish/completions/ballast.fish",
                          "Enable completion in every new fish shell"}},
            .exit_codes = {{0, "the output was printed"}}};
}

CommandSpec names() {
    return {.path = "names",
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

CommandSpec version() {
    return {.path = "version",
            .summary = "Print the version",
            .text = "Prints the version of this program. The agents can run a different version.",
            .options = {output({"text", "json", "yaml"})},
            .examples = {{"ballast version", ""}},
            .exit_codes = {{0, "the output was printed"}}};
}

}  // namespace

std::span<const CommandSpec> command_table() {
    static const std::vector<CommandSpec> kTable = [] {
        std::vector<CommandSpec> table{up(),   status(),          logs(),          events_command(),
                                       down(), config_validate(), config_render(), config_import()};
        std::ranges::move(setting_commands(), std::back_inserter(table));
        std::ranges::move(topic_commands(), std::back_inserter(table));
        std::ranges::move(group_commands(), std::back_inserter(table));
        std::ranges::move(user_commands(), std::back_inserter(table));
        std::ranges::move(overview_commands(), std::back_inserter(table));
        std::ranges::move(roll_commands(), std::back_inserter(table));
        std::ranges::move(balance_commands(), std::back_inserter(table));
        std::ranges::move(document_commands(), std::back_inserter(table));
        std::ranges::move(jvm_commands(), std::back_inserter(table));
        std::ranges::move(node_commands(), std::back_inserter(table));
        std::ranges::move(context_commands(), std::back_inserter(table));
        std::ranges::move(std::vector{agent_upgrade_command(), support_command(), kafka(), help(),
                                      completion(), names(), version()},
                          std::back_inserter(table));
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
        GroupSpec{"migrate", "Migrate from ZooKeeper to KRaft"},
        GroupSpec{"quota", "Manage client quotas"},
        GroupSpec{"canary", "Measure the impact on clients"},
        GroupSpec{"plan", "Preview a rolling restart or a rebalance"},
        GroupSpec{"operations", "Watch and control long-running operations", true},
        GroupSpec{"node", "Inspect, stop, start and replace nodes"},
        GroupSpec{"nodes", "Prepare a cluster on several hosts"},
        GroupSpec{"coordinator", "Move the coordinator to another host"},
        GroupSpec{"context", "Manage connections to remote clusters", true},
        GroupSpec{"agent", "Upgrade the agents"}};
    return kGroups;
}

std::span<const SubjectSpec> command_subjects() {
    static const std::vector<SubjectSpec> kSubjects{
        {"Start and stop", {"up", "down"}},
        {"Observe", {"status", "health", "top", "logs", "events", "dashboard", "metrics"}},
        {"Topics and consumers", {"topic", "group", "quota", "export", "import", "kafka"}},
        {"Configuration", {"diff", "apply", "edit", "revisions", "drift", "config"}},
        {"Restart and scale", {"may-stop", "roll", "scale", "rebalance", "plan", "operations"}},
        {"Upgrade and migrate", {"upgrade", "migrate", "agent"}},
        {"Security", {"user", "acl", "client-config", "certificates"}},
        {"Nodes and hosts", {"node", "nodes", "coordinator", "context"}},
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
