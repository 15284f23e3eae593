#include "coordinator/cli/frame/args.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/command_makers.hpp"
#include "coordinator/cli/frame/argument_reader.hpp"
#include "coordinator/cli/frame/settled_arguments.hpp"

namespace ballast::cli {
namespace {

Command up(const Reader& read) {
    return UpOptions{.file = read.text("file").value_or(""),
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
                     .allow_unavailable = read.flag("allow-unavailable"),
                     .timeout = read.duration("timeout")};
}

Command down(const Reader& read) {
    return DownOptions{.name = read.text("name").value_or(""),
                       .dir = read.text("dir").value_or(""),
                       .purge = read.flag("purge"),
                       .yes = read.flag("yes"),
                       .timeout = read.duration("timeout")};
}

Command status(const Reader& read) {
    return StatusOptions{.output = read.output(), .watch = read.flag("watch")};
}

Command logs(const Reader& read) {
    return LogsOptions{.nodes = read.all_arguments(),
                       .follow = read.flag("follow"),
                       .since = read.text("since").value_or(""),
                       .grep = read.text("grep").value_or(""),
                       .level = read.text("level").value_or(""),
                       .tail = read.integer("tail"),
                       .output = read.output()};
}

Command config_validate(const Reader& read) {
    return ConfigValidateOptions{.file = read.argument(), .output = read.output()};
}

Command config_render(const Reader& read) {
    return ConfigRenderOptions{
        .file = read.argument(), .node = read.text("node").value_or(""), .output = read.output()};
}

Command config_import(const Reader& read) {
    const auto& files = read.all_arguments();
    return ConfigImportOptions{.files = {files.begin(), files.end()}};
}

Command topic_create(const Reader& read) {
    return TopicCreateOptions{.topic = read.argument(),
                              .partitions = read.integer("partitions"),
                              .replication_factor = read.integer("replication-factor"),
                              .config = read.key_values("config"),
                              .if_not_exists = read.flag("if-not-exists"),
                              .output = read.output()};
}

Trouble trouble(const Reader& read) {
    return {.under_replicated = read.flag("under-replicated"),
            .at_min_isr = read.flag("at-min-isr"),
            .unavailable = read.flag("unavailable")};
}

Command topic_list(const Reader& read) {
    return TopicListOptions{.trouble = trouble(read), .output = read.output()};
}

Command topic_describe(const Reader& read) {
    return TopicDescribeOptions{
        .topic = read.argument(), .trouble = trouble(read), .output = read.output()};
}

Command topic_alter(const Reader& read) {
    return TopicAlterOptions{.topic = read.argument(),
                             .partitions = read.integer("partitions"),
                             .config = read.key_values("config"),
                             .unset = read.texts("unset"),
                             .dry_run = read.flag("dry-run"),
                             .yes = read.flag("yes"),
                             .output = read.output()};
}

Command topic_delete(const Reader& read) {
    return TopicDeleteOptions{
        .topic = read.argument(), .yes = read.flag("yes"), .output = read.output()};
}

Command group_list(const Reader& read) {
    return GroupListOptions{.states = read.texts("state"),
                            .lag_above = read.integer("lag-above"),
                            .output = read.output()};
}

Command group_describe(const Reader& read) {
    return GroupDescribeOptions{
        .group = read.argument(), .lag_above = read.integer("lag-above"), .output = read.output()};
}

ResetTarget reset_target(const Reader& read) {
    using enum ResetTarget::To;
    const auto number = [&](const char* name) {
        return parse_integer(read.text(name).value_or("")).value_or(0);
    };
    if (const auto moment = read.text("to-datetime")) {
        const auto ago = parse_duration(*moment);
        const auto then = ago ? SystemClock().wall() - *ago : *parse_rfc3339(*moment);
        return {
            .to = time,
            .number = std::chrono::duration_cast<std::chrono::milliseconds>(then.time_since_epoch())
                          .count()};
    }
    return read.flag("to-offset")   ? ResetTarget{.to = offset, .number = number("to-offset")}
           : read.flag("shift-by")  ? ResetTarget{.to = shift, .number = number("shift-by")}
           : read.flag("to-latest") ? ResetTarget{.to = latest}
                                    : ResetTarget{.to = earliest};
}

Command group_reset(const Reader& read) {
    return GroupResetOptions{.group = read.argument(),
                             .topics = read.texts("topic"),
                             .target = reset_target(read),
                             .dry_run = read.flag("dry-run"),
                             .yes = read.flag("yes"),
                             .output = read.output()};
}

Command group_delete(const Reader& read) {
    return GroupDeleteOptions{.group = read.argument(),
                              .dry_run = read.flag("dry-run"),
                              .yes = read.flag("yes"),
                              .output = read.output()};
}

Command quota_list(const Reader& read) {
    return QuotaListOptions{.output = read.output()};
}

Command quota_set(const Reader& read) {
    QuotaSetOptions options{
        .whose = {}, .quotas = read.all_arguments(), .dry_run = read.flag("dry-run")};
    for (const auto* whose : {"user", "client", "ip"}) {
        if (const auto name = read.text(whose)) {
            options.whose[whose] = *name;
        }
    }
    return options;
}

Command acl(const Reader& read) {
    using enum AclOptions::Verb;
    const auto path = read.path();
    if (path == "acl list") {
        return AclOptions{.verb = list,
                          .user = read.text("user").value_or(""),
                          .topics = read.texts("topic"),
                          .groups = read.texts("group"),
                          .transactional_ids = read.texts("transactional-id"),
                          .cluster = read.flag("cluster"),
                          .output = read.output()};
    }
    if (path == "acl missing") {
        return AclOptions{.verb = missing,
                          .time = read.duration("for"),
                          .allows = read.flag("allow"),
                          .output = read.output()};
    }
    const auto& words = read.all_arguments();
    return AclOptions{.verb = path == "acl remove" ? remove : create,
                      .denies = path == "acl deny" || read.flag("deny"),
                      .user = words.front(),
                      .operations = {words.begin() + 1, words.end()},
                      .topics = read.texts("topic"),
                      .groups = read.texts("group"),
                      .transactional_ids = read.texts("transactional-id"),
                      .cluster = read.flag("cluster"),
                      .prefix = read.flag("prefix"),
                      .host = read.text("host").value_or(""),
                      .output = OutputFormat::text};
}

Command user(const Reader& read) {
    using enum UserOptions::Verb;
    const auto path = read.path();
    return UserOptions{.verb = path.ends_with("create")   ? create
                               : path.ends_with("rotate") ? rotate
                               : path.ends_with("delete") ? remove
                                                          : list,
                       .name = path.ends_with("list") ? "" : read.argument(),
                       .output = path.ends_with("list") ? read.output() : OutputFormat::text};
}

Command client_config(const Reader& read) {
    const auto& words = read.all_arguments();
    return ClientConfigOptions{.user = words.empty() ? "" : words.front(),
                               .listener = read.text("listener").value_or(""),
                               .format = read.text("format").value_or("java"),
                               .with_password = read.flag("with-password")};
}

Command certificates(const Reader& read) {
    const bool rotate = read.path() == "certificates rotate";
    return CertificatesOptions{.rotate = rotate,
                               .authority = rotate && read.flag("ca"),
                               .nodes = rotate ? read.texts("node") : std::vector<std::string>(),
                               .wait = rotate && read_wait(read),
                               .timeout = read_deadline(read).timeout,
                               .output = rotate ? OutputFormat::text : read.output()};
}

Command kafka_tool(const Reader& read) {
    const auto& words = read.all_arguments();
    return KafkaToolOptions{.tool = words.front(), .arguments = {words.begin() + 1, words.end()}};
}

Command events(const Reader& read) {
    return EventsOptions{.nodes = read.all_arguments(),
                         .follow = read.flag("follow"),
                         .since = read.text("since").value_or(""),
                         .grep = read.text("grep").value_or(""),
                         .level = read.text("level").value_or(""),
                         .output = read.output()};
}

Command support(const Reader& read) {
    const auto& nodes = read.all_arguments();
    return SupportOptions{.node = nodes.empty() ? "" : nodes.front(),
                          .output = read.text("output").value_or("")};
}

Command health(const Reader& read) {
    return HealthOptions{.output = read.output()};
}

Command top(const Reader& read) {
    return TopOptions{.watch = read.flag("watch"), .output = read.output()};
}

Command may_stop(const Reader& read) {
    return MayStopOptions{.nodes = read.all_arguments(), .output = read.output()};
}

PlanRollOptions read_plan(const Reader& read) {
    return PlanRollOptions{.role = read.text("role").value_or("all"),
                           .nodes = read.texts("node"),
                           .max_parallel = read.integer("max-parallel"),  // not a number: auto
                           .spare = read.integer("spare").value_or(0),
                           .allow_unavailable = read.flag("allow-unavailable"),
                           .output = read.output()};
}

Command plan_roll(const Reader& read) {
    return read_plan(read);
}

Command roll(const Reader& read) {
    return RollOptions{.plan = read_plan(read),
                       .reason = read.text("reason").value_or(""),
                       .progress_deadline = read.duration("progress-deadline"),
                       .supersede = read.flag("supersede"),
                       .dry_run = read.flag("dry-run"),
                       .wait = read_wait(read),
                       .deadline = read_deadline(read)};
}

Command operation(const Reader& read) {
    const auto& ids = read.all_arguments();
    return OperationOptions{.verb = std::string(split(read.path(), ' ').back()),
                            .id = ids.empty() ? std::string() : ids.front(),
                            .output = read.output(),
                            .wait = read_wait(read),
                            .deadline = read_deadline(read)};
}

Command dashboard(const Reader& read) {
    return DashboardOptions{.output = read.output()};
}

Command log_level(const Reader& read) {
    return LogLevelOptions{.words = read.all_arguments(), .output = read.output()};
}

Command canary_run(const Reader& read) {
    return CanaryRunOptions{
        .topic = read.text("topic").value_or(""),
        .rate = read.integer("rate").value_or(0),
        .time = read.text("for") ? std::optional(read.duration("for")) : std::nullopt,
        .before = read.duration("before"),
        .output = read.output()};
}

Command jmx(const Reader& read) {
    return JmxOptions{.words = read.all_arguments(), .output = read.output()};
}

Command metrics(const Reader& read) {
    return MetricsOptions{.nodes = read.all_arguments(),
                          .grep = read.text("grep").value_or(""),
                          .output = read.output()};
}

Command metrics_check(const Reader& read) {
    return MetricsCheckOptions{
        .file = read.argument(), .node = read.text("node").value_or(""), .output = read.output()};
}

Command completion(const Reader& read) {
    return CompletionOptions{.shell = read.argument()};
}

Command context_add(const Reader& read) {
    return ContextAddOptions{.name = read.argument(),
                             .kubernetes = read.flag("kubernetes"),
                             .archive = read.text("archive").value_or(""),
                             .release = read.text("release").value_or(""),
                             .name_space = read.text("namespace").value_or(""),
                             .kubectl = read.text("kubectl-context").value_or("")};
}

Command context_list(const Reader& read) {
    return ContextListOptions{.output = read.output()};
}

Command context_remove(const Reader& read) {
    return ContextRemoveOptions{.name = read.argument()};
}

Command names(const Reader& read) {
    return NamesOptions{.kind = read.argument()};
}

Command version(const Reader& read) {
    return VersionOptions{.output = read.output()};
}

constexpr std::array kMakers{
    Maker{"up", up},
    Maker{"down", down},
    Maker{"status", status},
    Maker{"logs", logs},
    Maker{"config validate", config_validate},
    Maker{"config render", config_render},
    Maker{"config import", config_import},
    Maker{"topic create", topic_create},
    Maker{"topic list", topic_list},
    Maker{"topic describe", topic_describe},
    Maker{"topic alter", topic_alter},
    Maker{"topic delete", topic_delete},
    Maker{"group list", group_list},
    Maker{"group describe", group_describe},
    Maker{"group reset", group_reset},
    Maker{"group delete", group_delete},
    Maker{"quota list", quota_list},
    Maker{"quota set", quota_set},
    Maker{"acl list", acl},
    Maker{"acl missing", acl},
    Maker{"acl allow", acl},
    Maker{"acl deny", acl},
    Maker{"acl remove", acl},
    Maker{"user list", user},
    Maker{"user create", user},
    Maker{"user rotate", user},
    Maker{"user delete", user},
    Maker{"client-config", client_config},
    Maker{"certificates", certificates},
    Maker{"certificates rotate", certificates},
    Maker{"kafka", kafka_tool},
    Maker{"events", events},
    Maker{"support", support},
    Maker{"health", health},
    Maker{"top", top},
    Maker{"may-stop", may_stop},
    Maker{"plan roll", plan_roll},
    Maker{"roll", roll},
    Maker{"operations list", operation},
    Maker{"operations show", operation},
    Maker{"operations watch", operation},
    Maker{"operations explain", operation},
    Maker{"operations pause", operation},
    Maker{"operations resume", operation},
    Maker{"operations cancel", operation},
    Maker{"operations rollback", operation},
    Maker{"dashboard", dashboard},
    Maker{"log-level", log_level},
    Maker{"canary run", canary_run},
    Maker{"jmx", jmx},
    Maker{"metrics", metrics},
    Maker{"metrics check", metrics_check},
    Maker{"context add", context_add},
    Maker{"context list", context_list},
    Maker{"context remove", context_remove},
    Maker{"completion", completion},
    Maker{"names", names},
    Maker{"version", version},
};

}  // namespace

std::variant<Invocation, HelpWanted, UsageError> parse_exact_args(
    std::span<const std::string> words) {
    // What everybody types; the command is `version`.
    static const std::vector<std::string> kVersionCommand{"version"};
    if (words.size() == 1 && words.front() == "--version") {
        words = kVersionCommand;
    }
    auto parsed = parse_arguments(words);
    if (auto* help = std::get_if<HelpWanted>(&parsed)) {
        return std::move(*help);
    }
    if (auto* error = std::get_if<UsageError>(&parsed)) {
        return std::move(*error);
    }
    auto& arguments = std::get<Arguments>(parsed);
    if (auto error = settle(arguments)) {
        return *std::move(error);
    }
    const Reader read(arguments);
    Invocation invocation{.name = read.text("name").value_or(""),
                          .dir = read.text("dir").value_or(""),
                          .no_colour = read.flag("no-color"),
                          .format = read.requested_format(),
                          .collects_result = read.collects_result(),
                          .command = {}};
    for (const auto makers :
         {std::span<const Maker>(kMakers), document_makers(), balance_makers(), node_makers()}) {
        const auto maker = std::ranges::find(makers, arguments.command->path, &Maker::path);
        if (maker != makers.end()) {
            invocation.command = maker->make(read);
        }
    }
    return invocation;
}

}  // namespace ballast::cli
