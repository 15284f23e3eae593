#include "coordinator/cli/command_table.hpp"

#include <algorithm>
#include <array>
#include <iterator>

#include "coordinator/cli/command_specs.hpp"
#include "coordinator/cli/kafka_tools.hpp"

namespace ballast::cli {
namespace {

constexpr std::int64_t kMaxServers = 9;     // as the document's
constexpr std::int64_t kMaxTail = 100'000;  // as the agent's

CommandSpec up() {
    return {
        .path = "up",
        .summary = "start a cluster on this machine and wait until it is ready",
        .text =
            "Makes what is missing (folders, keys, addresses), starts every node under its own "
            "ballast-init and ballast-agent and returns when all are ready. The nodes outlive "
            "the command and its terminal. The name is --name, else the document's, else "
            "$BALLAST_CLUSTER, else the only cluster there is, else demo.\n"
            "Run again, it reports what already runs and starts what does not. Options win "
            "over the file; a running cluster is never changed into another size or document. "
            "Ctrl-C stops what was started; a second one forces.",
        .options = {{.letter = 'f',
                     .name = "file",
                     .value = value(ValueKind::file, "FILE"),
                     .help = "the cluster's document, - for standard input (default: the cluster's "
                             "own, else 3 brokers and 3 ZooKeeper servers)"},
                    {.name = "kafka",
                     .value = value(ValueKind::text, "VERSION"),
                     .help = "of a new cluster, like 4.4.0, or 4 for the newest of that on this "
                             "machine; from 4 on without ZooKeeper (default: the document's, else "
                             "3.9.2)"},
                    {.name = "brokers",
                     .value = integer("N", 1, kMaxBrokers),
                     .help = "number of Kafka brokers (default: the document's, else 3)"},
                    {.name = "zookeepers",
                     .value = odd_integer("N", 1, kMaxServers),
                     .help = "number of ZooKeeper servers, odd (default: the document's, else 3)"},
                    {.name = "controllers",
                     .value = odd_integer("N", 1, kMaxServers),
                     .help = "without ZooKeeper: controllers on nodes of their own, odd (default: "
                             "the document's, else the first brokers are controllers, too)"},
                    {.name = "listen",
                     .value = value(ValueKind::text, "ADDRESS"),
                     .help = "this machine's address or name, as others know it: brokers listen "
                             "for clients there, too, from port 9094 on"},
                    {.name = "kafka-home",
                     .value = value(ValueKind::folder, "DIR"),
                     .help = "Kafka's folder, with libs/*.jar (default: the one that ./quickstart "
                             "fetched)"},
                    {.name = "java-home",
                     .value = value(ValueKind::folder, "DIR"),
                     .help = "Java's folder (default: jvm.home of the document, else JAVA_HOME, "
                             "else Java 17 of the machine)"},
                    {.name = "no-archive",
                     .value = flag(),
                     .help = "do not make class-data archives; starts take a second longer"},
                    {.name = "allow-unavailable",
                     .value = flag(),
                     .help = "restart JVMs that lost their ballast-init also where partitions, or "
                             "a lone ZooKeeper server's clients, have to wait meanwhile, or where "
                             "nobody can tell"},
                    timeout("10m", "how long to wait for all nodes to be ready")},
        .examples = {{"ballast up", "3 brokers and 3 ZooKeeper servers, named demo"},
                     {"ballast up --kafka 4 --name four", "3 brokers that need no ZooKeeper"},
                     {"ballast up --name small --brokers 1 --zookeepers 1", "a second, small one"},
                     {"ballast up --listen 192.168.1.20", "for clients on other machines, too"},
                     {"ballast up --file cluster.yaml", "as the document says"}},
        .exit_codes = {{0, "all nodes are ready"},
                       {1, "a node is not ready"},
                       {3, "nobody can tell whether a JVM without ballast-init can be spared"},
                       {4, "refused: another document or size, or such a JVM cannot be spared"},
                       {5, "not all nodes were ready in time"}}};
}

CommandSpec status() {
    return {
        .path = "status",
        .summary = "show every node: state, reason, address, since when",
        .text =
            "Asks all agents at once, each for at most 2 seconds. A node whose agent does "
            "not answer is shown as UNKNOWN and never counts as ready.",
        .options = {output({"table", "wide", "json", "yaml"}),
                    {.letter = 'w',
                     .name = "watch",
                     .value = flag(),
                     .help = "keep showing it until Ctrl-C: redrawn on a terminal, else printed "
                             "when something changes"}},
        .examples = {{"ballast status", "the nodes of the only cluster"},
                     {"ballast status -o json | jq -r .bootstrap", "the bootstrap address"},
                     {"ballast status --name demo --watch", "watch it start"}},
        .exit_codes = {{0, "all nodes are ready (with --watch: ended by Ctrl-C)"},
                       {1, "some node is not ready, or there is no such cluster"},
                       {3, "nothing is known: no agent answered"}}};
}

CommandSpec logs() {
    return {
        .path = "logs",
        .summary = "print the nodes' logs, merged by time",
        .text =
            "Without names: all nodes. A stack trace belongs to its entry and counts with it. "
            "Where an agent does not answer, the node's files are read instead; with -f the "
            "agent is asked again until it is back.",
        .arguments = {any_nodes()},
        .options = {follow(),
                    since(),
                    {.name = "grep",
                     .value = value(ValueKind::text, "REGEX"),
                     .help = "only entries in which this Perl expression is found (logger, message "
                             "or stack)"},
                    level(),
                    {.letter = 'n',
                     .name = "tail",
                     .value = integer("N", 0, kMaxTail),
                     .help = "only the last N entries of each node"},
                    output({"text", "json"})},
        .examples = {{"ballast logs --since 5m --level WARN", "the last five minutes' warnings"},
                     {"ballast logs -f kafka-0 kafka-1", "two brokers as they go"},
                     {"ballast logs --grep 'Shrinking ISR' -o json", "for jq, one object a line"}},
        .exit_codes = {{0, "printed (with -f: ended by Ctrl-C)"},
                       {1, "there is no such cluster or node"},
                       {3, "a node's log could not be read"}}};
}

CommandSpec down() {
    return {
        .path = "down",
        .summary = "stop a cluster: brokers first, then ZooKeeper",
        .text =
            "Each broker hands over its partitions and closes its logs before it ends. The "
            "data stays and the next `ballast up` goes on with it, unless --purge deletes "
            "everything that Ballast made for the cluster.",
        .options =
            {{.name = "purge",
              .value = flag(),
              .help = "delete the cluster's data and keys, after a typed confirmation"},
             {.letter = 'y', .name = "yes", .value = flag(), .help = "do not ask before --purge"},
             timeout("10m", "how long to wait for the nodes to stop")},
        .examples = {{"ballast down", "stop the only cluster"},
                     {"ballast down --name demo --purge --yes", "and delete it, without asking"}},
        .exit_codes = {{0, "all nodes are down"},
                       {1, "a node did not stop cleanly, or there is no such cluster"},
                       {4, "refused: the deletion was not confirmed"},
                       {5, "not all nodes stopped in time"}}};
}

OptionSpec document_file() {
    return {.letter = 'f',
            .name = "file",
            .value = value(ValueKind::file, "FILE"),
            .help = "the same as FILE",
            .is_argument = true};
}

CommandSpec config_validate() {
    return {.path = "config validate",
            .summary = "check a cluster's document and list its problems",
            .text =
                "Prints each problem as file:line:column: key: message, with what would be "
                "right, also of the files that `metrics` names. Changes nothing and needs no "
                "cluster; where there is one of the document's name, what stands in its own "
                "document is at most a warning.",
            .arguments = {{.value = value(ValueKind::file, "FILE"),
                           .help = "cluster.yaml, or - for standard input"}},
            .options = {document_file(), output({"text", "json", "yaml"})},
            .examples = {{"ballast config validate cluster.yaml", ""}},
            .exit_codes = {{0, "the document is valid"}, {1, "it is not, or cannot be read"}}};
}

CommandSpec config_render() {
    return {.path = "config render",
            .summary = "show the files that a document makes for each node",
            .text =
                "Prints server.properties, zoo.cfg and the like as the nodes would get them, and "
                "the command line of their JVMs. Changes nothing; needs no running cluster. "
                "Secrets are left out.",
            .arguments = {{.value = value(ValueKind::file, "FILE"),
                           .help = "cluster.yaml, or - for standard input"}},
            .options = {document_file(),
                        {.name = "node",
                         .value = value(ValueKind::node, "NODE"),
                         .help = "only this node (default: all)"},
                        output({"text", "json", "yaml"})},
            .examples = {{"ballast config render cluster.yaml --node kafka-0", ""}},
            .exit_codes = {{0, "printed"}, {1, "the document is not valid or cannot be read"}}};
}

CommandSpec config_import() {
    return {.path = "config import",
            .summary = "make a document of server.properties",
            .text =
                "Prints a cluster configuration with the same KRaft or ZooKeeper mode, listeners, "
                "TLS, SASL, authorization and log directories. Standard error lists what was left "
                "out and what differs. A controller's file or zookeeper.properties (zoo.cfg) can "
                "be given as well.",
            .arguments = {{.value = value(ValueKind::file, "FILE"),
                           .help = "server.properties, or - for standard input",
                           .many = true}},
            .examples = {{"ballast config import server.properties > cluster.yaml", ""}},
            .exit_codes = {{0, "printed"},
                           {1, "printed, and some values are wrong; or a file cannot be read"}}};
}

CommandSpec help() {
    return {.path = "help",
            .summary = "print the help of a command",
            .text = "As `ballast COMMAND --help`; without a command, all there are.",
            .arguments = {{.value = value(ValueKind::text, "COMMAND"),
                           .help = "topic create, roll, ...",
                           .required = false,
                           .many = true}},
            .examples = {{"ballast help topic create", ""}},
            .exit_codes = {{0, "printed"}}};
}

CommandSpec kafka() {
    auto tool = value(ValueKind::text, "TOOL");
    std::ranges::transform(kafka_tools(), std::back_inserter(tool.choices), &KafkaTool::name);
    return {
        .path = "kafka",
        .summary = "run one of Kafka's own tools on the cluster",
        .text =
            "Runs kafka-TOOL.sh as it is, with the cluster's Kafka and Java and with the brokers' "
            "port for clients as --bootstrap-server, unless you name another. All that follows "
            "TOOL "
            "is the tool's; its exit code is the command's. KAFKA_OPTS, KAFKA_HEAP_OPTS and "
            "KAFKA_LOG4J_OPTS count.\n"
            "With your own --command-config (or --producer.config, --consumer.config), the tool "
            "authenticates as that file says and connects to its bootstrap.servers.\n"
            "Tools that start, stop or prepare servers do not run beside Ballast.",
        .arguments = {{.value = std::move(tool), .help = "topics, console-consumer, acls, ..."},
                      {.value = value(ValueKind::anything, "ARGUMENT"),
                       .help = "the tool's own options (ballast kafka topics --help)",
                       .required = false,
                       .many = true}},
        .examples = {{"ballast kafka topics --list", ""},
                     {"ballast kafka console-consumer --topic orders --from-beginning", ""},
                     {"ballast --name demo kafka configs --describe --entity-type brokers",
                      "options of ours come before the tool"}},
        .exit_codes = {{0, "the tool's"},
                       {1, "the tool's; or there is no Java, no such tool in this Kafka"},
                       {4, "refused: Ballast has a command for it"}},
        .passes_on = true};
}

CommandSpec completion() {
    return {.path = "completion",
            .summary = "print a completion script for a shell",
            .text =
                "Completes commands, options and their values, and the names of clusters, "
                "nodes, topics and consumer groups.",
            .arguments = {{.value = choice("SHELL", {"bash", "zsh", "fish"}),
                           .help = "bash, zsh or fish"}},
            .examples = {{"source <(ballast completion bash)", "for this shell"},
                         {"ballast completion fish > ~/.config/fish/completions/ballast.fish",
                          "for all later ones"}},
            .exit_codes = {{0, "printed"}}};
}

CommandSpec names() {
    return {.path = "names",
            .summary = "print names, one a line, for completion scripts",
            .text = "Prints nothing where nothing is known; asks a cluster for 2 seconds at most.",
            .arguments = {{.value = choice("KIND", {"clusters", "nodes", "topics", "groups"}),
                           .help = "clusters, nodes, topics or groups"}},
            .examples = {{"ballast names nodes --name demo", ""}},
            .exit_codes = {{0, "printed"}},
            .hidden = true};
}

CommandSpec version() {
    return {.path = "version",
            .summary = "print the version",
            .text = "The version of this program; agents may have another.",
            .options = {output({"text", "json", "yaml"})},
            .examples = {{"ballast version", ""}},
            .exit_codes = {{0, "printed"}}};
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
        GroupSpec{"config", "check, render, import a document; look settings up"},
        GroupSpec{"topic", "create, list, describe, alter and delete topics"},
        GroupSpec{"group", "list, describe, reset and delete consumer groups"},
        GroupSpec{"user", "say who may log in, and with what"},
        GroupSpec{"acl", "say who may do what"},
        GroupSpec{"migrate", "lead a running cluster from ZooKeeper to controllers, and back"},
        GroupSpec{"quota", "list and set how much clients may write and read"},
        GroupSpec{"canary", "what clients feel while something is done to the cluster"},
        GroupSpec{"plan", "what would be done to the cluster, and why"},
        GroupSpec{"operations", "list, watch, explain and steer operations", true},
        GroupSpec{"node", "show, stop, start, restart and hold single nodes"},
        GroupSpec{"nodes", "spread a cluster over several machines"},
        GroupSpec{"coordinator", "put it on another machine"},
        GroupSpec{"context", "names for clusters in Kubernetes", true},
        GroupSpec{"agent", "what concerns the nodes' agents"}};
    return kGroups;
}

std::span<const OptionSpec> global_options() {
    static const std::vector<OptionSpec> kOptions{
        {.letter = 'n',
         .name = "name",
         .value = value(ValueKind::cluster, "NAME"),
         .help = "the cluster (default: $BALLAST_CLUSTER, else the only one there is)"},
        {.name = "dir",
         .value = value(ValueKind::folder, "DIR"),
         .help = "the cluster's folder (default: ${XDG_DATA_HOME:-~/.local/share}/ballast/NAME)"},
        {.name = "no-color",
         .value = flag(),
         .help = "no colours (as with NO_COLOR set, or when the output is no terminal)"},
        {.letter = 'h', .name = "help", .value = flag(), .help = "print this help"}};
    return kOptions;
}

const CommandSpec* find_command(std::string_view path) {
    const auto table = command_table();
    const auto found = std::ranges::find(table, path, &CommandSpec::path);
    return found == table.end() ? nullptr : &*found;
}

}  // namespace ballast::cli
