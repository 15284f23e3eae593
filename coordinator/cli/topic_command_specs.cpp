// The rows of the command table for topics.
#include <algorithm>
#include <iterator>

#include "coordinator/cli/frame/command_specs.hpp"

namespace ballast::cli {
namespace {

constexpr std::int64_t kMaxPartitions = 1'000'000;
constexpr std::int64_t kMaxReplicas = 32767;  // INT16 in CreateTopics
constexpr std::string_view kTopicTimedOut = "the request timed out; it may still complete";

CommandSpec topic_create() {
    return {
        .path = "topic create",
        .summary = "Create a topic",
        .text = "The broker defaults apply to everything that you do not specify.",
        .arguments = {{.value = value(ValueKind::topic, "NAME"), .help = "Name of the topic"}},
        .options = {{.name = "partitions",
                     .value = integer("N", 1, kMaxPartitions),
                     .help = "Number of partitions (default: the broker's num.partitions)"},
                    {.name = "replication-factor",
                     .value = integer("R", 1, kMaxReplicas),
                     .help = "Number of replicas of each partition (default: the broker's "
                             "default.replication.factor)"},
                    {.name = "config",
                     .value = value(ValueKind::key_value, "KEY=VALUE"),
                     .help = "Topic setting; can be repeated",
                     .repeatable = true},
                    {.name = "if-not-exists",
                     .value = flag(),
                     .help = "Succeed if the topic already exists; its settings are neither "
                             "compared nor changed"},
                    output({"text", "json", "yaml"})},
        .examples = {{"ballast topic create orders --partitions 12",
                      "Create a topic with 12 partitions"},
                     {"ballast topic create audit --config retention.ms=-1",
                      "Create a topic with unlimited retention"}},
        .exit_codes = {{0, "the topic was created, or it exists and --if-not-exists was passed"},
                       {3, "no broker responded"},
                       {4, "the topic already exists, or Kafka rejected the request"},
                       {5, kTopicTimedOut}}};
}

// What narrows a list down to what needs a look, and the options given.
std::vector<OptionSpec> trouble_options(std::vector<OptionSpec> more) {
    std::vector<OptionSpec> options{{.name = "under-replicated",
                                     .value = flag(),
                                     .help = "Filter for under-replicated partitions"},
                                    {.name = "at-min-isr",
                                     .value = flag(),
                                     .help = "Filter for partitions at or under min ISR"},
                                    {.name = "unavailable",
                                     .value = flag(),
                                     .help = "Filter for partitions that have no leader"}};
    std::ranges::move(more, std::back_inserter(options));
    return options;
}

CommandSpec topic_list() {
    return {.path = "topic list",
            .summary = "List topics",
            .text =
                "The table has one row for each topic, and internal topics are marked. With a "
                "filter, it lists only topics that have such partitions. The filters need the "
                "coordinator, which knows each topic's min.insync.replicas.",
            .options = trouble_options({output({"table", "json", "yaml"})}),
            .examples = {{"ballast topic list", "List all topics"},
                         {"ballast topic list --unavailable",
                          "List topics that have offline partitions"}},
            .exit_codes = {{0, "the result was printed"},
                           {3, "no broker responded, or the coordinator did not respond"}}};
}

CommandSpec topic_describe() {
    return {.path = "topic describe",
            .summary = "Show a topic's partitions, replicas and settings",
            .text = "Partitions that have no leader or have out-of-sync replicas are marked.",
            .arguments = {{.value = value(ValueKind::topic, "NAME"), .help = "Name of the topic"}},
            .options = trouble_options({output({"table", "json", "yaml"})}),
            .examples = {{"ballast topic describe orders", "Show all partitions of a topic"},
                         {"ballast topic describe orders --under-replicated",
                          "Show only its under-replicated partitions"}},
            .exit_codes = {{0, "the result was printed"},
                           {1, "the topic does not exist"},
                           {3, "no broker responded, or the topic's settings could not be read"}}};
}

CommandSpec topic_delete() {
    return {
        .path = "topic delete",
        .summary = "Delete a topic and its records",
        .text = "The command asks you to confirm by typing the topic's name.",
        .arguments = {{.value = value(ValueKind::topic, "NAME"), .help = "Name of the topic"}},
        .options =
            {{.letter = 'y', .name = "yes", .value = flag(), .help = "Do not ask for confirmation"},
             output({"text", "json", "yaml"})},
        .examples = {{"ballast topic delete orders --yes", "Delete a topic without confirmation"}},
        .exit_codes = {{0, "the topic was deleted"},
                       {1, "the topic does not exist"},
                       {3, "no broker responded"},
                       {4, "the change was not confirmed, or Kafka rejected it"},
                       {5, kTopicTimedOut}}};
}

CommandSpec topic_alter() {
    return {
        .path = "topic alter",
        .summary = "Change a topic's settings or add partitions",
        .text =
            "The command shows the changes and applies them. If records may be lost, for example "
            "through a shorter retention or a different cleanup policy, it warns you and asks for "
            "confirmation. The number of partitions can only be increased. Adding partitions "
            "cannot be undone, and it changes which partition a key maps to.",
        .arguments = {{.value = value(ValueKind::topic, "NAME"), .help = "Name of the topic"}},
        .options =
            {{.name = "config",
              .value = value(ValueKind::key_value, "KEY=VALUE"),
              .help = "Topic setting; can be repeated",
              .repeatable = true},
             {.name = "unset",
              .value = value(ValueKind::text, "KEY"),
              .help = "Remove a topic setting so that the broker default applies; can be repeated",
              .repeatable = true},
             {.name = "partitions",
              .value = integer("N", 1, kMaxPartitions),
              .help = "New total number of partitions"},
             dry_run(),
             {.letter = 'y',
              .name = "yes",
              .value = flag(),
              .help = "Do not ask for confirmation, even if records may be lost"},
             output({"text", "json", "yaml"})},
        .examples = {{"ballast topic alter orders --partitions 12 --dry-run",
                      "Preview an increase to 12 partitions"},
                     {"ballast topic alter orders --config retention.ms=86400000",
                      "Retain records for one day"},
                     {"ballast topic alter orders --unset retention.ms",
                      "Return to the default retention"}},
        .exit_codes = {{0, "the topic was altered or needed no change, or the dry run succeeded"},
                       {1, "the topic does not exist"},
                       {3, "no broker responded"},
                       {4, "the change was not confirmed, or Kafka rejected it"},
                       {5, kTopicTimedOut}}};
}

}  // namespace

std::vector<CommandSpec> topic_commands() {
    return {topic_create(), topic_list(), topic_describe(), topic_alter(), topic_delete()};
}

}  // namespace ballast::cli
