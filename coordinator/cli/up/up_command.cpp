// The command line of `ballast up`.
#include <algorithm>
#include <utility>

#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/up/up.hpp"

namespace ballast::cli {
namespace {

constexpr std::int64_t kMaxServers = 9;  // as the document's

int run_up_command(const Reader& read, const ClusterChoice& /*choice*/, Terminal& terminal) {
    return run_up({.file = read.text("file").value_or(""),
                   .name = read.text("name"),
                   .kafka = read.text("kafka"),
                   .brokers = read.integer("brokers"),
                   .zookeepers = read.integer("zookeepers"),
                   .controllers = read.integer("controllers"),
                   .listen = read.text("listen"),
                   .dir = read.text("dir").value_or(""),
                   .kafka_home = read.text("kafka-home").value_or(""),
                   .java_home = read.text("java-home").value_or(""),
                   .archive = !read.flag("no-archive"),
                   .timeout = read.duration("timeout"),
                   .against = read.integer("against").value_or(0),
                   .confirmed = read_consent(read),
                   .allow_downgrade = read.flag("allow-downgrade"),
                   .security = read.text("security")},
                  terminal);
}

CommandSpec up_spec() {
    CommandSpec spec{
        .path = "up",
        .run = run_up_command,
        .summary = "Create or start a cluster on this host",
        .text =
            "Creates any missing directories, keys and addresses, starts each node under its own "
            "ballast-init and ballast-agent, and returns when all nodes are ready. The nodes keep "
            "running after the command exits.\nThe cluster name is the first of these that is set: "
            "--name, the name in the file, $BALLAST_CLUSTER, the only existing cluster, or demo. "
            "Options override the file.\nYou can run the command again at any time: it starts only "
            "the nodes that are not running. It never changes the size or configuration of a "
            "running cluster; use `ballast scale` or `ballast apply` for that. Ctrl-C stops the "
            "nodes that it started, and a second Ctrl-C forces them to stop.\nOn a stopped "
            "cluster, a file or options that change the configuration need the same confirmations "
            "as `ballast apply`.",
        .options =
            {{.letter = 'f',
              .name = "file",
              .value = value(ValueKind::file, "FILE"),
              .help = "The cluster configuration, or - for standard input (default: the stored "
                      "configuration; for a new cluster, 3 brokers)"},
             {.name = "kafka",
              .value = value(ValueKind::text, "VERSION"),
              .help = "Kafka version of a new cluster, such as 3.9.2, or 3 or 4 for the newest "
                      "installed one. Kafka 3 runs with ZooKeeper, and Kafka 4 in KRaft mode "
                      "(default: from the file, or 4.4.0, or 3.9.2 with --zookeepers)"},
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
                      "port for each broker starting at 9094. It requires TLS and a password"},
             {.name = "security",
              .value = choice("MODE", {"strict", "open"}),
              .help =
                  "With strict, every port requires TLS and a login. With open, a new listener of "
                  "--listen requires neither (default: from the file; ports on loopback are open)"},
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
             risk_option(
                 Risk::unavailable,
                 "Restart JVMs whose ballast-init has exited, even if that makes partitions "
                 "or a single ZooKeeper server unavailable, or if the impact is unknown"),
             {.name = "allow-downgrade",
              .value = flag(),
              .help = "Start the cluster although a newer version of Ballast has run it"},
             {.name = "against",
              .value = integer("N", 1, kMaxRevision),
              .help = "Change the configuration only if N is the current revision (default: refuse "
                      "if FILE would overwrite changes made since the revision in its first line)"},
             timeout("10m", "How long to wait for all nodes to be ready"),
             result_output()},
        .examples = {{"ballast up",
                      "Start the existing cluster, or a new one with 3 brokers in KRaft mode"},
                     {"ballast up --kafka 3", "Start 3 brokers and 3 ZooKeeper servers"},
                     {"ballast up --name small --brokers 1", "Start a second, small cluster"},
                     {"ballast up --listen 192.168.1.20", "Accept clients from other hosts"},
                     {"ballast up --file cluster.yaml",
                      "Start the cluster that the file describes"}},
        .exit_codes = {
            {0, "all nodes are ready, and the declarations in --file are applied"},
            {1,
             "a node is not ready, the coordinator did not start, or a certificate was not "
             "renewed"},
            {3,
             "the coordinator does not respond, or a JVM lost its ballast-init and the impact of "
             "restarting it is unknown"},
            {4,
             "refused: the running cluster differs, the file is outdated, a change was not "
             "confirmed, a declaration was refused, restarting such a JVM is unsafe, or the "
             "controllers' data is missing"},
            {5, "not all nodes were ready, or not all declarations applied, in time"}}};
    return with_consents(std::move(spec), {Risk::loss, Risk::less_security});
}

}  // namespace

std::vector<CommandSpec> up_rows() {
    return {up_spec()};
}

}  // namespace ballast::cli
