// The rows of the command table for replicas that go from broker to broker.
#include <algorithm>
#include <iterator>

#include "coordinator/cli/command_specs.hpp"

namespace ballast::cli {
namespace {

constexpr std::int64_t kMostReplicas = 32;

std::vector<OptionSpec> with_choice(std::vector<OptionSpec> more) {
    std::vector<OptionSpec> options{
        {.name = "exclude",
         .value = value(ValueKind::topic, "TOPIC"),
         .help = "its replicas stay where they are",
         .repeatable = true},
        {.name = "leave",
         .value = value(ValueKind::node, "NODE"),
         .help = "move all replicas off this broker, even if it is no longer a node",
         .repeatable = true},
        {.name = "topic",
         .value = value(ValueKind::topic, "TOPIC"),
         .help = "only give this topic another --replication-factor"},
        {.name = "replication-factor",
         .value = integer("N", 1, kMostReplicas),
         .help = "replicas of each of its partitions"},
        {.name = "leaders", .value = flag(), .help = "move no byte: only share out who leads"},
        {.name = "plan",
         .value = value(ValueKind::file, "FILE"),
         .help = "do what this file of kafka-reassign-partitions says"}};
    std::ranges::move(more, std::back_inserter(options));
    return options;
}

OptionSpec throttle() {
    return {.name = "throttle",
            .value = value(ValueKind::text, "auto|RATE"),
            .fallback = "auto",
            .help =
                "what each broker sends and takes at most, like 50MB/s; auto: as much as "
                "clients do not feel"};
}

CommandSpec scale() {
    return {
        .path = "scale",
        .summary = "more nodes of a role, or fewer, while clients work",
        .text =
            "New brokers start, join, and take their part of all replicas. Of fewer the last ones "
            "go: first their replicas, to the others, then they end. ZooKeeper servers and "
            "controllers become "
            "members one by one, each once it has all data, and leave in the same way. What a "
            "node had on its disks stays in the cluster's folder; --purge deletes it. On several "
            "machines this makes the archives that they need, and waits until they are installed. "
            "Broken off, the same command goes on.",
        .arguments = {{.value = choice("ROLE", {"kafka", "zookeeper", "controllers"}),
                       .help = "whose nodes"},
                      {.value = integer("N", 1, kMaxBrokers), .help = "how many there shall be"}},
        .options = {throttle(),
                    {.name = "no-rebalance",
                     .value = flag(),
                     .help = "new brokers get only what is made from now on"},
                    {.name = "remove",
                     .value = value(ValueKind::node, "NODE"),
                     .help = "the broker that goes, in place of the last one",
                     .repeatable = true},
                    {.name = "purge",
                     .value = flag(),
                     .help = "also delete what those that go have on their disks"},
                    {.name = "hosts",
                     .value = value(ValueKind::file, "FILE"),
                     .help = "on several machines: hosts.yaml with the new ones"},
                    {.name = "archives",
                     .value = value(ValueKind::folder, "DIR"),
                     .help = "likewise, where their archives go"},
                    {.name = "dry-run", .value = flag(), .help = "only say what would move"},
                    wait_for_end(),
                    output({"text", "json", "yaml"})},
        .examples = {{"ballast scale kafka 5 --wait", ""},
                     {"ballast scale kafka 3", ""},
                     {"ballast scale zookeeper 5", "an odd number: each majority counts"},
                     {"ballast scale kafka 4 --hosts hosts.yaml", "on several machines"}},
        .exit_codes = {{0, "done; without --wait new brokers are there, and replicas on their way"},
                       {1, "paused, cancelled or broken off"},
                       {3, kNoCoordinator},
                       {4, "refused: what stands in the way is printed"}}};
}

CommandSpec rebalance() {
    return {
        .path = "rebalance",
        .summary = "move replicas until brokers carry equal parts",
        .text =
            "By bytes, replicas and leaders, within 5 %, each partition's replicas in as many "
            "racks as there are; and with hardly a byte more than that takes. A few partitions "
            "move at a time, no faster than clients can bear. `ballast operations pause` and "
            "`resume` work, and `cancel` moves partitions back, as far as their brokers "
            "serve. Lowering a replication factor needs a confirmation.",
        .options = with_choice(
            {{.name = "disks",
              .value = flag(),
              .help = "only make the directories of each broker equally full; waits for the end"},
             {.name = "empty",
              .value = value(ValueKind::text, "DIR"),
              .help = "likewise, and this directory of brokers gives all it has to the others, "
                      "before its disk goes; exits with 4 if the KRaft metadata log stays there"},
             throttle(),
             operation_reason(),
             {.letter = 'y',
              .name = "yes",
              .value = flag(),
              .help = "do not ask before lowering a replication factor"},
             {.name = "dry-run", .value = flag(), .help = "only plan, as `ballast plan rebalance`"},
             wait_for_end(),
             output({"text", "json", "yaml"})}),
        .examples = {{"ballast rebalance --dry-run", ""},
                     {"ballast rebalance --throttle 50MB/s --wait", ""},
                     {"ballast rebalance --leave kafka-2", "before its machine goes"},
                     {"ballast rebalance --empty /mnt/disk2 --throttle 100MB/s",
                      "before that disk is replaced"},
                     {"ballast rebalance --topic orders --replication-factor 3", ""}},
        .exit_codes = {{0, "begun, or nothing has to move; with --wait: done"},
                       {1, "no such broker or topic; with --wait: it was paused or cancelled"},
                       {3, kNoCoordinator},
                       {4, "refused or not confirmed: the reason is printed"}}};
}

CommandSpec plan_rebalance() {
    return {.path = "plan rebalance",
            .summary = "which replicas a rebalance would move, with their bytes",
            .text =
                "Nothing is done. With -o json it is a file that kafka-reassign-partitions "
                "reads, too.",
            .options = with_choice({output({"text", "json", "yaml"})}),
            .examples = {{"ballast plan rebalance", ""},
                         {"ballast plan rebalance --leave kafka-2 -o json", ""}},
            .exit_codes = {{0, "printed"},
                           {3, kNoCoordinator},
                           {4, "refused: what stands in the way is printed"}}};
}

}  // namespace

std::vector<CommandSpec> balance_commands() {
    return {scale(), rebalance(), plan_rebalance()};
}

}  // namespace ballast::cli
