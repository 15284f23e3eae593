// `ballast overrides`: the changes that take the place of declared values.
#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/config/declaration_apply.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/topics/api_answers.hpp"

namespace ballast::cli {
namespace {

Result<int> run_override_list(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto answer, call_admin(choice, {.path = "/v1/overrides"}));
    if (read.output() != OutputFormat::table) {
        terminal.write(structured_text(answer, read.output()));
        return kExitDone;
    }
    const auto& overrides = answer["overrides"];
    Table table({{"NAME"}, {"OVERRIDE"}});
    for (const auto& entry : overrides) {
        table.add({{entry["name"].asString()}, {entry["description"].asString()}});
    }
    terminal.write(overrides.empty() ? "no declared value is overridden\n"
                                     : table.render(terminal));
    return kExitDone;
}

Result<int> run_override_drop(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& names = read.all_arguments();
    TRY(const auto report, post_admin<api::DeclarationReport>(choice, "/v1/overrides/drop",
                                                              api::OverrideNames{names}));
    for (const auto& name : names) {
        terminal.write("dropped the override " + printable(name) + "\n");
    }
    terminal.result()["dropped"] = text_array(names);
    DeclarationRounds rounds(terminal);
    rounds.show(report);
    if (const int code = rounds.report_refusals(); code != kExitDone || report.waiting.empty()) {
        return code;
    }
    print_problem(terminal, "the overrides are dropped, but some declarations are not applied yet");
    return kExitNo;
}

}  // namespace

std::vector<CommandSpec> override_rows() {
    return {
        {.path = "overrides list",
         .run = run_override_list,
         .summary = "List the changes that override declarations",
         .text =
             "If you change a declared value with a command, the API or the dashboard, the "
             "change becomes an override. It lasts until the declaration changes or you drop it.",
         .options = {output({"table", "json", "yaml"})},
         .examples = {{"ballast overrides list", "List all overrides"}},
         .exit_codes = {{0, "the result was printed"}, {3, kNoCoordinator}}},
        {.path = "overrides drop",
         .run = run_override_drop,
         .summary = "Return to the declared values",
         .text = "The declared values apply again at once, including a revoked ACL or the password "
                 "in a passwordFile. A value that could lose records is only reported, with the "
                 "line that confirms it.",
         .arguments = {{.value = value(ValueKind::text, "NAME"),
                        .help = "Name from `ballast overrides list`",
                        .many = true}},
         .options = {result_output()},
         .examples = {{"ballast overrides drop topics/orders/retention.ms",
                       "Return to the declared retention"}},
         .exit_codes = {{0, "the overrides were dropped, and the declarations are applied"},
                        {1, "there is no such override, or some declarations are not applied yet"},
                        {3, kNoCoordinator},
                        {4, "the overrides were dropped, but some declarations are refused"}}}};
}

}  // namespace ballast::cli
