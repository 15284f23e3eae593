// The rows of the command table for consumer groups.
#include <limits>

#include "coordinator/cli/command_specs.hpp"

namespace ballast::cli {
namespace {

constexpr std::int64_t kMaxOffset = std::numeric_limits<std::int64_t>::max();
constexpr std::string_view kNotAllKnown =
    "a broker or its agent did not answer: something is missing";

OptionSpec lag_above(std::string_view help) {
    return {.name = "lag-above", .value = integer("N", 0, 2'000'000'000), .help = help};
}

CommandSpec group_list() {
    return {
        .path = "group list",
        .summary = "list the consumer groups with their lag",
        .text =
            "LAG is the number of records that are written and that the group has not committed "
            "as read, of all its partitions; a dash: it has committed nothing; a plus: nothing of "
            "some partition that it reads; unknown: a partition has no leader, or it did not "
            "answer. TYPE is the group's protocol: classic, consumer, share or streams.",
        .options = {{.name = "state",
                     .value = choice(
                         "STATE", {"Stable", "Empty", "PreparingRebalance", "CompletingRebalance",
                                   "Assigning", "Reconciling", "NotReady"}),
                     .help = "only groups in this state; may be given several times",
                     .repeatable = true},
                    lag_above("only groups with more lag than that, or with unknown lag"),
                    output({"table", "json", "yaml"})},
        .examples = {{"ballast group list", ""},
                     {"ballast group list --state Empty --lag-above 0",
                      "nobody reads, and there is something to read"}},
        .exit_codes = {{0, "printed"}, {3, kNotAllKnown}}};
}

CommandSpec group_describe() {
    return {.path = "group describe",
            .summary = "show a consumer group's members, offsets and lag",
            .text =
                "A row for each partition that the group reads or has committed, and for each "
                "member that has none. A dash: nothing was committed there. For a share group, "
                "CURRENT-OFFSET is the start offset, and a partition has a row for each member "
                "that reads it.",
            .arguments = {{.value = value(ValueKind::group, "GROUP"), .help = "the group's name"}},
            .options = {lag_above("only partitions with more lag than that, or with unknown lag"),
                        output({"table", "json", "yaml"})},
            .examples = {{"ballast group describe billing", ""},
                         {"ballast group describe billing -o json | jq '.lag, .lag_known'",
                          "for an alert"}},
            .exit_codes = {{0, "printed"}, {1, "there is no such group"}, {3, kNotAllKnown}}};
}

constexpr std::string_view kWhich = "what is reset";
constexpr std::string_view kWhere = "where it goes on";

CommandSpec group_reset() {
    return {
        .path = "group reset",
        .summary = "let a consumer group go on elsewhere",
        .text =
            "Shows for each partition where the group is and would be, and asks before it writes "
            "that down. Refused while the group has members: stop its consumers first. An offset "
            "that is not there any more, or not yet, becomes the nearest one.",
        .arguments = {{.value = value(ValueKind::group, "GROUP"), .help = "the group's name"}},
        .options =
            {{.name = "topic",
              .value = value(ValueKind::text, "TOPIC[:N,N]"),
              .help = "this topic, or these partitions of it; may be given several times",
              .repeatable = true,
              .one_of = kWhich},
             {.name = "all-topics",
              .value = flag(),
              .help = "every partition in which the group has committed something",
              .one_of = kWhich},
             {.name = "to-earliest", .value = flag(), .help = "read all again", .one_of = kWhere},
             {.name = "to-latest",
              .value = flag(),
              .help = "skip all that is there",
              .one_of = kWhere},
             {.name = "to-offset",
              .value = integer("N", 0, kMaxOffset),
              .help = "the record with this offset",
              .one_of = kWhere},
             {.name = "to-datetime",
              .value = value(ValueKind::moment, "TIME"),
              .help = "the first record from then on: 2026-01-31T09:00:00Z, or 2h (ago)",
              .one_of = kWhere},
             {.name = "shift-by",
              .value = integer("N", -kMaxOffset, kMaxOffset),
              .help = "so many records on, or back with a minus",
              .one_of = kWhere},
             dry_run(),
             {.letter = 'y', .name = "yes", .value = flag(), .help = "do not ask"},
             output({"table", "json", "yaml"})},
        .examples = {{"ballast group reset billing --all-topics --to-datetime 2h --dry-run", ""},
                     {"ballast group reset billing --topic orders:0 --shift-by 1",
                      "past a record that it cannot read"}},
        .exit_codes = {{0, "written down, or only shown"},
                       {1, "there is no such group, topic or partition"},
                       {3, "a broker or its agent did not answer; nothing was changed"},
                       {4, "refused: it has members, or not confirmed"}}};
}

CommandSpec group_delete() {
    return {.path = "group delete",
            .summary = "forget a consumer group and all that it committed",
            .text =
                "Refused while the group has members. Consumers that come back begin where their "
                "auto.offset.reset says.",
            .arguments = {{.value = value(ValueKind::group, "GROUP"), .help = "the group's name"}},
            .options = {dry_run(),
                        {.letter = 'y', .name = "yes", .value = flag(), .help = "do not ask"},
                        output({"text", "json", "yaml"})},
            .examples = {{"ballast group delete billing", ""}},
            .exit_codes = {{0, "deleted, or only shown"},
                           {1, "there is no such group"},
                           {3, "a broker or its agent did not answer"},
                           {4, "refused: it has members, or not confirmed"}}};
}

CommandSpec quota_list() {
    return {.path = "quota list",
            .summary = "show how much clients may write, read and ask",
            .text = "<default> means all that have no quota of their own.",
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast quota list", ""}},
            .exit_codes = {{0, "printed"}, {3, "no broker answered"}}};
}

OptionSpec whose(std::string_view name, std::string_view placeholder, std::string_view help) {
    return {.name = name, .value = value(ValueKind::text, placeholder), .help = help};
}

CommandSpec quota_set() {
    return {.path = "quota set",
            .summary = "set or take away quotas of clients",
            .text =
                "Brokers apply them at once, each by itself: a client that goes above is made to "
                "wait, and loses nothing. QUOTA is one of Kafka's: producer_byte_rate and "
                "consumer_byte_rate (bytes a second), request_percentage (of a thread), "
                "controller_mutation_rate; of an --ip connection_creation_rate.",
            .arguments = {{.value = value(ValueKind::text, "QUOTA=VALUE"),
                           .help = "an empty VALUE takes it away",
                           .many = true}},
            .options = {whose("user", "USER", "who logged in; '<default>' means every other one"),
                        whose("client", "ID", "the client.id; likewise"),
                        whose("ip", "ADDRESS", "where clients come from; likewise"), dry_run()},
            .examples = {{"ballast quota set --client report producer_byte_rate=10M", ""},
                         {"ballast quota set --user '<default>' request_percentage=50", ""},
                         {"ballast quota set --client report producer_byte_rate=", ""}},
            .exit_codes = {{0, "done"},
                           {1, "something in it is wrong"},
                           {3, "no broker answered"},
                           {4, "Kafka refuses it"}}};
}

}  // namespace

std::vector<CommandSpec> group_commands() {
    return {group_list(),   group_describe(), group_reset(),
            group_delete(), quota_list(),     quota_set()};
}

}  // namespace ballast::cli
