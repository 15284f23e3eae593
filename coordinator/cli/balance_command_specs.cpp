// The rows of the command table for replicas that go from broker to broker.
#include <algorithm>
#include <iterator>

#include "coordinator/cli/frame/command_specs.hpp"
#include "coordinator/cli/operations/operation_exit_codes.hpp"

namespace ballast::cli {
namespace {

constexpr std::int64_t kMostReplicas = 32;

std::vector<OptionSpec> with_choice(std::vector<OptionSpec> more) {
    std::vector<OptionSpec> options{
        {.name = "exclude",
         .value = value(ValueKind::topic, "TOPIC"),
         .help = "Do not move the replicas of this topic",
         .repeatable = true},
        {.name = "leave",
         .value = value(ValueKind::node, "NODE"),
         .help = "Move all replicas off this broker, even if it is no longer a node of the cluster",
         .repeatable = true},
        {.name = "topic",
         .value = value(ValueKind::topic, "TOPIC"),
         .help = "Only change the replication factor of this topic; requires --replication-factor"},
        {.name = "replication-factor",
         .value = integer("N", 1, kMostReplicas),
         .help = "New replication factor for --topic"},
        {.name = "leaders",
         .value = flag(),
         .help = "Only balance the partition leaders; copy no data"},
        {.name = "plan",
         .value = value(ValueKind::file, "FILE"),
         .help = "Use this reassignment JSON file, or the proposed assignment in the output of "
                 "kafka-reassign-partitions --generate"}};
    std::ranges::move(more, std::back_inserter(options));
    return options;
}

OptionSpec throttle() {
    return {.name = "throttle",
            .value = value(ValueKind::text, "auto|RATE"),
            .fallback = "auto",
            .help =
                "Replication throttle for each broker, such as 50MB/s; auto uses the highest rate "
                "that does not raise canary latency"};
}

CommandSpec scale() {
    return {
        .path = "scale",
        .summary = "Add or remove brokers and other nodes",
        .text =
            "Changes the number of nodes while the cluster keeps serving clients. Scaling out "
            "starts the new brokers and then rebalances the replicas. Scaling in decommissions the "
            "brokers with the highest IDs: their replicas are reassigned, then they are stopped. "
            "ZooKeeper servers and dedicated controllers join the quorum one at a time, each when "
            "it has caught up, and leave it one at a time.\nThe data of a removed node stays in "
            "the cluster directory unless you add --purge. For a cluster on several hosts, the "
            "command writes the host bundles and waits until the new nodes are installed.\nThe "
            "command waits for every step except the rebalance after a scale-out; --wait waits for "
            "that too. If it is interrupted, run it again to resume.",
        .arguments = {{.value = choice("ROLE", {"kafka", "zookeeper", "controllers"}),
                       .help = "The kind of node to scale"},
                      {.value = integer("N", 1, kMaxBrokers),
                       .help = "The desired number of nodes"}},
        .options =
            {throttle(),
             {.name = "no-rebalance",
              .value = flag(),
              .help = "Do not move existing replicas to the new brokers"},
             {.name = "remove",
              .value = value(ValueKind::node, "NODE"),
              .help = "Decommission this broker instead of the one with the highest ID",
              .repeatable = true},
             {.name = "purge",
              .value = flag(),
              .help = "Also delete the data of the removed nodes"},
             {.name = "hosts",
              .value = value(ValueKind::file, "FILE"),
              .help = "For a cluster on several hosts: a hosts.yaml that includes the new nodes"},
             {.name = "archives",
              .value = value(ValueKind::folder, "DIR"),
              .help = "For a cluster on several hosts: the directory for the host bundles"},
             {.name = "dry-run",
              .value = flag(),
              .help = "Show what would change, and change nothing"},
             wait_for_end(),
             wait_timeout(),
             output({"text", "json", "yaml"})},
        .examples = {{"ballast scale kafka 5 --wait",
                      "Scale out to 5 brokers and wait for the rebalance"},
                     {"ballast scale kafka 3", "Scale down to 3 brokers"},
                     {"ballast scale zookeeper 5", "Grow the ensemble; its size must be odd"},
                     {"ballast scale kafka 4 --hosts hosts.yaml",
                      "Add a broker to a cluster on several hosts"}},
        .exit_codes = {
            {0, "scaling is done; without --wait, replicas may still be moving to the new brokers"},
            {1, "a step failed, or was paused, cancelled or interrupted"},
            {3, kNoCoordinator},
            {4, kOperationRefused},
            {5,
             "--timeout expired or a new node did not start in time; the message says how to "
             "continue"}}};
}

CommandSpec rebalance() {
    return {
        .path = "rebalance",
        .summary = "Reassign partitions to balance the brokers",
        .text =
            "Balances bytes, replicas and leaders across the brokers, aiming for a difference of "
            "at most 5% from the target, and spreads the replicas of each partition over as many "
            "racks as possible. The plan copies close to the minimum amount of data. A few "
            "partitions are reassigned at a time, under a replication throttle.\nYou can pause and "
            "resume the rebalance with `ballast operations pause` and `ballast operations resume`. "
            "`ballast operations cancel` moves the partitions back if their brokers are serving. "
            "Lowering a replication factor requires confirmation.",
        .options = with_choice(
            {{.name = "disks",
              .value = flag(),
              .help = "Only balance the log directories (JBOD) within each broker; implies --wait"},
             {.name = "empty",
              .value = value(ValueKind::text, "DIR"),
              .help =
                  "Like --disks, but also move all replicas out of this log directory so that its "
                  "disk can be removed; exits with 4 if the KRaft metadata log stays there"},
             throttle(),
             operation_reason(),
             {.letter = 'y',
              .name = "yes",
              .value = flag(),
              .help = "Do not ask before lowering a replication factor"},
             {.name = "dry-run",
              .value = flag(),
              .help = "Only show the plan, like `ballast plan rebalance`"},
             wait_for_end(),
             wait_timeout(),
             output({"text", "json", "yaml"})}),
        .examples = {{"ballast rebalance --dry-run", "Show what would move"},
                     {"ballast rebalance --throttle 50MB/s --wait",
                      "Rebalance at a fixed rate and follow the progress"},
                     {"ballast rebalance --leave kafka-2",
                      "Drain a broker before its host is retired"},
                     {"ballast rebalance --empty /mnt/disk2 --throttle 100MB/s",
                      "Drain a log directory before its disk is replaced"},
                     {"ballast rebalance --topic orders --replication-factor 3",
                      "Change the replication factor of a topic"}},
        .exit_codes = {
            {0, "the rebalance has started, or nothing has to move; with --wait, it is done"},
            {1,
             "there is no such broker, topic or file; with --wait, the operation was paused or "
             "cancelled"},
            {3, kNoCoordinator},
            {4, "the request was refused or not confirmed; the reason is printed"},
            {5, kOperationTimedOut}}};
}

CommandSpec plan_rebalance() {
    return {.path = "plan rebalance",
            .summary = "Show what a rebalance would move",
            .text =
                "Shows how many partitions would be reassigned and how much data would be copied, "
                "and changes nothing. The output of -o json lists each partition, and is also a "
                "valid input file for kafka-reassign-partitions.",
            .options = with_choice({output({"text", "json", "yaml"})}),
            .examples = {{"ballast plan rebalance", "Show what a rebalance would move"},
                         {"ballast plan rebalance --leave kafka-2 -o json",
                          "Print a reassignment file that drains kafka-2"}},
            .exit_codes = {{0, "the plan was printed"},
                           {1, "there is no such broker, topic or file"},
                           {3, kNoCoordinator},
                           {4, kOperationRefused}}};
}

}  // namespace

std::vector<CommandSpec> balance_commands() {
    return {scale(), rebalance(), plan_rebalance()};
}

}  // namespace ballast::cli
