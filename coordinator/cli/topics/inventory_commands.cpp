// `ballast export` and `ballast import`: what Kafka keeps beside records, and how to get it back.
#include <fmt/format.h>
#include <json/value.h>

#include <utility>
#include <vector>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/frame/reporting.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/host/client/document_file.hpp"
#include "coordinator/import/export_file.hpp"
#include "coordinator/inventory/inventory_json.hpp"
#include "coordinator/preview/plan_previews.hpp"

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

Result<Inventory> read_inventory_file(const std::string& file, Terminal& terminal) {
    TRY(const auto text, read_input(file));
    const auto root = parse_export(text);
    auto inventory = root ? coordinator::inventory_from_json(*root) : std::unexpected(root.error());
    if (!inventory) {
        return std::unexpected(in_context(inventory.error(), shown_name(file)));
    }
    if (const auto warning = coordinator::null_host_warning(*root); !warning.empty()) {
        print_warning(terminal, warning);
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

int report_postponed(const Json::Value& answer, Terminal& terminal) {
    if (answer["postponed"].empty()) {
        return kExitDone;
    }
    print_problem(terminal, "a part of the file was not imported; the warnings above say why");
    return kExitNo;
}

Result<int> run_import(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const bool is_dry_run = read.flag("dry-run");
    TRY(const auto wanted, read_inventory_file(read.argument(), terminal));
    AdminCall call{.method = "POST", .path = "/v1/plan/import"};
    call.body["inventory"] = to_json_value(wanted);
    if (read.flag("without-acls")) {
        call.body["inventory"].removeMember("acls");
    }
    call.body["prune"] = read.flag("prune");
    TRY(const auto plan, call_all_pages(choice, call,
                                        {"summary", "losses", "effects", "postponed",
                                         "changes.create_topics", "changes.alter_topics"}));
    std::string page;
    for (const auto& line : plan["summary"]) {
        page += printable(line.asString()) + "\n";
    }
    const bool matches = page.empty() && plan["warnings"].empty();
    terminal.write(matches ? "the cluster already matches the file\n" : page);
    terminal.result()["changes"] = plan["changes"];
    terminal.result()["dry_run"] = is_dry_run;
    terminal.result()["applied"] = false;
    terminal.result()["warnings"] = plan["warnings"];
    terminal.result()["losses"] = plan["losses"];
    print_each_warning(terminal, plan["warnings"]);
    print_each_warning(terminal, plan["losses"]);
    if (is_dry_run) {
        return kExitDone;
    }
    if (!plan["has_changes"].asBool()) {
        return report_postponed(plan, terminal);
    }
    if (weakens_security(plan) && !read.flag("allow-less-security")) {
        return report_error(
            terminal,
            {ErrorKind::refused,
             "nothing was changed: this import gives clients access that is denied, or was or may "
             "have been revoked",
             "LESS_SECURITY"},
            "add --without-acls to import everything else, or --allow-less-security to accept it");
    }
    const auto harm = harm_to_confirm(plan);
    if (!harm.empty() && !read.flag("yes") && !terminal.confirm(harm, "yes")) {
        return report_error(terminal,
                            {ErrorKind::refused, "not confirmed: nothing was changed", {}},
                            "type yes at the prompt, or pass --yes");
    }
    call.path = "/v1/import";
    accept_losses(call.body, plan, read.flag("yes"));
    const auto done = call_all_pages(choice, call, {"postponed"});
    if (!done) {
        return report_error(
            terminal, done.error(),
            "the changes made so far remain; run the same command again to continue");
    }
    print_new_warnings(terminal, plan, *done);
    terminal.result()["applied"] = true;
    terminal.write((*done)["postponed"].empty() ? "done\n" : "");
    return report_postponed(*done, terminal);
}

CommandSpec export_inventory_spec() {
    return {.path = "export",
            .run = reporting<run_export>,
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
        .run = reporting<run_import>,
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
                    {.name = "allow-less-security",
                     .value = flag(),
                     .help = "Allow revoked ACLs to return, resources to open to everyone, and "
                             "deny ACLs to be pruned"},
                    dry_run(),
                    result_output()},
        .confirms = kDoNotAsk,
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
