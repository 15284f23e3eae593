// The rows of the command table for what concerns single nodes.
#include "coordinator/cli/frame/command_specs.hpp"

namespace ballast::cli {
namespace {

OptionSpec reason() {
    return {.name = "reason",
            .value = value(ValueKind::text, "TEXT"),
            .help = "Reason to record in the node's status and events"};
}

OptionSpec force_after() {
    return {.name = "force-after",
            .value = value(ValueKind::duration, "DURATION"),
            .help =
                "Send SIGKILL if the JVM is still running this long after it was asked to stop, 1s "
                "to 24h (default: never). A killed broker runs log recovery at its next start"};
}

OptionSpec wait_by_default() {
    return {.name = "wait", .value = flag(), .help = "Wait for the result (this is the default)"};
}

std::vector<OptionSpec> order_options(bool ends_jvm) {
    std::vector<OptionSpec> options{reason()};
    if (ends_jvm) {
        options.push_back(force_after());
    }
    options.push_back(wait_by_default());
    options.push_back({.name = "no-wait",
                       .value = flag(),
                       .help = "Return as soon as the agent has accepted the request"});
    options.push_back(
        timeout("10m", "How long to wait for all nodes to reach the requested state"));
    options.push_back(result_output());
    return options;
}

std::vector<ArgumentSpec> one_or_more_nodes() {
    return {{.value = value(ValueKind::node, "NODE"),
             .help = "A node name, such as kafka-0 or controller-1",
             .required = true,
             .many = true}};
}

std::vector<ExitCodeSpec> order_exit_codes(std::string_view done) {
    return {{0, done},
            {1,
             "the start is blocked (HELD), another command superseded this one, the wait was "
             "interrupted, or the node does not exist"},
            {3, "an agent is not responding"},
            {4, "the request was refused; the error includes a code, such as ON_HOLD"},
            {5, "the timeout expired; a request that was already accepted remains in effect"}};
}

CommandSpec node_show() {
    return {.path = "node show",
            .summary = "Show a node's state, problems and history",
            .text =
                "Shows the node's state and how long it has been in it, any problem with the "
                "recommended next step, and who set a maintenance hold. It also shows state "
                "changes, JVM exits and their causes, probes, disks, log recovery progress, "
                "versions and the certificate's expiry date.",
            .arguments = {{.value = value(ValueKind::node, "NODE"),
                           .help = "A node name, such as kafka-0"}},
            .options = {output({"text", "json", "yaml"})},
            .examples = {{"ballast node show kafka-1", "Show the details of one broker"},
                         {"ballast node show kafka-1 -o json | jq .last_exits",
                          "List the most recent JVM exits"}},
            .exit_codes = {{0, "the node is ready"},
                           {1, "the node is not ready or does not exist"},
                           {3, "the state is unknown because the agent is not responding"}}};
}

CommandSpec node_stop() {
    return {
        .path = "node stop",
        .summary = "Stop nodes and keep them stopped",
        .text =
            "Shuts down each node's JVM gracefully. A broker that is still starting gets 60 "
            "seconds to finish first. If it is still recovering its logs after that, it repeats "
            "the whole recovery at its next start.\nIf `ballast may-stop` reports that stopping is "
            "not safe, Ballast prints a warning and stops the node anyway. The node stays stopped "
            "across agent restarts and `ballast up` until you run `ballast node start`.",
        .arguments = one_or_more_nodes(),
        .options = order_options(true),
        .examples = {{"ballast node stop kafka-1 --reason 'disk replaced'",
                      "Stop a broker and record why"},
                     {"ballast node stop kafka-1 --force-after 5m",
                      "Kill the JVM if it has not stopped after 5 minutes"}},
        .exit_codes = order_exit_codes("the nodes are stopped")};
}

CommandSpec node_start() {
    return {
        .path = "node start",
        .summary = "Start nodes that are stopped or blocked (HELD)",
        .text =
            "Starts each node and resets its restart limit. All pre-start safety checks still run, "
            "so a node stays HELD if the cause has not been fixed.",
        .arguments = one_or_more_nodes(),
        .options = order_options(false),
        .examples = {{"ballast node start kafka-1", "Start a broker and wait until it is ready"}},
        .exit_codes = order_exit_codes("the nodes are ready")};
}

CommandSpec node_restart() {
    return {.path = "node restart",
            .summary = "Restart nodes one at a time",
            .text =
                "Restarts each node's JVM and waits until it is ready before moving on to the next "
                "node. The command stops at the first failure.\nA single node is restarted without "
                "checking whether the cluster can tolerate it. Several healthy nodes are restarted "
                "by a coordinator operation (see `ballast operations`), which waits until each "
                "node is safe to stop, but does not wait for partitions that can never tolerate a "
                "restart. Ctrl-C and --timeout stop the wait, not the operation.\nWith "
                "--force-after, or if one of the nodes is not healthy or the coordinator is "
                "unavailable, this command restarts the nodes itself, without that safety check.",
            .arguments = one_or_more_nodes(),
            .options = order_options(true),
            .examples = {{"ballast node restart kafka-0 kafka-1 kafka-2",
                          "Restart three brokers in turn"}},
            .exit_codes = order_exit_codes("the nodes were restarted and are ready")};
}

CommandSpec node_hold() {
    return {.path = "node hold",
            .summary = "Put nodes under a maintenance hold",
            .text =
                "Leaves each node's JVM as it is. Until you run `ballast node release`, nothing "
                "except `ballast down` starts, stops or restarts the JVM, and such requests are "
                "refused with ON_HOLD.",
            .arguments = one_or_more_nodes(),
            .options = order_options(false),
            .examples = {{"ballast node hold kafka-1 --reason 'analyzing a heap dump'",
                          "Keep Ballast from restarting a broker"}},
            .exit_codes = order_exit_codes("the nodes are under a maintenance hold")};
}

CommandSpec node_release() {
    return {
        .path = "node release",
        .summary = "Release the maintenance hold on nodes",
        .text =
            "Resumes normal supervision. If a node should be running but is not, it is started.",
        .arguments = one_or_more_nodes(),
        .options = order_options(false),
        .examples = {{"ballast node release kafka-1", "Return a broker to normal supervision"}},
        .exit_codes = order_exit_codes(
            "the holds are released, and the nodes that should be running are ready")};
}

CommandSpec node_replace() {
    return {
        .path = "node replace",
        .summary = "Start a broker that lost its disks",
        .text =
            "Starts the broker with empty log directories and its existing broker ID. It then "
            "replicates its partitions from the other brokers.\nIf the broker was the last in-sync "
            "replica of a partition, records are permanently lost. In that case the command lists "
            "the affected partitions and changes nothing. With --accept-loss, an out-of-sync "
            "replica becomes the leader (unclean leader election), and partitions without another "
            "replica start empty. This is refused while another replica is offline, because that "
            "replica may have newer records.",
        .arguments = {{.value = value(ValueKind::node, "NODE"),
                       .help = "A node name, such as kafka-0",
                       .required = true}},
        .options = {{.name = "accept-loss",
                     .value = flag(),
                     .help = "Accept the loss of records that only this broker had"},
                    {.name = "also-lost",
                     .value = value(ValueKind::node, "NODE"),
                     .help = "Another broker whose offline replicas are permanently lost",
                     .repeatable = true},
                    {.name = "yes",
                     .value = flag(),
                     .help = "With --accept-loss, skip the confirmation prompt"},
                    wait_by_default(),
                    timeout("10m", "How long to wait for the broker to become ready"),
                    result_output()},
        .examples = {{"ballast node replace kafka-2",
                      "Rebuild a broker if no records would be lost"},
                     {"ballast node replace kafka-2 --accept-loss",
                      "Rebuild it even if records are lost"}},
        .exit_codes = {{0, "the broker is serving and is replicating its partitions"},
                       {1, "the broker failed to start or does not exist"},
                       {3, "no broker is responding"},
                       {4, "refused: records would be lost, or the broker has not lost its data"},
                       {5, "the broker was not ready before the timeout"}}};
}

CommandSpec nodes_prepare() {
    return {
        .path = "nodes prepare",
        .summary = "Create the host bundles for a multi-host cluster",
        .text =
            "Assigns the nodes of the cluster configuration to the hosts in HOSTS, and creates "
            "their keys and certificates. It writes one bundle for each host, and an operator "
            "bundle for managing the cluster from other workstations. The private key of the "
            "cluster's CA stays on this host.\nAfter you change HOSTS, run the command again. It "
            "keeps all existing keys and creates only what is new.",
        .arguments =
            {{.value = value(ValueKind::file, "FILE"),
              .help = "The cluster configuration, such as cluster.yaml"},
             {.value = value(ValueKind::file, "HOSTS"),
              .help =
                  "The hosts file, in the form hosts: {a: {address: kafka-a.example}, b: ...}"}},
        .options = {{.name = "output",
                     .value = value(ValueKind::folder, "DIR"),
                     .help = "Directory for the bundles (default: the current directory)"},
                    result_output("output-format")},
        .examples = {{"ballast nodes prepare cluster.yaml hosts.yaml",
                      "Write the bundles to the current directory"}},
        .exit_codes = {
            {0, "the bundles were written"},
            {1, "the cluster configuration is invalid, or a file could not be read or written"},
            {2, "HOSTS is invalid or does not match the cluster configuration"},
            {4, "refused: the change is not allowed for a cluster that already has data"}}};
}

CommandSpec node_install() {
    return {
        .path = "node install",
        .summary = "Install a host bundle and start its nodes",
        .text =
            "Run this command on the host that the bundle was created for. It installs systemd "
            "units that supervise the nodes and start them at boot. On a host without systemd, it "
            "starts the nodes directly, and you must run it again after each reboot.\nInstalling a "
            "newer bundle updates the files without restarting nodes, and stops nodes that were "
            "removed from the cluster.",
        .arguments = {{.value = value(ValueKind::file, "ARCHIVE"),
                       .help = "The host bundle CLUSTER-HOST.tar.gz from `ballast nodes prepare`"}},
        .options = {{.name = "user",
                     .value = value(ValueKind::text, "USER"),
                     .help = "User that the nodes run as (default: the current user)"},
                    {.name = "kafka-home",
                     .value = value(ValueKind::folder, "DIR"),
                     .help = "Kafka installation directory (default: that of the package "
                             "ballast-kafka-VERSION)"},
                    {.name = "java-home",
                     .value = value(ValueKind::folder, "DIR"),
                     .help = "Java installation directory (default: found in the same way as by "
                             "`ballast up`)"},
                    result_output()},
        .examples = {{"sudo ballast node install demo-a.tar.gz --user kafka",
                      "Install the bundle of host a and run its nodes as user kafka"}},
        .exit_codes = {{0, "the bundle is installed, and its nodes were started"},
                       {1, "Java, Kafka or a required file is missing"},
                       {4,
                        "refused: the directory belongs to another host, root or systemd is "
                        "required, a node cannot join, or a removed broker still has partitions"}}};
}

CommandSpec coordinator_move() {
    return {.path = "coordinator move",
            .summary = "Move the coordinator to another host",
            .text =
                "Sets `coordinator:` in HOSTS and recreates the bundles, as `ballast nodes "
                "prepare` does. The coordinator and its operation journal move when you install "
                "the bundles: first on its current host, then on the new one. The nodes keep "
                "running. Do not start an operation until the move is complete.",
            .arguments = {{.value = value(ValueKind::text, "HOST"),
                           .help = "The new host, as named in HOSTS"},
                          {.value = value(ValueKind::file, "HOSTS"),
                           .help = "The hosts file, such as hosts.yaml"}},
            .options = {{.name = "output",
                         .value = value(ValueKind::folder, "DIR"),
                         .help = "Directory for the bundles (default: the current directory)"},
                        {.name = "without-journal",
                         .value = flag(),
                         .help = "Move without the journal because the old host is lost; the new "
                                 "coordinator has no record of earlier operations"},
                        result_output("output-format")},
            .examples = {{"ballast coordinator move b hosts.yaml",
                          "Create bundles that move the coordinator to host b"}},
            .exit_codes = {{0, "the bundles were written"},
                           {1, "the bundles could not be written, or the cluster does not exist"},
                           {2, "HOSTS is invalid or does not define that host"},
                           {4,
                            "refused: an operation is in progress, the coordinator is not "
                            "responding, or this is a single-host cluster"}}};
}

CommandSpec node_unit() {
    return {.path = "node unit",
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

}  // namespace

std::vector<CommandSpec> node_commands() {
    return {node_show(),    node_stop(),     node_start(),      node_restart(),
            node_hold(),    node_release(),  node_replace(),    node_unit(),
            node_install(), nodes_prepare(), coordinator_move()};
}

CommandSpec events_command() {
    return {.path = "events",
            .summary = "Show node events in chronological order",
            .text =
                "Prints one line for each state change, action and refused request, with its code "
                "and who requested it. Without node names, it shows all nodes. If an agent is not "
                "responding, the events are read from the node's files instead.",
            .arguments = {any_nodes()},
            .options = {since(),
                        follow(),
                        level(),
                        {.name = "grep",
                         .value = value(ValueKind::text, "REGEX"),
                         .help = "Show only lines that match this Perl regular expression"},
                        output({"text", "json"})},
            .examples = {{"ballast events --since 1h", "Show the last hour for the whole cluster"},
                         {"ballast events -f kafka-1", "Follow the events of one node"},
                         {"ballast events --grep 'by alice' -o json",
                          "Print matching events as one JSON object per line"}},
            .exit_codes = {{0, "the events were printed (with -f: until Ctrl-C)"},
                           {1, "the cluster or node does not exist"},
                           {3, "the events of a node could not be read"}}};
}

CommandSpec agent_upgrade_command() {
    return {
        .path = "agent upgrade",
        .summary = "Upgrade the agents without restarting Kafka",
        .text =
            "Replaces the ballast-agent binary on one node at a time while the JVMs keep running. "
            "Without node names, it upgrades all nodes. Each node's ballast-init verifies the "
            "file's SHA-256, starts the new agent, and rolls back to the previous agent if the new "
            "one fails to start. The command stops at the first failure and leaves the remaining "
            "nodes unchanged.\nSeveral nodes are upgraded by a coordinator operation (see `ballast "
            "operations`). Ctrl-C stops the wait, not the operation.",
        .arguments = {any_nodes()},
        .options = {{.name = "binary",
                     .value = value(ValueKind::file, "PATH"),
                     .help = "Path of the new ballast-agent binary on the nodes' host",
                     .required = true},
                    wait_by_default(),
                    timeout("60s", "How long to wait for each new agent"),
                    result_output()},
        .examples = {{"ballast agent upgrade --binary ./ballast-agent",
                      "Upgrade the agents of all nodes"},
                     {"ballast agent upgrade kafka-0 --binary ./ballast-agent",
                      "Try the new agent on one node first"}},
        .exit_codes = {
            {0, "all selected agents were upgraded"},
            {1, "a node rolled back to the previous agent, or the node or file does not exist"},
            {3, "an agent is not responding"},
            {4, "the request was refused; the error includes a code, such as ON_HOLD"},
            {5, "a new agent was not ready before the timeout"}}};
}

CommandSpec support_command() {
    return {
        .path = "support",
        .summary = "Create a support bundle with secrets masked",
        .text =
            "Collects state, events, logs, GC logs, a thread dump, crash reports, configuration, "
            "versions and process details into one .tar.gz file. Without NODE, the bundle covers "
            "every node and the coordinator.\nThe command also works when an agent or a node is "
            "down: MANIFEST.txt lists what is missing and why. Passwords, tokens and private keys "
            "are excluded.",
        .arguments = {{.value = value(ValueKind::node, "NODE"),
                       .help = "A node name, such as kafka-0 (default: the whole cluster)",
                       .required = false}},
        .options = {{.name = "output",
                     .value = value(ValueKind::file, "FILE"),
                     .help = "File to write, which must not exist yet (default: a .tar.gz file in "
                             "the current directory, named after the cluster, node and time)"},
                    result_output("output-format")},
        .examples = {{"ballast support", "Collect a bundle for the whole cluster"},
                     {"ballast support kafka-1", "Collect a bundle for one node"},
                     {"ballast support kafka-1 --output /tmp/kafka-1.tar.gz",
                      "Write the bundle to a specific file"}},
        .exit_codes = {
            {0, "the support bundle was written"},
            {1, "the bundle could not be written, or the cluster or node does not exist"},
            {4, "refused: the file already exists"}}};
}

}  // namespace ballast::cli
