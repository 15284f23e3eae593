// The rows of the command table for consumer groups.
#include <limits>

#include "coordinator/cli/frame/command_specs.hpp"

namespace ballast::cli {
namespace {

constexpr std::int64_t kMaxOffset = std::numeric_limits<std::int64_t>::max();
constexpr std::string_view kNotAllKnown =
    "a broker or its agent did not respond, so the output is incomplete";

OptionSpec lag_above(std::string_view help) {
    return {.name = "lag-above", .value = integer("N", 0, 2'000'000'000), .help = help};
}

CommandSpec group_list() {
    return {
        .path = "group list",
        .summary = "List consumer groups and their lag",
        .text =
            "LAG is the consumer lag: the number of records past the group's committed offsets, "
            "summed over all its partitions. A dash means that the group has no committed offsets. "
            "A plus sign means that it reads a partition for which it has no committed offset. "
            "'unknown' means that a partition has no leader or that its leader did not respond. "
            "TYPE is the group protocol: classic, consumer, share or streams.",
        .options = {{.name = "state",
                     .value = choice(
                         "STATE", {"Stable", "Empty", "PreparingRebalance", "CompletingRebalance",
                                   "Assigning", "Reconciling", "NotReady"}),
                     .help = "Show only groups in this state; can be repeated",
                     .repeatable = true},
                    lag_above("Show only groups whose lag is above N or unknown"),
                    output({"table", "json", "yaml"})},
        .examples = {{"ballast group list", "List all groups"},
                     {"ballast group list --state Empty --lag-above 0",
                      "Find groups that have lag but no consumers"}},
        .exit_codes = {{0, "the result was printed"}, {3, kNotAllKnown}}};
}

CommandSpec group_describe() {
    return {.path = "group describe",
            .summary = "Show a consumer group's members, offsets and lag",
            .text =
                "The table has a row for each partition that the group reads or has a committed "
                "offset for, and a row for each member that has no partitions. A dash means that "
                "no offset was committed. For a share group, CURRENT-OFFSET is the start offset, "
                "and a partition has a row for each member that reads it.",
            .arguments = {{.value = value(ValueKind::group, "GROUP"),
                           .help = "Name of the consumer group"}},
            .options = {lag_above("Show only partitions whose lag is above N or unknown"),
                        output({"table", "json", "yaml"})},
            .examples = {{"ballast group describe billing", "Show the lag of each partition"},
                         {"ballast group describe billing -o json | jq '.lag, .lag_known'",
                          "Get the total lag for an alert"}},
            .exit_codes = {
                {0, "the result was printed"}, {1, "the group does not exist"}, {3, kNotAllKnown}}};
}

constexpr std::string_view kWhich = "the topic selection";
constexpr std::string_view kWhere = "the target offset";

CommandSpec group_reset() {
    return {.path = "group reset",
            .summary = "Reset the offsets of a consumer group",
            .text =
                "The command shows the current and the new offset of each partition and asks for "
                "confirmation before it commits them. It is refused while the group has active "
                "members, so stop the consumers first. An offset outside the range of the log is "
                "replaced by the nearest valid offset.",
            .arguments = {{.value = value(ValueKind::group, "GROUP"),
                           .help = "Name of the consumer group"}},
            .options = {{.name = "topic",
                         .value = value(ValueKind::text, "TOPIC[:N,N]"),
                         .help = "Reset this topic, or only the listed partitions; can be repeated",
                         .repeatable = true,
                         .one_of = kWhich},
                        {.name = "all-topics",
                         .value = flag(),
                         .help = "Reset every partition for which the group has a committed offset",
                         .one_of = kWhich},
                        {.name = "to-earliest",
                         .value = flag(),
                         .help = "Reset to the earliest offset, to read all records again",
                         .one_of = kWhere},
                        {.name = "to-latest",
                         .value = flag(),
                         .help = "Reset to the latest offset, to skip all existing records",
                         .one_of = kWhere},
                        {.name = "to-offset",
                         .value = integer("N", 0, kMaxOffset),
                         .help = "Reset to this offset",
                         .one_of = kWhere},
                        {.name = "to-datetime",
                         .value = value(ValueKind::moment, "TIME"),
                         .help = "Reset to the first record at or after this time: "
                                 "2026-01-31T09:00:00Z, or 2h for two hours ago",
                         .one_of = kWhere},
                        {.name = "shift-by",
                         .value = integer("N", -kMaxOffset, kMaxOffset),
                         .help = "Move the offsets forward by N, or back if N is negative",
                         .one_of = kWhere},
                        dry_run(),
                        {.letter = 'y',
                         .name = "yes",
                         .value = flag(),
                         .help = "Do not ask for confirmation"},
                        output({"table", "json", "yaml"})},
            .examples = {{"ballast group reset billing --all-topics --to-datetime 2h --dry-run",
                          "Preview a replay of the last two hours"},
                         {"ballast group reset billing --topic orders:0 --shift-by 1",
                          "Skip a record that the consumer cannot process"}},
            .exit_codes = {{0, "the offsets were reset, or the dry run succeeded"},
                           {1, "the group, topic or partition does not exist"},
                           {3, "a broker or its agent did not respond"},
                           {4, "the group has active members, or the change was not confirmed"}}};
}

CommandSpec group_delete() {
    return {.path = "group delete",
            .summary = "Delete a consumer group and its offsets",
            .text =
                "The command is refused while the group has active members. Consumers that join "
                "the group later start at the position that their auto.offset.reset selects.",
            .arguments = {{.value = value(ValueKind::group, "GROUP"),
                           .help = "Name of the consumer group"}},
            .options = {dry_run(),
                        {.letter = 'y',
                         .name = "yes",
                         .value = flag(),
                         .help = "Do not ask for confirmation"},
                        output({"text", "json", "yaml"})},
            .examples = {{"ballast group delete billing", "Delete the group after confirmation"}},
            .exit_codes = {{0, "the group was deleted, or the dry run succeeded"},
                           {1, "the group does not exist"},
                           {3, "a broker or its agent did not respond"},
                           {4, "the group has active members, or the change was not confirmed"}}};
}

CommandSpec quota_list() {
    return {.path = "quota list",
            .summary = "List client quotas",
            .text =
                "A <default> quota applies to every user, client ID or IP address that has no "
                "quota of its own.",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast quota list", "List all quotas"}},
            .exit_codes = {{0, "the result was printed"}, {3, "no broker responded"}}};
}

OptionSpec whose(std::string_view name, std::string_view placeholder, std::string_view help) {
    return {.name = name, .value = value(ValueKind::text, placeholder), .help = help};
}

CommandSpec quota_set() {
    return {
        .path = "quota set",
        .summary = "Set or remove client quotas",
        .text =
            "Quotas take effect immediately, and each broker enforces them separately. A client "
            "that exceeds a quota is throttled and loses no records. QUOTA is producer_byte_rate "
            "or consumer_byte_rate (bytes per second), request_percentage (percent of one thread) "
            "or controller_mutation_rate. With --ip, it is connection_creation_rate.",
        .arguments = {{.value = value(ValueKind::text, "QUOTA=VALUE"),
                       .help = "Quota to set; an empty VALUE removes it",
                       .many = true}},
        .options = {whose("user", "USER",
                          "Authenticated user; '<default>' means every user without its own quota"),
                    whose("client", "ID", "Value of client.id, or '<default>'"),
                    whose("ip", "ADDRESS", "IP address of the clients, or '<default>'"), dry_run(),
                    result_output()},
        .examples = {{"ballast quota set --client report producer_byte_rate=10M",
                      "Limit the produce rate of one client ID"},
                     {"ballast quota set --user '<default>' request_percentage=50",
                      "Set a default quota for all users"},
                     {"ballast quota set --client report producer_byte_rate=", "Remove a quota"}},
        .exit_codes = {{0, "the quotas were changed, or the dry run succeeded"},

                       {3, "no broker responded"},
                       {4, "Kafka rejected the change"}}};
}

}  // namespace

std::vector<CommandSpec> group_commands() {
    return {group_list(),   group_describe(), group_reset(),
            group_delete(), quota_list(),     quota_set()};
}

}  // namespace ballast::cli
