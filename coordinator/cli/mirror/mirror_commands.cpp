// `mirror create`, `status`, `cutover`, `failover` and `delete`.
#include <fmt/format.h>
#include <json/value.h>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/mirror/mirror_clients.hpp"
#include "coordinator/cli/mirror/mirror_rights.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/mirror/broker_link.hpp"
#include "coordinator/mirror/creation.hpp"
#include "coordinator/mirror/mirror_routes.hpp"

namespace ballast::cli {
namespace {

using namespace mirror;

constexpr Patience kCreationPatience{.failures = std::chrono::seconds{5},
                                     .throttling = std::chrono::seconds{30}};

// The chosen cluster is the target. `create` and `cutover` need the source's credentials, so they
// run here, and the target's agents relay their requests.
class MirrorCommand {
  public:
    MirrorCommand(const Reader& read, const ClusterChoice& choice, Terminal& terminal)
        : read_(read),
          choice_(choice),
          terminal_(terminal),
          name_(read.all_arguments().empty() ? "" : read.argument()),
          path_("/v1/mirrors/" + name_) {}

    Result<int> create() {
        TRY_VOID(check_caller("create"));
        TRY(const auto cluster, direct_cluster(choice_));
        auto target = target_of(broker_agents(cluster), kCreationPatience);
        TopicClient client(broker_agents(cluster), {});
        MirrorStore store(name_);
        const auto earlier = store.load(target);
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
        TRY(const auto source,
            connect_cluster(direct, MirrorCluster::Side::source, kCreationPatience));
        TRY(const auto plan, plan_creation({name_, definition, read_.flag("ignore-free-space")},
                                           earlier ? &*earlier : nullptr, *source, target, client));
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
        print_space(plan);
        print_groups(plan.groups);
        // MirrorMaker needs its rights as soon as the state names a topic.
        TRY_VOID(grant_rights(plan));
        if (read_.flag("dry-run")) {
            return report_uncopyable(plan);
        }
        TRY_VOID(create_mirror(plan, store, target, client));
        record_event("create", {});
        terminal_.write(
            fmt::format("the mirror {} has {}\n", name_, counted(plan.topics.size(), "topic")));
        if (!earlier) {
            terminal_.write(terminal_.suggested(fmt::format(
                "next: start `ballast mirror run {}` with the client files of both clusters\n",
                name_)));
        }
        return report_uncopyable(plan);
    }

    Result<int> status() {
        TRY(auto answer, call_admin(choice_, {.path = name_.empty() ? "/v1/mirrors" : path_}));
        auto mirrors = name_.empty() ? answer["mirrors"] : Json::Value(Json::arrayValue);
        if (!name_.empty()) {
            mirrors.append(std::move(answer));
        }
        int code = kExitDone;
        for (const auto& entry : mirrors) {
            TRY(const auto mirror, api::read<api::Mirror>(entry));
            terminal_.write(fmt::format("{}: {}: {}\n", mirror.name, mirror.phase, mirror.summary));
            print_problems(mirror.problems);
            code = mirror.problems.empty() ? code : kExitNo;
        }
        terminal_.write(mirrors.empty() ? "this cluster has no mirror\n" : "");
        terminal_.result()["mirrors"] = std::move(mirrors);
        return code;
    }

    Result<int> cut_over() {
        TRY(const auto options, cutover_options());
        TRY_VOID(check_caller("cutover"));
        TRY(const auto cluster, direct_cluster(choice_));
        auto target = target_of(broker_agents(cluster), kSwitchPatience);
        MirrorStore store(name_);
        TRY(auto state, store.load(target));
        Switchover switchover(state, store, target, options);
        if (state.phase == Phase::failing_over || state.phase == Phase::failed_over) {
            return fail(ErrorKind::refused, "this mirror has failed over");
        }
        if (state.phase == Phase::cut_over) {
            TRY_VOID(target.read_topics({.all = true, .names = {}}));
            TRY_VOID(options.is_dry_run ? Result<void>() : switchover.restore_settings());
            terminal_.write(
                "the cutover is already complete; checking the source for late writes\n");
        }
        TRY(const auto direct, open_mirror_source(read_, state.definition));
        TRY(const auto source,
            connect_cluster(direct, MirrorCluster::Side::source, kSwitchPatience));
        if (state.phase == Phase::cut_over) {
            TRY(const auto checked, switchover.check_late_writes(*source));
            const bool is_refused = print_refusals(outcome_message(checked, name_),
                                                   "no: the source must not be retired yet\n");
            terminal_.write(
                is_refused ? "" : "yes: this mirror's topics can be retired on the source\n");
            return is_refused ? kExitRefused : kExitDone;
        }
        terminal_.write(fmt::format("checking that the source is not written for {}\n",
                                    format_duration(options.quiet)));
        const auto outcome = switchover.cut_over(*source);
        if (outcome ? outcome->refusals.empty() : outcome.error().is_partial) {
            const auto lost = outcome ? outcome->lost_topics : options.accepts_loss_in;
            record_event("cutover", {lost.begin(), lost.end()});
        }
        TRY_VOID(outcome);
        print_repeats(*outcome);
        return finish(outcome_message(*outcome, name_));
    }

    Result<int> fail_over() {
        TRY(const auto plan,
            call_admin(choice_,
                       {.method = "POST", .path = "/v1/plan/mirrors/" + name_ + "/failover"}));
        terminal_.result()["consequences"] = plan["consequences"];
        for (const auto& line : plan["consequences"]) {
            terminal_.write(line.asString() + "\n");
        }
        if (read_.flag("dry-run")) {
            return kExitDone;
        }
        TRY_VOID(ask_consent("This stops the mirror for good.", Risk::loss));
        const api::MirrorFailoverRequest request{
            .accept_loss = true, .overwrite_offsets = read_.flag("overwrite-offsets")};
        TRY(const auto outcome,
            post_admin<api::MirrorFailover>(choice_, path_ + "/failover", request));
        return finish(outcome);
    }

    Result<int> remove() {
        TRY_VOID(ask_consent("This deletes the mirror's positions, so it cannot be continued.",
                             Risk::irreversible));
        TRY_VOID(call_admin(choice_,
                            {.method = "DELETE", .path = path_, .query = {{"confirm", name_}}}));
        terminal_.write(fmt::format(
            "deleted the mirror {}; the copied topics and its user's ACLs stay\n", name_));
        return kExitDone;
    }

  private:
    const Reader& read_;
    const ClusterChoice& choice_;
    Terminal& terminal_;
    std::string name_;
    std::string path_;

    void warn(const std::string& text) {
        terminal_.result()["warnings"].append(text);
        print_warning(terminal_, printable(text));
    }

    Result<api::MirrorName> post_event(const api::MirrorEventRequest& event) const {
        return post_admin<api::MirrorName>(choice_, path_ + "/events", event);
    }

    // The agents do not know the token, so the coordinator is asked whether its role suffices.
    Result<void> check_caller(const char* action) const {
        if (!read_.flag("dry-run")) {
            TRY_VOID(post_event({.action = action, .dry_run = true}));
        }
        return {};
    }

    void record_event(const char* action, const std::vector<std::string>& lost) {
        if (read_.flag("dry-run")) {
            return;
        }
        if (const auto recorded = post_event({.action = action, .accepted_loss = lost});
            !recorded) {
            warn("the change is made, but its event was not recorded: " + recorded.error().message);
        }
    }

    void print_groups(const api::Names& names) {
        terminal_.result()["groups"] = text_array(names);
        terminal_.write(fmt::format(
            "{}: {}\n", counted(names.size(), "consumer group"),
            names.empty() ? "check --groups, and that the source's login may describe them"
                          : printable(join(names, ", "))));
    }

    void print_space(const CreationPlan& plan) {
        terminal_.result()["needed_bytes"] = plan.needed_bytes;
        terminal_.result()["free_bytes"] = plan.free_bytes ? *plan.free_bytes : Json::Value();
        if (plan.needed_bytes > 0) {
            terminal_.write(fmt::format(
                "the new copies need about {} with all replicas{}\n",
                rounded_size(plan.needed_bytes),
                plan.free_bytes ? ", and " + rounded_size(*plan.free_bytes) + " is free" : ""));
        }
    }

    void print_repeats(const SwitchOutcome& outcome) {
        terminal_.result()["repeats"] = Json::objectValue;
        for (const auto& [group, records] : outcome.repeats) {
            terminal_.result()["repeats"][group] = records;
            if (read_.flag("dry-run") || (records > 0 && outcome.refusals.empty())) {
                terminal_.write(fmt::format(
                    "{} {} repeat {}\n", printable(group), read_.flag("dry-run") ? "would" : "will",
                    records == 0 ? "no record" : "up to " + counted(records, "record")));
            }
        }
    }

    Result<SwitchOptions> cutover_options() const {
        const auto topics = read_.texts("accept-loss-in");
        const auto bytes = parse_size(read_.text("scan-limit").value_or(""));
        if (!bytes || *bytes > 1024 * kGibi) {
            return fail(ErrorKind::invalid, "--scan-limit must be a size up to 1Ti, such as 2Gi");
        }
        return SwitchOptions{.accepts_loss = read_.flag("accept-loss"),
                             .accepts_loss_in = {topics.begin(), topics.end()},
                             .overwrites_offsets = read_.flag("overwrite-offsets"),
                             .is_dry_run = read_.flag("dry-run"),
                             .quiet = read_.duration("quiet-period"),
                             .scan_bytes = *bytes};
    }

    Result<void> ask_consent(std::string effect, Risk risk) {
        return confirm_effects({{.message = std::move(effect), .asks = risk, .is_intended = true}},
                               read_consent(read_), name_, terminal_);
    }

    int report_uncopyable(const CreationPlan& plan) {
        terminal_.result()["not_copied"] = text_array(plan.uncopyable);
        if (plan.uncopyable.empty()) {
            return kExitDone;
        }
        print_problem(terminal_,
                      "MirrorMaker cannot copy topics with these names; leave them out "
                      "of --topics, and copy them in another way: " +
                          join(plan.uncopyable, ", "));
        return kExitNo;
    }

    Result<void> grant_rights(const CreationPlan& plan) {
        TRY(const auto rights, plan_mirror_rights(choice_, plan));
        std::vector<Problem> lockouts;
        add_problem(lockouts, "", "the ACLs of --user lock other clients out", rights.lockouts);
        if (!lockouts.empty() && read_.flag("dry-run")) {
            warn(printable(lockouts.front().message) + "; this needs --yes");
        }
        if (rights.request.acls.empty() || read_.flag("dry-run")) {
            return {};
        }
        if (!lockouts.empty()) {
            TRY_VOID(ask_consent("For this mirror, " + printable(lockouts.front().message) + ".",
                                 Risk::lockout));
        }
        TRY(const auto answer, post_admin<api::CreatedAcls>(choice_, "/v1/acls", rights.request));
        for (const auto& warning : answer.warnings) {
            warn(warning);
        }
        return {};
    }

    void print_problems(const std::vector<api::MirrorProblem>& problems) {
        for (const auto& [code, message, step] : problems) {
            terminal_.write(
                fmt::format("  {}: {}\n{}", printable(code), printable(message),
                            step.empty() ? "" : terminal_.suggested("    next: " + step + "\n")));
        }
    }

    // Returns whether there is any.
    bool print_refusals(const api::MirrorFailover& outcome, std::string_view verdict) {
        for (const auto& warning : outcome.warnings) {
            warn(warning);
        }
        terminal_.result()["refusals"] =
            json_array(outcome.refusals, api::write<api::MirrorProblem>);
        terminal_.write(outcome.refusals.empty() ? "" : verdict);
        print_problems(outcome.refusals);
        return !outcome.refusals.empty();
    }

    int finish(const api::MirrorFailover& outcome) {
        if (print_refusals(outcome, "no: the clients must stay on the source\n")) {
            return kExitRefused;
        }
        print_groups(outcome.groups);
        if (const auto& skipped = *outcome.skipped_groups; !skipped.empty()) {
            terminal_.result()["skipped_groups"] = text_array(skipped);
            print_problem(terminal_,
                          fmt::format("the mirror has ended, but {} got no position; remove the "
                                      "causes above and repeat the command, or leave them as they "
                                      "are. The other clients can start on this cluster",
                                      counted(skipped.size(), "group")));
            return kExitNo;
        }
        terminal_.write(read_.flag("dry-run")
                            ? "yes: the cutover is possible now\n"
                            : "their positions are committed, and later writes to the source are "
                              "not copied\nnext: start the clients on this cluster\n");
        return kExitDone;
    }
};

template <Result<int> (MirrorCommand::*command)()>
Result<int> run_on_target(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    if (!read.all_arguments().empty()) {
        TRY_VOID(check_mirror_name(read.argument()));
    }
    return (MirrorCommand(read, choice, terminal).*command)();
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
         .text = "Creates the topics with the source's partitions and settings, and lists the "
                 "settings that it leaves out. It refuses if the copies do not fit on the disks. A "
                 "topic that exists must be empty. The source is never changed.\n"
                 "Repeat the command to add new topics and partitions; it remembers all options "
                 "but --command-config.",
         .arguments = {name},
         .options = {text_option("from", "HOST:PORT",
                                 "Brokers of the source (default: bootstrap.servers in the file)"),
                     source,
                     text_option("topics", "REGEX", "The topics to copy (default: all)"),
                     text_option("groups", "REGEX",
                                 "The consumer groups that get positions (default: all)"),
                     text_option("user", "USER",
                                 "Give this user the ACLs that `mirror run` needs on this cluster"),
                     {.name = "ignore-free-space",
                      .value = flag(),
                      .help = "Create the topics even if their estimated size does not fit"},
                     dry_run(),
                     result_output()},
         .confirms = "Do not ask, even if the ACLs of --user lock other clients out",
         .risks = {Risk::lockout},
         .examples = {{"ballast mirror create old --from old:9092 --topics 'orders.*'", ""}},
         .exit_codes = {{0, "the mirror has its topics"},
                        {1,
                         "it has the others, but a topic has a name that MirrorMaker cannot copy"},
                        unreachable,
                        refused}},
        mirror_run_row(name, source),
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
                 "reason, until every moved group can read all its unread records on this cluster, "
                 "and compacted topics have the source's last value for every key. It then stops "
                 "MirrorMaker and commits each group's position. A position that is uncertain may "
                 "repeat records, but never skips one.\n"
                 "Repeat it before you retire the source: it then refuses if the source has "
                 "records that were not copied.",
         .arguments = {name},
         .options = {source,
                     {.name = "accept-loss",
                      .value = flag(),
                      .help = "Accept lost records in all topics"},
                     {.name = "accept-loss-in",
                      .value = value(ValueKind::text, "TOPIC"),
                      .help = "Accept lost records in this topic",
                      .repeatable = true},
                     {.name = "scan-limit",
                      .value = value(ValueKind::text, "SIZE"),
                      .fallback = "512Mi",
                      .help = "How much it may read to find positions, and again to compare keys"},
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
         .options = {{.name = "accept-loss", .value = flag(), .help = "The same as --yes"},
                     overwrite,
                     dry_run(),
                     result_output()},
         .confirms = "Do not ask, even though records may be lost",
         .examples = {{"ballast mirror failover old", ""}},
         .exit_codes = {{0, "the clients can start on this cluster"},
                        {1, "the mirror has ended, but a group has got no position"},
                        unreachable,
                        refused}},
        {.path = "mirror delete",
         .run = run_on_target<&MirrorCommand::remove>,
         .summary = "Delete a mirror, and keep the copied topics",
         .text = "Stop `ballast mirror run` first.",
         .arguments = {name},
         .options = {result_output()},
         .confirms = kDoNotAsk,
         .examples = {{"ballast mirror delete old", ""}},
         .exit_codes = {{0, "the mirror is deleted"}, {1, "there is no such mirror"}, refused}}};
}

}  // namespace ballast::cli
