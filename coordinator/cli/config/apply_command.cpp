// `ballast diff` and `ballast apply`: another document for a cluster that runs.
#include "coordinator/cli/config/apply_command.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/role_keys.hpp"
#include "common/document/members.hpp"
#include "common/document/security_mode.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/config/apply_options.hpp"
#include "coordinator/cli/config/declaration_apply.hpp"
#include "coordinator/cli/config/diff_page.hpp"
#include "coordinator/cli/config/document_edit.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/operation_exit_codes.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/cli/scaling/scale_command.hpp"
#include "coordinator/host/client/document_file.hpp"
#include "coordinator/operations/journal/incomplete.hpp"
#include "coordinator/plan/changes/revision_text.hpp"
#include "coordinator/plan/changes/stale_revision.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

void tell_warnings(const std::vector<document::Problem>& warnings, std::vector<std::string>& told,
                   Terminal& terminal) {
    for (const auto& warning : warnings) {
        told.push_back(document::to_string(document::Problem{
            .key = warning.key, .message = warning.message, .hint = warning.hint}));
        terminal.write_error("warning: " + printable(document::to_string(warning)) + "\n");
    }
}

// Of a cluster on machines of its own hosts.yaml says the racks, and cluster.yaml need not.
bool hosts_say_racks(const ClusterChoice& choice) {
    const auto folder = find_cluster(choice.name, choice.dir);
    return folder && is_on_machines(*folder);
}

// What is meant: the file's document, or the cluster's own, with what was set on top.
Result<NumberedDocument> wanted_document(const DocumentChoice& choice, const ClusterChoice& cluster,
                                         const NumberedDocument& present,
                                         std::vector<std::string>& told, Terminal& terminal) {
    auto wanted = present;
    if (!choice.file.empty()) {
        TRY(const auto file, open_document(choice.file));
        TRY(auto reading, read_document(file, &present.document));
        tell_warnings(reading.warnings, told, terminal);
        wanted.document = std::move(reading.document);
        if (!wanted.document.declared.is_given) {
            // Such a file is complete if nothing but the administrator is declared.
            const auto implied = with_administrator(wanted.document).declared;
            wanted.document.declared = present.document.declared;
            wanted.document.declared.is_given =
                implied.is_given && declaration_changes(implied, present.document.declared).empty();
        }
        if (wanted.document.name.empty()) {
            wanted.document.name = present.document.name;
        }
        if (wanted.document.kafka.racks.empty() && hosts_say_racks(cluster)) {
            wanted.document.kafka.racks = present.document.kafka.racks;
        }
        const int named = revision_named_in(file.text);
        wanted.of = named != 0 ? named : present.of;
    }
    if (!choice.set.empty()) {
        // A rollback of the strict mode leaves the administrator declared.
        wanted.document = with_administrator_adjusted(present.document, std::move(wanted.document));
        TRY(auto changed, with_values(wanted.document, choice.set));
        changed.document.declared.is_given = wanted.document.declared.is_given;
        tell_warnings(changed.warnings, told, terminal);
        wanted.document = std::move(changed.document);
    }
    wanted.document = with_administrator_adjusted(present.document, std::move(wanted.document));
    wanted.of = choice.against != 0 ? choice.against : wanted.of;
    return wanted;
}

// Puts the coordinator's finding into words. Empty if the configuration overwrites no newer change.
std::string check_base(const DocumentChoice& choice, const Json::Value& diff, int base,
                       int current) {
    if (base == current || current == 0 || diff["changes"].empty()) {
        return {};
    }
    const auto& found = diff["base"];
    const auto problem = found["not_compared"].asString();
    return coordinator::why_stale({.number = base,
                                   .file = choice.against != 0 ? "" : shown_name(choice.file),
                                   .current = found.get("current", current).asString()},
                                  problem.empty() ? JsonView(found).strings("overwritten")
                                                  : fail(ErrorKind::refused, problem));
}

struct Question {
    Coordinator coordinator;
    Json::Value document;  // the members that name it: `document`, `against`
    Json::Value diff;
    Preview preview;
    std::optional<ScaleOptions> scale;
    std::string stale;                                   // see check_base()
    std::optional<document::Declarations> declarations;  // if they are applied
    bool changes_nodes = false;
    bool adds_authorizer = false;
};

Result<Question> ask_what_differs(const DocumentChoice& document, const ClusterChoice& choice,
                                  bool is_preview, Terminal& terminal) {
    Question question;
    TRY(question.coordinator, coordinator_of(choice));
    TRY(auto present, present_document(question.coordinator));
    TRY(present.document.declared, present_declarations(question.coordinator));
    present.document.declared.is_given = false;
    std::vector<std::string> told;
    TRY(const auto wanted, wanted_document(document, choice, present, told, terminal));
    question.document["document"] =
        revision_text(wanted.of, "", document::to_yaml(wanted.document));
    // The coordinator still refuses if another revision is applied from here on.
    if (const int against = present.of != 0 ? present.of : wanted.of; against != 0) {
        question.document["against"] = against;
    }
    const auto compare = [&] {
        return ask_coordinator(
            question.coordinator,
            {.method = "POST", .target = "/v1/diff", .body = to_json(question.document)},
            std::chrono::seconds{30});
    };
    TRY(question.diff, compare());
    if (const auto scale = std::as_const(question.diff)["scale"]; !scale.isNull()) {
        TRY(const auto role, parse_role(scale["role"].asString()));
        question.scale = {.role = std::string(kRoleSections[role]),
                          .count = scale["replicas"].asInt(),
                          .throttle = "auto"};
        question.document["accept_scale"] = true;
        TRY(question.diff, compare());
    }
    question.stale = check_base(document, question.diff, wanted.of, present.of);
    question.changes_nodes = !question.diff["changes"].empty();
    question.adds_authorizer =
        !present.document.authorization.is_on && wanted.document.authorization.is_on;
    const auto declared = declaration_diff(present.document.declared, wanted.document.declared);
    for (const auto& change : declared) {
        question.diff["changes"].append(change);
    }
    // A file is applied even if it is stored already, because Kafka may still differ from it.
    const bool is_own_file = wanted.document.declared.is_given && !document.is_edited_copy;
    if (is_own_file || !declared.empty()) {
        TRY_VOID(is_own_file ? Result<void>() : check_declarations_current(question.coordinator));
        question.declarations = wanted.document.declared;
        if (is_preview) {
            TRY_VOID(
                preview_declarations(question.coordinator, *question.declarations, question.diff));
        }
    }
    question.preview = change_preview(question.diff);
    // These were printed with their place in the user's own file.
    std::erase_if(question.preview.warnings, [&](const std::string& warning) {
        return std::ranges::any_of(told, [&](const auto& one) { return warning.ends_with(one); });
    });
    return question;
}

int report_stale(const Question& question, const DocumentChoice& document, Terminal& terminal) {
    // The values of --set may be secrets, so they are not repeated.
    const bool is_one_file = document.set.empty() && !document.file.empty() && document.file != "-";
    return report_error(
        terminal,
        {ErrorKind::refused,
         fmt::format("{}. Merge the newer changes first (`ballast revisions show` prints the "
                     "current configuration). Then repeat this command with `--against {}`, which "
                     "overwrites whatever you did not merge",
                     question.stale, question.document["against"].asInt()),
         "CHANGED_MEANWHILE"},
        is_one_file ? "ballast diff " + document.file.string() : "ballast revisions show");
}

// A file from before the cluster grew asks for fewer, too.
int scale_as_applied(ScaleOptions scale, const ApplyOptions& options, const ClusterChoice& choice,
                     Terminal& terminal) {
    const auto present = document_in_force(choice);
    if (!present) {
        return report_error(terminal, present.error());
    }
    const auto role = parse_role(scale.role).value_or(Role::controller);
    if (scale.count < replicas_of(*present, role) && !options.confirm.yes &&
        !terminal.confirm("This change removes nodes from the cluster.", "yes")) {
        return report_error(
            terminal,
            {ErrorKind::refused, "the change was not confirmed, so nothing was changed", {}},
            "type yes at the prompt, or add --yes");
    }
    scale.allow_unavailable =
        options.allow_unavailable && role == Role::controller && is_combined(*present);
    scale.reason = options.reason;
    scale.yes = options.confirm.yes;
    scale.waiting = options.waiting;
    return run_scale(scale, choice, terminal);
}

// A rolling restart needs a broker that serves. Without one, a cluster on this machine changes its
// version by `down` and `up`. Empty where that does not apply.
std::string offline_version_change(const Error& error, const Json::Value& diff,
                                   const ClusterChoice& choice) {
    const auto folder = find_cluster(choice.name, choice.dir);
    if (error.code != kNotKnown || !folder || !check_is_local(*folder, LocalCommand::up)) {
        return {};
    }
    for (const auto& change : diff["changes"]) {
        if (change["key"] == "kafka.version") {
            return "if no broker can start, run `ballast down`, then `ballast up --kafka " +
                   change["new"].asString() + "`";
        }
    }
    return {};
}

int exit_code_of(const Json::Value& diff) {
    const auto& declarations = diff["declarations"];
    if (!diff["refused"].empty() || !declarations["refused"].empty()) {
        return kExitRefused;
    }
    return diff["changes"].empty() ? comparison_code(declarations) : kExitNo;
}

DocumentChoice document_choice(const Reader& read) {
    const auto& files = read.all_arguments();
    return {.file = files.empty() ? read.text("file").value_or("") : files.front(),
            .set = read.texts("set"),
            .against = read.integer("against").value_or(0)};
}

int run_diff(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto question = ask_what_differs(document_choice(read), choice, true, terminal);
    if (!question) {
        return report_error(terminal, question.error());
    }
    if (!question->stale.empty()) {
        print_warning(terminal, question->stale);
    }
    terminal.write(is_structured(read.output())
                       ? structured_text(question->diff, read.output())
                       : diff_page(question->diff, question->preview, terminal));
    return question->stale.empty() ? exit_code_of(question->diff) : kExitRefused;
}

int run_apply_command(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    return run_apply(read_apply_options(read, document_choice(read)), choice, terminal);
}

CommandSpec diff_spec() {
    return {.path = "diff",
            .run = run_diff,
            .summary = "Preview a configuration change and its restarts",
            .text =
                "Compares a cluster configuration with the current one, and shows each change and "
                "the nodes that it would restart. Declared topics, users, ACLs and quotas are "
                "compared with Kafka, with the refusals and warnings that `ballast apply` would "
                "give. The command changes nothing. Differences in "
                "notation or key order do not count as changes.",
            .arguments = {one_document()},
            .options = {file_option(), set_option(), output({"text", "json", "yaml"})},
            .examples = {{"ballast diff cluster.yaml", "Preview the changes in a file"},
                         {"ballast diff --set kafka.config.num.io.threads=16",
                          "Preview a change of one key"}},
            .exit_codes = {
                {0, "there are no changes"},
                {1, "there are changes, or the configuration is invalid"},
                {3, kNoCoordinator},
                {4, "a change cannot be applied to the running cluster, or the file is outdated"}}};
}

CommandSpec apply_spec() {
    CommandSpec command{
        .path = "apply",
        .run = run_apply_command,
        .summary = "Apply a configuration to a running cluster",
        .text =
            "Shows the changes and applies them. Settings that Kafka can change dynamically need "
            "no restart. One broker tries them first, and they are taken back if it crashes or "
            "fails its clients. Nodes "
            "that are down get the new configuration at once, so this command also repairs a "
            "cluster. "
            "For other changes, one broker restarts first, and the other affected "
            "nodes follow as in `ballast roll`. If a node fails to start with the new "
            "configuration, it returns to the previous one, the operation ends with Kafka's error "
            "message, and the other nodes are left as they are. `ballast operations rollback` "
            "undoes a change. If some nodes run another configuration than the cluster, for "
            "example after a cancelled apply, `ballast apply` without a file brings them to the "
            "current one.\nThe topics, users, ACLs and quotas that the file declares are applied "
            "at once. "
            "A file that has none of these keys leaves the declarations as they are.\nA file from "
            "`ballast revisions show` names its revision in its first "
            "line. If applying it would overwrite changes that were made since that revision, it "
            "is refused until you confirm the current revision with --against.",
        .arguments = {one_document()},
        .options = {file_option(),
                    set_option(),
                    against_option(),
                    allow_client_errors_option(),
                    {.name = "supersede",
                     .value = flag(),
                     .help = "Replace an operation that has no restart in progress"},
                    result_output()},
        .operation =
            OperationSpec{
                .plans = true, .restarts = true, .unavailable_help = kApplyUnavailableHelp},
        .examples = {{"ballast apply cluster.yaml --wait", "Apply a file and follow the progress"},
                     {"ballast apply --set kafka.config.num.io.threads=16", "Change one key"}},
        .exit_codes = {
            {0,
             "the operation has started, or there are no changes; with --wait, it is done and all "
             "declarations are applied"},
            {1,
             "the configuration is invalid, or its Kafka version is not installed; with --wait, "
             "the operation was paused, halted or cancelled"},
            {3, kNoCoordinator},
            {4, "the change was refused or not confirmed; the reasons are printed"},
            {5, kOperationTimedOut}}};
    return with_confirm_options(std::move(command));
}

}  // namespace

ApplyOptions read_apply_options(const Reader& read, DocumentChoice document) {
    return {.document = std::move(document),
            .reason = read.text("reason").value_or(""),
            .allow_unavailable = read.flag("allow-unavailable"),
            .allow_client_errors = read.flag("allow-client-errors"),
            .supersede = read.flag("supersede"),
            .dry_run = read.flag("dry-run"),
            .confirm = read_confirm_flags(read),
            .waiting = read_waiting(read)};
}

int run_apply(const ApplyOptions& options, const ClusterChoice& choice, Terminal& terminal) {
    start_operation_result(options.dry_run, terminal);
    const auto question = ask_what_differs(options.document, choice, options.dry_run, terminal);
    if (!question) {
        return report_error(terminal, question.error());
    }
    add_to_result(question->diff, terminal);
    if (!question->stale.empty()) {
        return report_stale(*question, options.document, terminal);
    }
    if (question->declarations && !options.dry_run && exit_code_of(question->diff) == kExitDone) {
        return apply_declarations(question->coordinator, *question->declarations, options.waiting,
                                  terminal, true);
    }
    auto shown = question->preview;
    for (const auto& [is_given, option] :
         {std::pair{options.supersede, "supersede"},
          {options.allow_unavailable, "allow_unavailable"},
          {options.confirm.allow_less_security, "accept_less_security"}}) {
        if (is_given) {
            drop_lifted_refusals(shown, option);
        }
    }
    if (!options.dry_run && question->diff["refused"].empty() &&
        question->diff["not_installed"].empty()) {
        // The request reports these itself, if they still hold then.
        std::erase_if(shown.refusals,
                      [](const Objection& one) { return one.code != "CLIENT_ERRORS"; });
    }
    terminal.write(diff_page(question->diff, shown, terminal));
    report_refusals(question->diff["declarations"], terminal);
    if (const auto& refused = question->diff["refused"]; !refused.empty()) {
        terminal.failure() = {.message = refused[0].asString(), .code = {}, .next = {}};
    }
    if (const int code = exit_code_of(question->diff); code != kExitNo) {
        return code;
    }
    if (!question->diff["not_installed"].empty()) {
        return report_error(terminal, {ErrorKind::not_found,
                                       "nothing was changed: that Kafka version is not installed; "
                                       "install it for the nodes listed above",
                                       {}});
    }
    if (!question->diff["client_errors"].empty() && !options.allow_client_errors) {
        return report_error(terminal,
                            {ErrorKind::refused,
                             "nothing was changed: this change cuts off the clients listed above; "
                             "if that is intended, add --allow-client-errors",
                             "CLIENT_ERRORS"});
    }
    if (options.dry_run) {
        return report_refusal(shown, terminal);
    }
    if (!question->changes_nodes) {
        return apply_declarations(question->coordinator, *question->declarations, options.waiting,
                                  terminal);
    }
    // A refused declaration does not hold up the rest, but the exit code reports it.
    int declared = kExitDone;
    const auto declare = [&] {
        if (question->declarations) {
            declared = send_declarations(question->coordinator, *question->declarations, terminal);
        }
    };
    if (question->scale) {
        if (const auto waits =
                check_waits(options.waiting.by_default(),
                            "the declarations can only be applied after the scaling");
            !waits && question->declarations) {
            return report_error(terminal, waits.error());
        }
        const int scaled = scale_as_applied(*question->scale, options, choice, terminal);
        if (scaled == kExitDone && question->declarations) {
            return apply_declarations(question->coordinator, *question->declarations,
                                      options.waiting, terminal);
        }
        if (scaled == kExitTimedOut || terminal.failure().code == coordinator::kIncomplete) {
            declare();
        }
        return scaled;
    }
    const auto any = [&](const char* consequence) {
        return std::ranges::any_of(question->diff["changes"], [&](const Json::Value& change) {
            return change[consequence].asBool();
        });
    };
    const auto confirmed =
        confirm_change(any("may_lose_records"), any("less_secure"), options.confirm, terminal);
    if (!confirmed) {
        return report_error(terminal, confirmed.error());
    }
    auto request = question->document;
    if (const auto effect = question->diff["irreversible"].asString(); !effect.empty()) {
        if (const auto accepted =
                confirm_irreversible(effect, options.confirm.yes || options.is_final, terminal);
            !accepted) {
            return report_error(terminal, accepted.error());
        }
        request["accept_irreversible"] = true;
    }
    request["accept_loss"] = confirmed->loss;
    if (confirmed->less_security) {
        request["accept_less_security"] = true;
    }
    request["kind"] = "apply";
    request["reason"] = options.reason;
    request["allow_unavailable"] = options.allow_unavailable;
    if (options.allow_client_errors) {
        request["allow_client_errors"] = true;
    }
    request["supersede"] = options.supersede;
    // The operation waits only for ACLs that the coordinator has stored.
    if (question->adds_authorizer) {
        declare();
    }
    if (declared != kExitDone && declared != kExitRefused) {
        return declared;
    }
    const auto begin = [&](const Coordinator& coordinator) {
        auto operation = begin_operation(coordinator, request, terminal);
        if (operation && !question->adds_authorizer) {
            declare();
        }
        return operation;
    };
    const auto explain = [&](const Error& error) {
        const auto advice = offline_version_change(error, question->diff, choice);
        return advice.empty() ? report_not_begun(error, terminal)
                              : report_error(terminal, error, advice);
    };
    const int followed = run_operation(
        {.waiting = options.waiting, .begin = begin, .report_failure = explain}, choice, terminal);
    // What waited for the new configuration, such as the users of a new listener, is due now.
    if (followed == kExitDone && options.waiting.waits() && question->declarations) {
        return finish_declarations(question->coordinator, *question->declarations, options.waiting,
                                   terminal);
    }
    return followed == kExitDone ? declared : followed;
}

std::vector<CommandSpec> apply_rows() {
    return {diff_spec(), apply_spec()};
}

}  // namespace ballast::cli
