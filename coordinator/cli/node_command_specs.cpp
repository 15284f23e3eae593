// The rows of the command table for what concerns single nodes.
#include "coordinator/cli/command_specs.hpp"

namespace ballast::cli {
namespace {

OptionSpec reason() {
    return {.name = "reason",
            .value = value(ValueKind::text, "TEXT"),
            .help = "why, for those who look at the node later"};
}

OptionSpec force_after() {
    return {.name = "force-after",
            .value = value(ValueKind::duration, "DURATION"),
            .help =
                "KILL the JVM this long after it was told to end, 1s to 24h (default: never; "
                "a killed broker reads all its logs at its next start)"};
}

std::vector<OptionSpec> order_options(bool ends_jvm) {
    std::vector<OptionSpec> options{reason()};
    if (ends_jvm) {
        options.push_back(force_after());
    }
    options.push_back(
        {.name = "no-wait", .value = flag(), .help = "return when the node has taken the order"});
    options.push_back(timeout("10m", "how long to wait for the node to be where it should be"));
    return options;
}

std::vector<ArgumentSpec> one_or_more_nodes() {
    return {{.value = value(ValueKind::node, "NODE"),
             .help = "kafka-0, zookeeper-1, ...",
             .required = true,
             .many = true}};
}

std::vector<ExitCodeSpec> order_exit_codes(std::string_view done) {
    return {{0, done},
            {1, "the node went elsewhere (HELD, another order), or there is no such node"},
            {3, "an agent did not answer"},
            {4, "refused, with its code"},
            {5, "not done in time; the order stands"}};
}

CommandSpec node_show() {
    return {
        .path = "node show",
        .summary = "show all about a node: what is wrong, what to do, its history",
        .text =
            "State and since when, what is wrong and the next step, who has it on hold, its "
            "changes of state, how its JVM ended and why, probes, disks, the progress of log "
            "recovery, versions and when its certificate expires.",
        .arguments = {{.value = value(ValueKind::node, "NODE"), .help = "kafka-0, ..."}},
        .options = {output({"text", "json", "yaml"})},
        .examples = {{"ballast node show kafka-1", ""},
                     {"ballast node show kafka-1 -o json | jq .last_exits", "how its JVM ended"}},
        .exit_codes = {{0, "the node is ready"},
                       {1, "it is not, or there is no such node"},
                       {3, "nothing is known: its agent did not answer"}}};
}

CommandSpec node_stop() {
    return {.path = "node stop",
            .summary = "stop nodes, and keep them stopped",
            .text =
                "The JVM ends cleanly. A broker in its start-up gets 60 s to finish it; one that "
                "still recovers its logs then reads them all again at its next start. If `ballast "
                "may-stop` "
                "would say no, the node is stopped anyway, with a warning. The node stays "
                "stopped over restarts of its agent and over `ballast up`, until "
                "`ballast node start`.",
            .arguments = one_or_more_nodes(),
            .options = order_options(true),
            .examples = {{"ballast node stop kafka-1 --reason 'disk replaced'", ""},
                         {"ballast node stop kafka-1 --force-after 5m", "KILL it if need be"}},
            .exit_codes = order_exit_codes("stopped")};
}

CommandSpec node_start() {
    return {.path = "node start",
            .summary = "start nodes that are stopped or HELD",
            .text =
                "A person has looked at it: the budget of restarts is full again. Every check "
                "before a start is made all the same.",
            .arguments = one_or_more_nodes(),
            .options = order_options(false),
            .examples = {{"ballast node start kafka-1", ""}},
            .exit_codes = order_exit_codes("ready")};
}

CommandSpec node_restart() {
    return {
        .path = "node restart",
        .summary = "restart the JVMs of nodes, one node after the other",
        .text =
            "The next node is touched only when the one before is ready again; the first "
            "failure ends it. One node is restarted whatever the cluster can spare. Several "
            "that serve are an operation of the coordinator (`ballast operations`), which waits "
            "until each can be spared, though not for partitions that never can. Ctrl-C ends "
            "the watching, not the operation.",
        .arguments = one_or_more_nodes(),
        .options = order_options(true),
        .examples = {{"ballast node restart kafka-0 kafka-1 kafka-2", ""}},
        .exit_codes = order_exit_codes("restarted and ready")};
}

CommandSpec node_hold() {
    return {.path = "node hold",
            .summary = "put nodes on hold: nobody acts on them, JVMs stay as they are",
            .text =
                "Until `ballast node release` nothing but `ballast down` starts, stops or restarts "
                "the node's JVM; orders are refused with ON_HOLD.",
            .arguments = one_or_more_nodes(),
            .options = order_options(false),
            .examples = {{"ballast node hold kafka-1 --reason 'analysing a heap dump'", ""}},
            .exit_codes = order_exit_codes("on hold")};
}

CommandSpec node_release() {
    return {.path = "node release",
            .summary = "end the hold on nodes",
            .text = "A node that shall run and does not is started then.",
            .arguments = one_or_more_nodes(),
            .options = order_options(false),
            .examples = {{"ballast node release kafka-1", ""}},
            .exit_codes = order_exit_codes("released, and ready where it shall run")};
}

CommandSpec node_replace() {
    return {
        .path = "node replace",
        .summary = "start a broker whose disks are lost; the others fill it",
        .text =
            "With an empty disk, under its old id. Where it was the last in-sync replica of "
            "a partition, records are lost for good: these partitions are printed, and "
            "nothing is done. With --accept-loss an out-of-sync replica becomes the leader, and "
            "partitions without another replica start empty. That is refused while another "
            "replica is offline, because it may be newer.",
        .arguments = {{.value = value(ValueKind::node, "NODE"),
                       .help = "kafka-0, ...",
                       .required = true}},
        .options = {{.name = "accept-loss",
                     .value = flag(),
                     .help = "give up the records that only this broker had"},
                    {.name = "also-lost",
                     .value = value(ValueKind::node, "NODE"),
                     .help = "another broker whose offline replicas are lost for good",
                     .repeatable = true},
                    {.name = "yes",
                     .value = flag(),
                     .help = "with --accept-loss: do not ask for the cluster's name"},
                    timeout("10m", "how long to wait for it to be ready")},
        .examples = {{"ballast node replace kafka-2", ""},
                     {"ballast node replace kafka-2 --accept-loss", ""}},
        .exit_codes = {{0, "it serves, and copies what it had"},
                       {1, "it does not start, or there is no such node"},
                       {3, "no broker answered"},
                       {4, "refused: records would be lost, or it is not lost"},
                       {5, "not ready in time"}}};
}

CommandSpec nodes_prepare() {
    return {
        .path = "nodes prepare",
        .summary = "make what each machine needs for a cluster on several",
        .text =
            "Deals the document's nodes out to the machines of HOSTS, makes keys and certificates, "
            "and writes an archive for each machine and one for operators elsewhere. The cluster's "
            "certificate authority stays here. Run again after a change of HOSTS, it keeps all "
            "keys "
            "and makes what is new.",
        .arguments = {{.value = value(ValueKind::file, "DOCUMENT"), .help = "cluster.yaml"},
                      {.value = value(ValueKind::file, "HOSTS"),
                       .help = "hosts.yaml: hosts: {a: {address: kafka-a.example}, b: ...}"}},
        .options = {{.name = "output",
                     .value = value(ValueKind::folder, "DIR"),
                     .help = "where the archives go (default: here)"}},
        .examples = {{"ballast nodes prepare cluster.yaml hosts.yaml", ""}},
        .exit_codes = {{0, "the archives are there"},
                       {1, "they could not be written"},
                       {2, "a file says what cannot be; each problem has its line"},
                       {4, "refused: a cluster that has data may not change so"}}};
}

CommandSpec node_install() {
    return {
        .path = "node install",
        .summary = "put a machine's archive in place and start its nodes",
        .text =
            "On the machine itself. systemd keeps the nodes from then on, also after a boot; where "
            "there is none, this command starts them and has to be run again after a boot. With a "
            "newer archive it changes files and restarts nothing.",
        .arguments = {{.value = value(ValueKind::file, "ARCHIVE"),
                       .help = "CLUSTER-MACHINE.tar.gz of `ballast nodes prepare`"}},
        .options = {{.name = "user",
                     .value = value(ValueKind::text, "USER"),
                     .help = "whom the nodes run as (default: whoever runs this)"},
                    {.name = "kafka-home",
                     .value = value(ValueKind::folder, "DIR"),
                     .help = "Kafka's folder (default: that of the package ballast-kafka-VERSION)"},
                    {.name = "java-home",
                     .value = value(ValueKind::folder, "DIR"),
                     .help = "Java's folder (default: as for `ballast up`)"}},
        .examples = {{"sudo ballast node install demo-a.tar.gz --user kafka", ""}},
        .exit_codes = {{0, "its nodes run"},
                       {1, "Java, Kafka or a file is missing"},
                       {4, "refused: the folder is another machine's"}}};
}

CommandSpec coordinator_move() {
    return {
        .path = "coordinator move",
        .summary = "put the coordinator and its journal on another machine",
        .text =
            "Changes `coordinator:` in HOSTS and makes the archives anew, as `ballast nodes "
            "prepare` does. The coordinator moves when they are installed: first where it was, "
            "then where it shall be. Nodes go on meanwhile; begin no operation until then.",
        .arguments = {{.value = value(ValueKind::text, "MACHINE"), .help = "a name in HOSTS"},
                      {.value = value(ValueKind::file, "HOSTS"), .help = "hosts.yaml"}},
        .options = {{.name = "output",
                     .value = value(ValueKind::folder, "DIR"),
                     .help = "where the archives go (default: here)"},
                    {.name = "without-journal",
                     .value = flag(),
                     .help = "the machine that had it is lost: the new one knows no operation"}},
        .examples = {{"ballast coordinator move b hosts.yaml", ""}},
        .exit_codes = {{0, "the archives are there"},
                       {1, "they could not be written, or there is no such cluster"},
                       {2, "HOSTS has no such machine"},
                       {4, "refused: an operation is under way, or the coordinator is silent"}}};
}

CommandSpec node_unit() {
    return {.path = "node unit",
            .summary = "print a systemd unit that keeps a node",
            .text =
                "With the unit, systemd starts the node at boot instead of `ballast up`. "
                "Stop the node (`ballast down`) before you enable it.",
            .arguments = {{.value = value(ValueKind::node, "NODE"), .help = "kafka-0, ..."}},
            .options = {{.name = "user",
                         .value = value(ValueKind::text, "USER"),
                         .help = "the user that the node runs as (default: you)"}},
            .examples = {{"ballast node unit kafka-0 > ballast-demo-kafka-0.service",
                          "to be copied to /etc/systemd/system"}},
            .exit_codes = {{0, "printed"}, {1, "there is no such cluster or node"}}};
}

}  // namespace

std::vector<CommandSpec> node_commands() {
    return {node_show(),    node_stop(),     node_start(),      node_restart(),
            node_hold(),    node_release(),  node_replace(),    node_unit(),
            node_install(), nodes_prepare(), coordinator_move()};
}

CommandSpec events_command() {
    return {
        .path = "events",
        .summary = "print what happened to the nodes, in the order of time",
        .text =
            "One line for each change of state, action and refusal, with the machine code and who "
            "asked for it. Without names: all nodes. Where an agent does not answer, the node's "
            "files are read instead.",
        .arguments = {any_nodes()},
        .options = {since(),
                    follow(),
                    level(),
                    {.name = "grep",
                     .value = value(ValueKind::text, "REGEX"),
                     .help = "only lines in which this Perl expression is found"},
                    output({"text", "json"})},
        .examples = {{"ballast events --since 1h", "the last hour of the whole cluster"},
                     {"ballast events -f kafka-1", "one node as it goes"},
                     {"ballast events --grep 'by alice' -o json", "for jq, one object a line"}},
        .exit_codes = {{0, "printed (with -f: ended by Ctrl-C)"},
                       {1, "there is no such cluster or node"},
                       {3, "a node's events could not be read"}}};
}

CommandSpec agent_upgrade_command() {
    return {
        .path = "agent upgrade",
        .summary = "replace the agents' program; the JVMs go on",
        .text =
            "One node after the other; without names all of them. The node's ballast-init checks "
            "the file's SHA-256, starts the new agent and goes back to the old one when the new "
            "one does not come up. The first failure ends it: the other nodes are not touched. "
            "Several nodes are an operation of the coordinator (`ballast operations`): Ctrl-C ends "
            "the watching, not the operation.",
        .arguments = {any_nodes()},
        .options = {{.name = "binary",
                     .value = value(ValueKind::file, "PATH"),
                     .help = "the new ballast-agent, on the nodes' machine",
                     .required = true},
                    timeout("60s", "how long to wait for each new agent")},
        .examples = {{"ballast agent upgrade --binary ./ballast-agent", "all nodes"},
                     {"ballast agent upgrade kafka-0 --binary ./ballast-agent", "one first"}},
        .exit_codes = {{0, "every agent is the new one"},
                       {1, "a node went back to the old agent, or there is no such node or file"},
                       {3, "an agent did not answer"},
                       {4, "refused, with its code"},
                       {5, "an agent was not there again in time"}}};
}

CommandSpec support_command() {
    return {
        .path = "support",
        .summary = "collect all about a node in one archive, secrets masked",
        .text =
            "State, events, logs, GC logs, a thread dump, crash reports, configuration, versions "
            "and facts of its processes. Works with the agent dead and the node down: MANIFEST.txt "
            "says what is missing and why. Passwords, tokens and private keys are left out.",
        .arguments = {{.value = value(ValueKind::node, "NODE"), .help = "kafka-0, ..."}},
        .options = {{.name = "output",
                     .value = value(ValueKind::file, "FILE"),
                     .help = "the archive, which must not exist yet (default: "
                             "CLUSTER-NODE-TIME.tar.gz here)"}},
        .examples = {{"ballast support kafka-1", ""},
                     {"ballast support kafka-1 --output /tmp/kafka-1.tar.gz", ""}},
        .exit_codes = {{0, "written"},
                       {1, "it could not be written, or there is no such node"},
                       {4, "refused: the file exists"}}};
}

}  // namespace ballast::cli
