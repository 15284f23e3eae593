#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "common/base/json.hpp"
#include "common/http/target.hpp"
#include "coordinator/admin/topics/internal_topics.hpp"
#include "coordinator/admin/topics/refusals.hpp"
#include "coordinator/admin/topics/topic_json.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/cli/topics/producers_command.hpp"
#include "coordinator/cli/topics/topic_output.hpp"
#include "coordinator/cli/topics/truncate_command.hpp"

namespace ballast::cli {
namespace {

// All pages of the coordinator's answer in one.
Result<Json::Value> troubled_topics(const PartitionFilter& trouble, const ClusterChoice& choice) {
    TRY(const auto coordinator, coordinator_of(choice));
    std::map<std::string, std::string> query;
    for (const auto& [name, wanted] : {std::pair{"under_replicated", trouble.under_replicated},
                                       std::pair{"at_min_isr", trouble.at_min_isr},
                                       std::pair{"under_min_isr", trouble.at_min_isr},
                                       std::pair{"unavailable", trouble.unavailable}}) {
        if (wanted) {
            query[name] = "true";
        }
    }
    Json::Value all;
    all["topics"] = Json::arrayValue;
    while (true) {
        TRY(const Json::Value page,
            ask_coordinator(coordinator, {.target = http::make_target("/v1/topics", query)}));
        for (const auto& topic : page["topics"]) {
            all["topics"].append(topic);
        }
        if (!page["next"].isString()) {
            return all;
        }
        query["after"] = page["next"].asString();
    }
}

PartitionFilter read_trouble(const Reader& read) {
    return {.under_replicated = read.flag("under-replicated"),
            .at_min_isr = read.flag("at-min-isr"),
            .unavailable = read.flag("unavailable")};
}

Result<int> run_topic_create(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const api::TopicCreateRequest request{.name = read.argument(),
                                          .partitions = read.integer("partitions"),
                                          .replication_factor = read.integer("replication-factor"),
                                          .config = api::if_any(read.key_values("config")),
                                          .allow_internal = read.flag("allow-internal"),
                                          .if_not_exists = read.flag("if-not-exists")};
    if (read.flag("dry-run")) {
        TRY(const auto plan, post_admin<api::TopicCreated>(choice, "/v1/plan/topics", request));
        return report_dry_run(*plan.preview, terminal);
    }
    TRY(const auto answer, post_admin<api::TopicCreated>(choice, "/v1/topics", request));
    print_new_warnings(answer.warnings, {}, terminal);
    return report_change(
        api::write(answer), {"topic", "created"},
        fmt::format("topic {} {}", answer.topic, answer.created ? "created" : "already exists"),
        read, terminal);
}

Result<int> run_topic_list(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto trouble = read_trouble(read);
    if (trouble.any()) {
        TRY(const auto topics, troubled_topics(trouble, choice));
        terminal.write(render_troubled_topics(topics, read.output(), terminal));
        return 0;
    }
    TRY(const auto list, call_all_pages(choice, {.path = "/v1/topic-list"}, {"topics"}));
    print_each_warning(terminal, list["warnings"]);
    terminal.write(render_topics(list, read.output(), terminal));
    return 0;
}

// Reading all groups is too costly for one topic, so this uses the coordinator's last measurement.
Result<Json::Value> measured_groups(const ClusterChoice& choice, const std::string& topic) {
    TRY(const auto coordinator, coordinator_of(choice));
    const auto target = http::make_target(
        "/v1/usage/groups", {{"topic", topic}, {"sort", "topic_lag"}, {"limit", "200"}});
    return ask_coordinator(coordinator, {.target = target}, std::chrono::seconds{1});
}

Result<int> run_topic_describe(const Reader& read, const ClusterChoice& choice,
                               Terminal& terminal) {
    const auto trouble = read_trouble(read);
    TRY(auto topic,
        call_admin(choice,
                   {.path = "/v1/topics/" + read.argument(),
                    .query = {{"under_replicated", fmt::to_string(trouble.under_replicated)},
                              {"at_min_isr", fmt::to_string(trouble.at_min_isr)},
                              {"unavailable", fmt::to_string(trouble.unavailable)}}}));
    print_each_warning(terminal, topic["warnings"]);
    if (auto groups = measured_groups(choice, read.argument());
        groups && !(*groups)["age_seconds"].isNull()) {
        topic["groups"] = std::move((*groups)["items"]);
    }
    terminal.write(render_topic(topic, read.output(), terminal));
    if (const auto problem = topic["config_error"].asString(); !problem.empty()) {
        print_warning(terminal, problem);
        return kExitUnreachable;
    }
    return kExitDone;
}

Result<int> run_topic_alter(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& name = read.argument();
    const api::TopicAlterRequest request{.partitions = read.integer("partitions"),
                                         .config = api::if_any(read.key_values("config")),
                                         .unset = read.texts("unset"),
                                         .allow_internal = read.flag("allow-internal")};
    TRY(const auto answer, change_object<api::TopicAlteration>("topics/" + name + "/alter", request,
                                                               name, read, choice, terminal));
    return report_change(api::write(answer), {"topic", "altered", "partitions", "config"},
                         answer.summary.empty() ? ""
                                                : fmt::format("topic {} {}altered", name,
                                                              answer.altered ? "" : "would be "),
                         read, terminal);
}

Result<int> run_topic_delete(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& name = read.argument();
    AdminCall call{.method = "DELETE", .path = "/v1/topics/" + name, .query = {{"confirm", name}}};
    if (read.flag("allow-internal")) {
        call.query["allow_internal"] = "true";
    }
    const auto send = [&](const Accepted& /*accepted*/) -> Result<int> {
        TRY(const auto answer, api::read<api::TopicDeleted>(call_admin(choice, call)));
        print_new_warnings(answer.warnings, {}, terminal);
        return report_change(api::write(answer), {"topic", "deleted"}, "topic " + name + " deleted",
                             read, terminal);
    };
    // The command names its one effect, and the amounts of a preview take long to read.
    if (!read.flag("dry-run") &&
        guard::unconfirmed(effects_of(guard::TopicDeletion{name}), read_consent(read)).empty()) {
        return send({});
    }
    TRY(const auto plan, post_admin<api::TopicDeletionPlan>(
                             choice, "/v1/plan/topics/" + name + "/delete",
                             api::TopicDeletionPlanRequest{read.flag("allow-internal")}));
    call.query["id"] = plan.id;  // The answer counts only for this topic, not for its name.
    return run_change({plan.preview, name}, read, terminal, send);
}

constexpr std::int64_t kMaxReplicas = 32767;  // INT16 in CreateTopics
constexpr std::string_view kTopicTimedOut = "the request timed out; it may still complete";

OptionSpec allow_internal(std::string_view help) {
    return {.name = "allow-internal", .value = flag(), .help = help};
}

CommandSpec topic_create_spec() {
    return {
        .path = "topic create",
        .run = run_topic_create,
        .summary = "Create a topic",
        .text = "The broker defaults apply to everything that you do not specify.",
        .arguments = {{.value = value(ValueKind::topic, "NAME"), .help = "Name of the topic"}},
        .options =
            {{.name = "partitions",
              .value = integer("N", 1, kMaxTopicPartitions),
              .help = "Number of partitions (default: the broker's num.partitions)"},
             {.name = "replication-factor",
              .value = integer("R", 1, kMaxReplicas),
              .help = "Number of replicas of each partition (default: the broker's "
                      "default.replication.factor)"},
             {.name = "config",
              .value = value(ValueKind::key_value, "KEY=VALUE"),
              .help = "Topic setting, which may have a unit such as 7d or 10GiB; can be repeated",
              .repeatable = true},
             {.name = "if-not-exists",
              .value = flag(),
              .help = "Succeed if the topic already exists; its settings are neither "
                      "compared nor changed"},
             allow_internal("Create an internal topic with a retention limit, although Kafka then "
                            "loses state"),
             dry_run(),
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

CommandSpec topic_list_spec() {
    return {.path = "topic list",
            .run = run_topic_list,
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

CommandSpec topic_describe_spec() {
    return {.path = "topic describe",
            .run = run_topic_describe,
            .summary = "Show a topic's partitions, replicas and settings",
            .text =
                "Partitions that have no leader or have out-of-sync replicas are marked. Each "
                "partition has its offsets and its size on the leader. The table omits most of "
                "Kafka's default settings, and `-o wide` shows all. If the coordinator runs, up to "
                "200 groups are listed with their last measured lag in this topic.",
            .arguments = {{.value = value(ValueKind::topic, "NAME"), .help = "Name of the topic"}},
            .options = trouble_options({output({"table", "wide", "json", "yaml"})}),
            .examples = {{"ballast topic describe orders", "Show all partitions of a topic"},
                         {"ballast topic describe orders --under-replicated",
                          "Show only its under-replicated partitions"}},
            .exit_codes = {{0, "the result was printed"},
                           {1, "the topic does not exist"},
                           {3, "no broker responded, or the topic's settings could not be read"}}};
}

CommandSpec topic_delete_spec() {
    return {
        .path = "topic delete",
        .run = run_topic_delete,
        .summary = "Delete a topic and its records",
        .text =
            "The command shows the topic's size and its groups, and asks you to confirm by typing "
            "the topic's name. An internal topic, such "
            "as __consumer_offsets, also needs --allow-internal.",
        .arguments = {{.value = value(ValueKind::topic, "NAME"), .help = "Name of the topic"}},
        .options = {allow_internal(
                        "Delete an internal topic, and the state that Kafka keeps in it"),
                    dry_run(), output({"text", "json", "yaml"})},
        .confirms = kDoNotAsk,
        .risks = {Risk::loss},
        .examples = {{"ballast topic delete orders --yes", "Delete a topic without confirmation"}},
        .exit_codes = {{0, "the topic was deleted, or the dry run succeeded"},
                       {1, "the topic does not exist"},
                       {3, "no broker responded"},
                       {4, "the change was not confirmed, or Kafka rejected it"},
                       {5, kTopicTimedOut}}};
}

CommandSpec topic_alter_spec() {
    return {
        .path = "topic alter",
        .run = run_topic_alter,
        .summary = "Change a topic's settings or add partitions",
        .text =
            "The command shows the changes and applies them. If records may be lost, for example "
            "through a shorter retention or a different cleanup policy, it asks, or needs "
            "--accept-loss. If writes would fail through a higher min.insync.replicas, it needs "
            "--allow-unavailable. The number of partitions can only be increased. Adding "
            "partitions "
            "cannot be undone, and it changes which partition a key maps to. It needs a "
            "confirmation if the topic is compacted, or if a Kafka Streams application with state "
            "reads it.",
        .arguments = {{.value = value(ValueKind::topic, "NAME"), .help = "Name of the topic"}},
        .options =
            {{.name = "config",
              .value = value(ValueKind::key_value, "KEY=VALUE"),
              .help = "Topic setting, which may have a unit such as 7d or 10GiB; can be repeated",
              .repeatable = true},
             {.name = "unset",
              .value = value(ValueKind::text, "KEY"),
              .help = "Remove a topic setting so that the broker default applies; can be repeated",
              .repeatable = true},
             {.name = "partitions",
              .value = integer("N", 1, kMaxTopicPartitions),
              .help = "New total number of partitions"},
             dry_run(),
             allow_internal("Add partitions to an internal topic or limit its retention, although "
                            "Kafka then loses state"),
             output({"text", "json", "yaml"})},
        .confirms = "Confirm new partitions; it accepts no loss of records",
        .risks = {Risk::loss, Risk::unavailable, Risk::client_errors},
        .examples = {{"ballast topic alter orders --partitions 12 --dry-run",
                      "Preview an increase to 12 partitions"},
                     {"ballast topic alter orders --config retention.ms=1d",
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

std::vector<CommandSpec> topic_rows() {
    return {topic_create_spec(),    topic_list_spec(),  topic_describe_spec(),
            topic_producers_spec(), topic_alter_spec(), topic_truncate_spec(),
            topic_delete_spec()};
}

}  // namespace ballast::cli
