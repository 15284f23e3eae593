// `mirror create`, `status`, `cutover`, `failover` and `delete`.
#include <fmt/format.h>
#include <json/value.h>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/mirror/mirror_clients.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/mirror/creation.hpp"
#include "coordinator/mirror/mirror_report.hpp"
#include "coordinator/mirror/switchover.hpp"

namespace ballast::cli {
namespace {

using namespace mirror;

// The chosen cluster is the target. Its agents relay the requests.
class MirrorCommand {
  public:
    MirrorCommand(const Reader& read, const ClusterChoice& choice, Terminal& terminal,
                  const AdminCluster& cluster)
        : read_(read),
          choice_(choice),
          terminal_(terminal),
          name_(read.all_arguments().empty() ? "" : read.argument()),
          target_(broker_agents(cluster), MirrorCluster::Side::target),
          client_(broker_agents(cluster), {}) {}

    Result<int> create() {
        const auto earlier = store_.load(target_);
        if (!earlier && earlier.error().kind != ErrorKind::not_found) {
            return std::unexpected(earlier.error());
        }
        auto definition =
            earlier ? earlier->definition : Definition{.topics = ".*", .groups = ".*"};
        definition.bootstrap = read_.text("from").value_or(definition.bootstrap);
        definition.topics = read_.text("topics").value_or(definition.topics);
        definition.user = read_.text("user").value_or(definition.user);
        definition.groups = read_.text("groups").value_or(definition.groups);
        if (definition.bootstrap.empty() && !read_.flag("command-config")) {
            return fail(ErrorKind::invalid, "name a broker of the source with --from HOST:PORT");
        }
        TRY(const auto direct, open_mirror_source(read_, definition));
        definition.bootstrap = bootstrap_text(*direct);
        TRY(const auto source, MirrorCluster::connect(direct, MirrorCluster::Side::source));
        TRY(const auto plan, plan_creation({name_, definition}, earlier ? &*earlier : nullptr,
                                           *source, target_, client_));
        for (const auto& warning : plan.warnings) {
            warn(warning);
        }
        for (const auto& creation : plan.creations) {
            terminal_.result()["created"].append(creation.name);
            terminal_.write(fmt::format("new topic {}: {}\n", creation.name,
                                        counted(creation.partitions, "partition")));
        }
        for (const auto& change : plan.changes) {
            terminal_.write(fmt::format("topic {}: {} -> {} partitions\n", change.topic,
                                        change.partitions_from, change.partitions_to));
        }
        print_groups(plan.groups);
        if (read_.flag("dry-run")) {
            return kExitDone;
        }
        // MirrorMaker needs its rights as soon as the state names a topic.
        TRY_VOID(grant_rights(plan));
        TRY_VOID(create_mirror(plan, store_, target_, client_));
        terminal_.write(
            fmt::format("the mirror {} has {}\n", name_, counted(plan.topics.size(), "topic")));
        if (!earlier) {
            terminal_.write(terminal_.suggested(fmt::format(
                "next: start `ballast mirror run {}` with the client files of both clusters\n",
                name_)));
        }
        return kExitDone;
    }

    Result<int> status() {
        std::vector<std::string> names{name_};
        if (name_.empty()) {
            names.clear();
            TRY_VOID(target_.read_topics({.all = true, .names = {}}));
            for (const auto& [topic, unused] : target_.topics()) {
                if (const auto name = mirror_of(topic)) {
                    names.push_back(*name);
                }
            }
        }
        terminal_.result()["mirrors"] = Json::arrayValue;
        int code = kExitDone;
        for (const auto& name : names) {
            const auto state = MirrorStore(name, MirrorStore::Scope::summary).load(target_);
            if (!state && !name_.empty()) {
                return std::unexpected(state.error());
            }
            const auto report = state ? report_on(*state, to_millis(SystemClock().wall()))
                                      : unreadable_report(name, state.error());
            print_report(report);
            code = report.problems.empty() ? code : kExitNo;
        }
        terminal_.write(names.empty() ? "this cluster has no mirror\n" : "");
        return code;
    }

    Result<int> cut_over() {
        TRY(auto state, store_.load(target_));
        if (state.phase == Phase::failing_over || state.phase == Phase::failed_over) {
            return fail(ErrorKind::refused, "this mirror has failed over");
        }
        if (state.phase == Phase::cut_over) {
            TRY_VOID(target_.read_topics({.all = true, .names = {}}));
            TRY_VOID(restore_timestamp_settings(state, target_, client_));
            terminal_.write("the cutover is already complete\n");
            return kExitDone;
        }
        TRY(const auto direct, open_mirror_source(read_, state.definition));
        TRY(const auto source, MirrorCluster::connect(direct, MirrorCluster::Side::source));
        const auto options = switch_options();
        terminal_.write(fmt::format("checking that the source is not written for {}\n",
                                    format_duration(options.quiet)));
        TRY(const auto outcome,
            Switchover(state, store_, target_, client_, options).cut_over(*source));
        return finish(outcome);
    }

    Result<int> fail_over() {
        TRY(auto state, store_.load(target_));
        TRY(const auto lines, failover_consequences(state, to_millis(SystemClock().wall())));
        terminal_.result()["consequences"] = text_array(lines);
        terminal_.write(join(lines, "\n") + "\n");
        if (read_.flag("dry-run")) {
            return kExitDone;
        }
        TRY_VOID(ask_consent("This stops the mirror for good.", "accept-loss"));
        const auto options = switch_options();
        TRY(const auto outcome, Switchover(state, store_, target_, client_, options).fail_over());
        return finish(outcome);
    }

    Result<int> remove() {
        TRY(const auto consent,
            ask_consent("This deletes the mirror's positions, so it cannot be continued.", "yes"));
        TRY_VOID(delete_mirror(name_, target_, client_, consent));
        terminal_.write(fmt::format(
            "deleted the mirror {}; the copied topics and its user's ACLs stay\n", name_));
        return kExitDone;
    }

  private:
    const Reader& read_;
    const ClusterChoice& choice_;
    Terminal& terminal_;
    std::string name_;
    MirrorCluster target_;
    TopicClient client_;
    MirrorStore store_{name_};

    void warn(const std::string& text) {
        terminal_.result()["warnings"].append(text);
        print_warning(terminal_, printable(text));
    }

    void print_groups(const std::vector<std::string>& groups) {
        terminal_.result()["groups"] = text_array(groups);
        terminal_.write(fmt::format(
            "{}: {}\n", counted(groups.size(), "consumer group"),
            groups.empty() ? "check --groups, and that the source's login may describe them"
                           : printable(join(groups, ", "))));
    }

    SwitchOptions switch_options() const {
        return {.accepts_loss = read_.flag("accept-loss"),
                .overwrites_offsets = read_.flag("overwrite-offsets"),
                .is_dry_run = read_.flag("dry-run"),
                .quiet = read_.duration("quiet-period")};
    }

    Result<guard::Consent> ask_consent(std::string_view effect, const char* flag) {
        guard::Consent consent{
            .loss = read_.flag(flag) ||
                    terminal_.confirm(fmt::format("{} Type its name to go on: ", effect), name_)};
        if (!guard::check_consent({{.kind = guard::EffectKind::loses_records}}, consent)) {
            return fail(ErrorKind::refused,
                        fmt::format("nothing was changed. {} Pass --{} to confirm", effect, flag),
                        "NOT_CONFIRMED");
        }
        return consent;
    }

    Result<void> grant_rights(const CreationPlan& plan) {
        const auto& user = plan.definition.user;
        if (user.empty()) {
            return {};
        }
        Json::Value body;
        const auto allow = [&](const char* operation, const char* resource, const std::string& name,
                               const char* pattern = "LITERAL") {
            auto& acl = body["acls"].append(Json::Value());
            acl["principal"] = user;
            acl["permission"] = "ALLOW";
            acl["operation"] = operation;
            acl["resource"] = resource;
            acl["name"] = name;
            acl["pattern"] = pattern;
        };
        const auto own = state_topic(name_);
        allow("READ", "GROUP", own);
        allow("CREATE", "TOPIC", own + ".", "PREFIXED");
        for (const auto* const operation : {"READ", "WRITE", "DESCRIBE_CONFIGS"}) {
            allow(operation, "TOPIC", own);
            allow(operation, "TOPIC", own + ".", "PREFIXED");
            for (const auto& topic : plan.topics) {
                allow(operation, "TOPIC", topic.name);
            }
        }
        TRY(const auto answer,
            call_admin(choice_, {.method = "POST", .path = "/v1/acls", .body = std::move(body)}));
        for (const auto& warning : answer["warnings"]) {
            warn(warning.asString());
        }
        return {};
    }

    Json::Value print_problems(const std::vector<Problem>& problems, const std::string& name) {
        Json::Value all(Json::arrayValue);
        for (const auto& problem : problems) {
            const auto step = next_step_for(problem, name);
            auto& out = all.append(Json::Value());
            out["code"] = problem.code;
            out["message"] = problem.message;
            out["next_step"] = step;
            terminal_.write(
                fmt::format("  {}: {}\n{}", printable(problem.code), printable(problem.message),
                            step.empty() ? "" : terminal_.suggested("    next: " + step + "\n")));
        }
        return all;
    }

    void print_report(const MirrorReport& report) {
        terminal_.write(
            fmt::format("{}: {}: {}\n", report.name, to_string(report.phase), report.summary));
        auto& out = terminal_.result()["mirrors"].append(Json::Value());
        out["name"] = report.name;
        out["phase"] = std::string(to_string(report.phase));
        out["lag_records"] = report.is_lag_known ? report.reading.records : Json::Value();
        out["lag_seconds"] = report.is_lag_known ? report.reading.seconds : Json::Value();
        for (const auto& [key, time] : {std::pair{"measured", report.reading.measured},
                                        std::pair{"translated", report.reading.translated}}) {
            out[key] = time == 0 ? Json::Value() : time_text(time);
        }
        out["problems"] = print_problems(report.problems, report.name);
    }

    int finish(const SwitchOutcome& outcome) {
        for (const auto& [code, message] : outcome.warnings) {
            warn(fmt::format("{}: {}", code, message));
        }
        terminal_.write(outcome.refusals.empty() ? ""
                                                 : "no: the clients must stay on the source\n");
        terminal_.result()["refusals"] = print_problems(outcome.refusals, name_);
        if (!outcome.refusals.empty()) {
            return kExitRefused;
        }
        print_groups(outcome.groups);
        terminal_.write(read_.flag("dry-run")
                            ? "yes: the cutover is possible now\n"
                            : "their positions are committed, and later writes to the source are "
                              "not copied\nnext: start the clients on this cluster\n");
        return kExitDone;
    }
};

template <Result<int> (MirrorCommand::*command)()>
int run_on_target(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto run = [&]() -> Result<int> {
        if (!read.all_arguments().empty()) {
            TRY_VOID(check_mirror_name(read.argument()));
        }
        TRY(const auto cluster, direct_cluster(choice));
        return (MirrorCommand(read, choice, terminal, cluster).*command)();
    };
    const auto code = run();
    return code ? *code : report_error(terminal, code.error());
}

OptionSpec text_option(std::string_view name, std::string_view placeholder, std::string_view help) {
    return {.name = name, .value = value(ValueKind::text, placeholder), .help = help};
}

}  // namespace

std::vector<CommandSpec> mirror_rows() {
    const ArgumentSpec name{.value = value(ValueKind::text, "NAME"), .help = "The mirror"};
    const OptionSpec source{.name = "command-config",
                            .value = value(ValueKind::file, "FILE"),
                            .help = "Client properties for the source, in Java's style"};
    const OptionSpec overwrite{
        .name = "overwrite-offsets",
        .value = flag(),
        .help = "Replace offsets that a group has committed on this cluster"};
    const ExitCodeSpec unreachable{3, "one of the clusters cannot be read"};
    const ExitCodeSpec refused{4, "refused; the reasons are printed"};
    return {
        {.path = "mirror create",
         .run = run_on_target<&MirrorCommand::create>,
         .summary = "Prepare to copy topics from another Kafka cluster",
         .text = "Creates the topics with the source's partitions, retention, cleanup policy and "
                 "record size. A topic that exists must be empty. The source is never changed.\n"
                 "Repeat the command to add new topics and partitions; it remembers all options "
                 "but --command-config.",
         .arguments = {name},
         .options = {text_option("from", "HOST:PORT",
                                 "Brokers of the source (default: bootstrap.servers in the file)"),
                     source, text_option("topics", "REGEX", "The topics to copy (default: all)"),
                     text_option("groups", "REGEX",
                                 "The consumer groups that get positions (default: all)"),
                     text_option("user", "USER",
                                 "Give this user the ACLs that `mirror run` needs on this cluster"),
                     dry_run(), result_output()},
         .examples = {{"ballast mirror create old --from old:9092 --topics 'orders.*'", ""}},
         .exit_codes = {{0, "the mirror has its topics"}, unreachable, refused}},
        {.path = "mirror run",
         .run = run_mirror,
         .summary = "Copy a mirror's records until it is interrupted",
         .text = "Runs MirrorMaker 2, measures the lag every ten seconds, and keeps the groups' "
                 "positions for a failover. It needs no local state, and waits for a cluster that "
                 "is down. After a switch, it only reports late writes to the source.\n"
                 "KAFKA_HEAP_OPTS, KAFKA_OPTS and KAFKA_LOG4J_OPTS are honored.",
         .arguments = {name},
         .options = {source,
                     {.name = "target-config",
                      .value = value(ValueKind::file, "FILE"),
                      .help = "Client properties for this cluster, as `client-config` prints them"},
                     text_option("to", "HOST:PORT",
                                 "Brokers of this cluster (default: bootstrap.servers in that "
                                 "file, or else those of the chosen cluster)"),
                     {.name = "kafka-home",
                      .value = value(ValueKind::folder, "DIR"),
                      .help = "Use the MirrorMaker of this unpacked Kafka 4"}},
         .examples = {{"ballast mirror run old --command-config old.conf --target-config new.conf",
                       ""}},
         .exit_codes = {{0, "it was interrupted"},
                        {1, "MirrorMaker is not installed, or keeps exiting"}},
         .ignores_context = true},
        {.path = "mirror status",
         .run = run_on_target<&MirrorCommand::status>,
         .summary = "Show the lag and the problems of mirrors",
         .text = "A reading that is older than a minute counts as unknown.",
         .arguments = {{.value = name.value,
                        .help = "The mirror (default: all)",
                        .required = false}},
         .options = {result_output()},
         .examples = {{"ballast mirror status", ""}},
         .exit_codes = {{0, "no mirror has a problem"},
                        {1, "a mirror has a problem, or does not exist"},
                        unreachable}},
        {.path = "mirror cutover",
         .run = run_on_target<&MirrorCommand::cut_over>,
         .summary = "End a mirror once everything is copied",
         .text = "Stop the source's producers and consumers first. The command refuses, with every "
                 "reason, until all records that the source still has are copied. It then stops "
                 "MirrorMaker and commits each group's position. A position that is uncertain may "
                 "repeat records, but never skips one. It can be repeated.",
         .arguments = {name},
         .options = {source,
                     {.name = "accept-loss",
                      .value = flag(),
                      .help = "Accept that either cluster has lost or deleted records"},
                     overwrite,
                     {.name = "quiet-period",
                      .value = duration("DURATION", 5, 3600),
                      .fallback = "30s",
                      .help = "How long the source must not have been written"},
                     dry_run(),
                     result_output()},
         .examples = {{"ballast mirror cutover old --command-config old.properties", ""}},
         .exit_codes = {{0, "the clients can start on this cluster"}, unreachable, refused}},
        {.path = "mirror failover",
         .run = run_on_target<&MirrorCommand::fail_over>,
         .summary = "End a mirror whose source is lost",
         .text = "Says what may be lost and repeated, stops MirrorMaker, and commits the positions "
                 "that the mirror has stored. It is refused while the mirror reaches the source. "
                 "A group that already uses this cluster is left alone.",
         .arguments = {name},
         .options = {{.name = "accept-loss", .value = flag(), .help = "Do not ask"},
                     overwrite,
                     dry_run(),
                     result_output()},
         .examples = {{"ballast mirror failover old", ""}},
         .exit_codes = {{0, "the clients can start on this cluster"}, unreachable, refused}},
        {.path = "mirror delete",
         .run = run_on_target<&MirrorCommand::remove>,
         .summary = "Delete a mirror, and keep the copied topics",
         .text = "Stop `ballast mirror run` first.",
         .arguments = {name},
         .options = {{.letter = 'y', .name = "yes", .value = flag(), .help = "Do not ask"},
                     result_output()},
         .examples = {{"ballast mirror delete old", ""}},
         .exit_codes = {{0, "the mirror is deleted"}, {1, "there is no such mirror"}, refused}}};
}

}  // namespace ballast::cli
