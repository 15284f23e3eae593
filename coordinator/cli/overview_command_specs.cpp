// The rows of the command table for what the coordinator sees and plans.
#include "coordinator/cli/frame/command_specs.hpp"

namespace ballast::cli {
namespace {

CommandSpec health() {
    return {.path = "health",
            .summary = "Check the health of the cluster",
            .text =
                "Prints a verdict, the findings behind it, and the nodes that are not safe to "
                "restart. Each finding has a code, a message and the next step.\nThe verdict is "
                "OK, DEGRADED (something is missing, but no data is at risk now), UNSAFE (data "
                "cannot be written or read, or the next failure may lose data) or UNKNOWN (the "
                "coordinator does not know enough about the cluster state).",
            .options = {output({"text", "json", "yaml"})},
            .examples = {{"ballast health", "Check the cluster"},
                         {"ballast health -o json | jq -r '.findings[].code'",
                          "List the finding codes, for example for an alert"}},
            .exit_codes = {{0, "the verdict is OK"},
                           {1, "the verdict is DEGRADED or UNSAFE"},
                           {3, kNoCoordinator}}};
}

CommandSpec top() {
    return {.path = "top",
            .summary = "Show leaders, ISR and disk usage for each node",
            .text =
                "Shows the leaders, partitions, ISR state and disk usage of each broker, followed "
                "by the KRaft controller quorum, or by the ZooKeeper servers and their latency. "
                "LAST-SEEN is the number of seconds since the coordinator last heard from the "
                "node. A dash means that the value is unknown.",
            .options = {output({"table", "json", "yaml"}),
                        {.letter = 'w',
                         .name = "watch",
                         .value = flag(),
                         .help = "Refresh every second until Ctrl-C"}},
            .examples = {{"ballast top --watch", "Keep the tables up to date"}},
            .exit_codes = {{0, "the tables were printed"}, {3, kNoCoordinator}}};
}

CommandSpec may_stop() {
    return {.path = "may-stop",
            .summary = "Check whether nodes can be stopped safely",
            .text =
                "Answers yes only if, with all of these nodes stopped together, every partition "
                "keeps min.insync.replicas and the controller quorum or ZooKeeper ensemble keeps "
                "its majority. The answer is based on what Kafka and the agents report, and is "
                "never yes if that state is unknown. Any other answer lists its reasons.",
            .arguments = {{.value = value(ValueKind::node, "NODE"),
                           .help = "A node name, such as kafka-0 or zookeeper-1",
                           .required = true,
                           .many = true}},
            .options = {output({"text", "json", "yaml"})},
            .examples = {{"ballast may-stop kafka-1", "Check one broker"},
                         {"ballast may-stop kafka-1 && ballast node stop kafka-1",
                          "Stop a broker only if that is safe"}},
            .exit_codes = {{0, "the nodes can be stopped"},
                           {1, "there is no such node"},
                           {3, kNoCoordinator},
                           {4, "stopping the nodes would put partitions or the quorum at risk"}}};
}

CommandSpec plan_roll() {
    return {.path = "plan roll",
            .summary = "Show the batches of a rolling restart",
            .text =
                "Shows each batch and why it is safe, and changes nothing. Brokers share a batch "
                "if every partition can spare all of them at once; the active controller restarts "
                "last. ZooKeeper servers restart one at a time, the leader last, and never "
                "together with brokers. Nodes that cannot be restarted safely are listed with the "
                "affected partitions.",
            .options = with_roll_options({output({"text", "json", "yaml"})}),
            .examples = {{"ballast plan roll", "Plan a restart of all nodes"},
                         {"ballast plan roll --role kafka --max-parallel 1",
                          "Plan a restart of the brokers, one at a time"},
                         {"ballast plan roll --node kafka-1 kafka-2 -o json",
                          "Print the plan for two brokers as JSON"}},
            .exit_codes = {{0, "every node can be restarted"},
                           {1, "there is no such node"},
                           {3, kNoCoordinator},
                           {4, "at least one node cannot be restarted safely"}}};
}

CommandSpec canary_run() {
    return {
        .path = "canary run",
        .summary = "Measure client errors, data loss and latency",
        .text =
            "Produces to the topic at a fixed rate, regardless of how the cluster responds. Each "
            "monitored partition has one idempotent producer with acks=all. Latency is measured "
            "from the time when a record was due to be sent. Two consumers read during the run, "
            "and all records are read back at the end.\nThe command does not create the topic and "
            "leaves its records in it, so use a dedicated topic. With --before, it first measures "
            "a baseline; leave the cluster alone until it reports that the baseline is complete. "
            "Ctrl-C stops producing, and a second Ctrl-C also stops the final read.\nAn additional "
            "producer uses a delivery timeout of 5 s instead of 30 s. Records that it cannot "
            "deliver also count as failures.",
        .options =
            {{.name = "topic",
              .value = value(ValueKind::topic, "TOPIC"),
              .help = "The topic to produce to",
              .required = true},
             {.name = "rate",
              .value = integer("N", 20, 10'000),
              .fallback = "200",
              .help =
                  "Records per second; one partition is monitored for every 20 records per second"},
             {.name = "for",
              .value = value(ValueKind::duration, "DURATION"),
              .help = "How long to run (default: until Ctrl-C)"},
             {.name = "before",
              .value = value(ValueKind::duration, "DURATION"),
              .help = "Measure a baseline for this long first"},
             output({"text", "json", "yaml"})},
        .examples = {{"ballast topic create canary --partitions 12", "Create a dedicated topic"},
                     {"ballast canary run --topic canary --before 30s --for 5m",
                      "Measure a baseline, then the impact of your change"}},
        .exit_codes = {
            {0, "no request failed and no record was lost"},
            {1, "a request failed, a record was lost, or there is no such topic"},
            {3, "no broker answered, or part of the result could not be verified"},
            {5, "the cluster accepted no records within a minute, or the run was interrupted"}}};
}

CommandSpec dashboard() {
    return {.path = "dashboard",
            .summary = "Print a one-time login link for the dashboard",
            .text =
                "The dashboard shows a live map of the cluster, its health and the partitions that "
                "have problems. The link logs in one browser. The coordinator of a local cluster "
                "serves the dashboard only on this host.",
            .options = {output({"text", "json", "yaml"})},
            .examples = {{"xdg-open \"$(ballast dashboard)\"", "Open the dashboard in a browser"}},
            .exit_codes = {{0, "the link was printed"}, {3, kNoCoordinator}}};
}

}  // namespace

std::vector<CommandSpec> overview_commands() {
    return {health(), top(), may_stop(), plan_roll(), canary_run(), dashboard()};
}

}  // namespace ballast::cli
