// `ballast export` and `ballast import`: what Kafka keeps beside records, and how to get it back.
#include <fmt/format.h>
#include <json/value.h>

#include <utility>
#include <vector>

#include "common/base/collect.hpp"
#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/host/client/document_file.hpp"
#include "coordinator/import/export_file.hpp"
#include "coordinator/inventory/inventory_json.hpp"

namespace ballast::cli {
namespace {

using coordinator::Inventory;

// `before` names the operation whose saved export is wanted; empty means the current state.
Result<Json::Value> exported(const std::string& before, const ClusterChoice& choice) {
    if (!before.empty()) {
        return ask(choice, {.target = fmt::format("/v1/operations/{}/inventory", before)});
    }
    return call_admin(choice, {.path = "/v1/export"});
}

Result<Inventory> read_inventory_file(const std::string& file) {
    TRY(const auto text, read_input(file));
    const auto root = parse_export(text);
    auto inventory = root ? coordinator::inventory_from_json(*root) : std::unexpected(root.error());
    if (!inventory) {
        return std::unexpected(in_context(inventory.error(), shown_name(file)));
    }
    return inventory;
}

Result<int> run_export(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto inventory, exported(read.text("before").value_or(""), choice));
    // The export is the result itself, without "ok", so that `ballast import` can read it.
    terminal.write_result(terminal.format() == OutputFormat::yaml
                              ? structured_text(inventory, OutputFormat::yaml)
                              : to_json(inventory, true) + "\n");
    return kExitDone;
}

int report_postponed(const api::ImportResult& answer, Terminal& terminal) {
    if (answer.postponed->empty()) {
        return kExitDone;
    }
    print_problem(terminal, "a part of the file was not imported; the warnings above say why");
    return kExitNo;
}

Result<int> run_import(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto wanted, read_inventory_file(read.argument()));
    AdminCall call{.method = "POST", .path = "/v1/plan/import"};
    call.body["inventory"] = to_json_value(wanted);
    if (read.flag("without-acls")) {
        call.body["inventory"].removeMember("acls");
    }
    call.body["prune"] = read.flag("prune");
    TRY(const auto pages, call_all_pages(choice, call,
                                         {"summary", "losses", "effects", "postponed",
                                          "changes.create_topics", "changes.alter_topics"}));
    TRY(const auto plan, api::read<api::ImportResult>(pages));
    add_to_result(pick_members(pages, {"changes", "warnings", "losses", "applied"}), terminal);
    // The pages together make the preview.
    Preview preview{
        .summary = plan.summary, .warnings = plan.warnings, .changes_nothing = !plan.has_changes};
    add_effects(preview, to_vector(*plan.effects, effect_of_message));
    preview.effects = *plan.effects;
    if (plan.summary.empty() && plan.warnings.empty()) {
        preview.summary = {"the cluster already matches the file"};
    }
    if (std::ranges::any_of(*plan.effects, [](const auto& one) {
            return *one.needs_consent && !one.risk.is_set();
        })) {
        return std::unexpected(outdated_for_consents());
    }
    const auto code = run_change({preview}, read, terminal, [&](const Accepted& accepted) {
        call.path = "/v1/import";
        if (!accepted.empty()) {
            call.body["accept_effects"] = json_array(accepted, &api::Effect::id);
        }
        const auto done = api::read<api::ImportResult>(call_all_pages(choice, call, {"postponed"}));
        if (!done) {
            return report_error(
                terminal, done.error(),
                "the changes made so far remain; run the same command again to continue");
        }
        print_new_warnings(done->warnings, plan.warnings, terminal);
        terminal.result()["applied"] = true;
        terminal.write(done->postponed->empty() ? "done\n" : "");
        return report_postponed(*done, terminal);
    });
    if (!code && code.error().advice.contains(row_of(Risk::less_security).member)) {
        return report_error(terminal, code.error(), "add --without-acls to import everything else");
    }
    return code && preview.changes_nothing && !read.flag("dry-run")
               ? report_postponed(plan, terminal)
               : code;
}

CommandSpec export_inventory_spec() {
    return {.path = "export",
            .run = run_export,
            .summary = "Export topics, configs, quotas and ACLs as JSON",
            .text =
                "Prints the metadata that Kafka stores, without records, internal topics, "
                "replication throttles or secrets. The coordinator also saves an export before "
                "each operation.",
            .options = {{.name = "before",
                         .value = value(ValueKind::text, "OPERATION"),
                         .help = "Print the export that was saved before this operation"},
                        output({"json", "yaml"})},
            .examples = {{"ballast export >before.json", "Save the current state"},
                         {"ballast export --before apply-7 | ballast import -",
                          "Restore the state from before apply-7"}},
            .exit_codes = {{0, "the export was printed"},
                           {1, "there is no such operation, or its export is no longer kept"},
                           {3, "no broker is reachable, or the coordinator is unreachable"}}};
}

CommandSpec import_inventory_spec() {
    return {
        .path = "import",
        .run = run_import,
        .summary = "Restore topics, configs, quotas and ACLs",
        .text =
            "Compares FILE with the cluster, shows the differences and applies them. Missing "
            "topics are recreated empty. Anything that is not in FILE is kept, unless you add "
            "--prune. Replication throttles are never changed.\nThe command asks before it loses "
            "records, adds partitions, locks clients out or ends an override.",
        .arguments = {{.value = value(ValueKind::file, "FILE"),
                       .help = "The output of `ballast export`, or - for standard input"}},
        .options = {{.name = "prune",
                     .value = flag(),
                     .help = "Also remove quotas, ACLs and configs that are not in FILE"},
                    {.name = "without-acls", .value = flag(), .help = "Leave all ACLs as they are"},
                    dry_run(),
                    result_output()},
        .confirms =
            "Confirm new partitions, pruned ACLs and ended overrides; it accepts no loss of "
            "records",
        .risks = {Risk::loss, Risk::less_security, Risk::unavailable, Risk::lockout},
        .examples = {{"ballast import before.json --dry-run", "Show what an import would change"}},
        .exit_codes = {{0, "the import is done, or there are no changes"},
                       {1, "the file cannot be read, or a part of it cannot be imported now"},
                       {3, "no broker is reachable"},
                       {4, "Kafka refused a change, or the import was not confirmed"}}};
}

}  // namespace

std::vector<CommandSpec> inventory_rows() {
    return {export_inventory_spec(), import_inventory_spec()};
}

}  // namespace ballast::cli
