// `ballast diff` and `ballast apply`: another document for a cluster that runs.
#include "coordinator/cli/config/apply_command.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/collect.hpp"
#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/document/members.hpp"
#include "common/document/security_mode.hpp"
#include "coordinator/admin/declared/declared_state.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/config/apply_options.hpp"
#include "coordinator/cli/config/declaration_apply.hpp"
#include "coordinator/cli/config/document_edit.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/operation_exit_codes.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/cli/scaling/scale_command.hpp"
#include "coordinator/host/client/document_file.hpp"
#include "coordinator/plan/changes/revision_text.hpp"
#include "coordinator/plan/changes/stale_revision.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

struct FileQuestion {
    Coordinator coordinator;
    api::DiffRequest request;
    api::Diff diff;
    std::optional<document::Declarations> declared;  // if they are sent
    std::vector<std::string> told;  // These warnings were printed with their place in the file.
    std::string stale;              // This says which newer changes the file would overwrite.
};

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
                                         const NumberedDocument& present, FileQuestion& question,
                                         Terminal& terminal) {
    auto& told = question.told;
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
        const auto first_line = std::string_view(file.text).substr(0, file.text.find('\n'));
        if (const auto at = first_line.find(kNamesDeclarations);
            named != 0 && at != std::string_view::npos && choice.against == 0) {
            constexpr std::size_t kDigits = 64;
            question.request.against_declarations =
                std::string(first_line.substr(at + kNamesDeclarations.size(), kDigits));
        }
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

Result<FileQuestion> ask_what_differs(const DocumentChoice& document, const ClusterChoice& choice,
                                      bool validates, Terminal& terminal) {
    FileQuestion question;
    auto& request = question.request;
    TRY(question.coordinator, coordinator_of(choice));
    TRY(auto present, present_document(question.coordinator));
    auto& stored = present.document.declared;
    TRY(stored, present_declarations(question.coordinator));
    stored.is_given = false;
    request.against_declarations = digest_of(stored);
    TRY(const auto wanted, wanted_document(document, choice, present, question, terminal));
    request.document = revision_text(wanted.of, "", document::to_yaml(wanted.document));
    if (const int against = present.of != 0 ? present.of : wanted.of; against != 0) {
        request.against = against;
    }
    // A file is applied even if it is stored already, because Kafka may still differ from it.
    const auto& declared = wanted.document.declared;
    const bool is_own_file = declared.is_given && !document.is_edited_copy;
    if (is_own_file || digest_of(declared) != digest_of(stored)) {
        TRY_VOID(is_own_file ? Result<void>() : check_declarations_current(question.coordinator));
        question.declared = declared;
        request.document += (declared.empty() ? "topics: []\n" : "") + document::to_yaml(declared);
    }
    request.validate = validates;
    auto diff = api::read<api::Diff>(ask_coordinator(question.coordinator,
                                                     {.method = "POST",
                                                      .target = "/v1/plan/apply",
                                                      .body = to_json(api::write(request)),
                                                      .only_reads = true},
                                                     kTwoPasses));
    if (!diff && diff.error().code == "CHANGED_MEANWHILE" &&
        *request.against_declarations != digest_of(stored)) {
        diff.error().message += fmt::format(
            ". Merge the newer declarations, and apply the file with `--against {}`, which "
            "overwrites "
            "whatever you did not merge",
            present.of);
    }
    TRY(question.diff, std::move(diff));
    std::erase_if(question.diff.preview.edit().warnings, [&](const std::string& warning) {
        return std::ranges::any_of(question.told,
                                   [&](const auto& one) { return warning.ends_with(one); });
    });
    if (const auto& base = question.diff.base; base.is_set()) {
        question.stale = coordinator::why_stale(
            {.number = wanted.of,
             .file = document.against != 0 ? "" : shown_name(document.file),
             .current = base->current},
            base->not_compared.empty() ? Result<api::Names>(base->overwritten)
                                       : fail(ErrorKind::refused, base->not_compared));
    }
    return question;
}

int report_stale(const FileQuestion& question, const DocumentChoice& document, Terminal& terminal) {
    // The values of --set may be secrets, so they are not repeated.
    const bool is_one_file = document.set.empty() && !document.file.empty() && document.file != "-";
    return report_error(
        terminal,
        {ErrorKind::refused,
         fmt::format("{}. Merge the newer changes first (`ballast revisions show` prints the "
                     "current configuration). Then repeat this command with `--against {}`, which "
                     "overwrites whatever you did not merge",
                     question.stale, *question.request.against),
         "CHANGED_MEANWHILE"},
        is_one_file ? "ballast diff " + document.file.string() : "ballast revisions show");
}

int report_not_applied(Error error, const api::Diff& diff, const ClusterChoice& choice,
                       Terminal& terminal) {
    error.kind = error.code == "KAFKA_MISSING" ? ErrorKind::not_found : error.kind;
    // A rolling restart needs a broker that serves. Without one, a cluster on this machine changes
    // its version by `down` and `up`.
    const auto folder = find_cluster(choice.name, choice.dir);
    const auto version = std::ranges::find(diff.changes, "kafka.version", &api::DiffChange::key);
    return error.code == kNotKnown && version != diff.changes.end() && folder &&
                   check_is_local(*folder, LocalCommand::up)
               ? report_error(
                     terminal, error,
                     "if no broker can start, run `ballast down`, then `ballast up --kafka " +
                         *version->new_ + "`")
               : report_refused(error, terminal);
}

// The coordinator orders the parts of the file, and finishes them even if this command is killed.
Result<int> send_file(const FileQuestion& question, const Accepted& accepted, const Reader& read,
                      const ClusterChoice& choice, Terminal& terminal) {
    const auto request =
        granted(api::FileRequest{.document = question.request.document,
                                 .against = question.request.against,
                                 .against_declarations = question.request.against_declarations,
                                 .reason = read.text("reason").value_or(""),
                                 .supersede = read.flag("supersede")},
                accepted, read);
    const auto waiting = read_waiting(read);
    const auto& scale = question.diff.scale->plan;
    // A scaling writes bundles before its request.
    auto obstacles = scale.is_set() ? *question.diff.preview : Preview();
    std::erase_if(obstacles.refusals, refuses_one_declaration);
    TRY_VOID(check_not_refused(obstacles));
    std::optional<Result<api::FileResult>> result;
    DeclarationRounds declarations(terminal);
    declarations.skip_notes_of(*question.diff.declarations);
    const auto send = [&](const Coordinator& server) -> Result<api::Operation> {
        result = api::read<api::FileResult>(
            post_once(server, "/v1/apply", api::write(request), kTwoPasses));
        TRY(const auto answer, *result);
        if (answer.declarations.is_set()) {
            declarations.show(*answer.declarations);
        }
        return answer.operation.is_set() ? Result<api::Operation>(*answer.operation)
                                         : fail(ErrorKind::not_found, "");
    };
    const auto explain = [&](const Error& error) {
        return result && *result ? kExitDone
                                 : report_not_applied(error, question.diff, choice, terminal);
    };
    const OperationRun run{.waiting = waiting, .begin = send, .report_failure = explain};
    TRY(const int code, scale.is_set() ? carry_out_scale(*scale, {}, run, choice, terminal)
                                       : run_operation(run, choice, terminal));
    if (code != kExitDone || !question.declared || !(*result)->declarations.is_set()) {
        return code;
    }
    // What waited for the operation, such as the users of a new listener, is due now.
    const bool has_followed =
        (*result)->operation.is_set() && (scale.is_set() ? waiting.by_default() : waiting).waits();
    return declarations.finish(question.coordinator, *question.declared, has_followed, waiting,
                               question.diff.changes.empty());
}

DocumentChoice document_choice(const Reader& read) {
    const auto& files = read.all_arguments();
    return {.file = files.empty() ? read.text("file").value_or("") : files.front(),
            .set = read.texts("set"),
            .against = read.integer("against").value_or(0)};
}

Result<int> run_diff(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto question, ask_what_differs(document_choice(read), choice, true, terminal));
    const auto& diff = question.diff;
    if (!question.stale.empty()) {
        print_warning(terminal, question.stale);
    }
    terminal.write(is_structured(read.output())
                       ? structured_text(api::write(diff), read.output())
                       : terminal.suggested(preview_page(*diff.preview, terminal)));
    if (!question.stale.empty() || !diff.refused.empty() || !diff.declarations->refused.empty()) {
        return kExitRefused;
    }
    return diff.preview->changes_nothing                           ? kExitDone
           : diff.changes.empty() && !*diff.declarations->compared ? kExitUnreachable
                                                                   : kExitNo;
}

int run_apply_command(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    return run_apply(document_choice(read), read, choice, terminal);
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
            "current one.\nOne file can change the settings, the number of nodes of one role, and "
            "the "
            "declared topics, users, ACLs and quotas. The coordinator applies all of it, even if "
            "this "
            "command is interrupted. "
            "A file that has none of these keys leaves the declarations as they are.\nA file from "
            "`ballast revisions show` names its revision in its first "
            "line. If applying it would overwrite changes that were made since that revision, it "
            "is refused until you confirm the current revision with --against.",
        .arguments = {one_document()},
        .options = {file_option(),
                    set_option(),
                    against_option(),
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
    return with_consents(std::move(command));
}

}  // namespace

int run_apply(const DocumentChoice& document, const Reader& read, const ClusterChoice& choice,
              Terminal& terminal) {
    const bool is_dry_run = read.flag("dry-run");
    start_operation_result(is_dry_run, terminal);
    const auto question = ask_what_differs(document, choice, is_dry_run, terminal);
    if (!question) {
        return report_error(terminal, question.error());
    }
    const auto& diff = question->diff;
    add_to_result(api::write(diff), terminal);
    if (!question->stale.empty()) {
        return report_stale(*question, document, terminal);
    }
    if (const auto& scale = *diff.scale; scale.plan.is_set()) {
        describe_scale(*scale.plan, parse_role(scale.role).value_or(Role::kafka), scale.replicas,
                       terminal);
    }
    const auto code = run_change({.preview = *diff.preview,
                                  .is_one_page = true,
                                  .is_sent_anyway = diff.declarations.is_set()},
                                 read, terminal, [&](const Accepted& accepted) {
                                     return send_file(*question, accepted, read, choice, terminal);
                                 });
    if (!code || !is_dry_run) {
        return code ? *code : report_not_applied(code.error(), diff, choice, terminal);
    }
    if (diff.changes.empty() && !diff.declarations->compared.optional().value_or(true)) {
        return report_error(
            terminal,
            {ErrorKind::unreachable, "the declarations could not be compared with Kafka", {}});
    }
    // A dry run is also the check of the clients before an upgrade.
    auto of_clients = to_vector(*diff.preview->effects, effect_of_message);
    std::erase_if(of_clients, [](const guard::Effect& one) {
        return one.risk() != Risk::client_errors && one.risk() != Risk::lockout;
    });
    const auto checked = guard::check_risks(of_clients, read_consent(read));
    return checked ? *code : report_refused(checked.error(), terminal);
}

std::vector<CommandSpec> apply_rows() {
    return {diff_spec(), apply_spec()};
}

}  // namespace ballast::cli
