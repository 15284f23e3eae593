// `ballast drift`: dynamic broker configuration that overrides the cluster configuration.
#include <json/value.h>

#include "common/base/json.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/operations/operation_exit_codes.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/operations/run_operation.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"

namespace ballast::cli {
namespace {

std::string drift_page(const api::Drift& drift, const Terminal& terminal) {
    if (drift.settings.empty()) {
        return "no drift: no dynamic broker setting overrides the cluster configuration\n";
    }
    Table table({{"BROKERS"}, {"SETTING"}, {"EFFECTIVE"}, {"CONFIGURED"}});
    for (const auto& setting : drift.settings) {
        const auto& node = setting.node;
        const auto& document = setting.document;
        table.add({{node.empty() ? "all" : node},
                   {setting.name},
                   {setting.value},
                   {document.empty() ? "(default)" : document}});
    }
    return table.render(terminal);
}

int run_drift(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto drift = get<api::Drift>(choice, "/v1/drift");
    const int code = print_or_report(drift, read.output(), drift_page, terminal);
    return drift && !drift->settings.empty() ? kExitNo : code;
}

CommandSpec drift_spec() {
    return {.path = "drift",
            .run = run_drift,
            .summary = "Show dynamic configs that override cluster.yaml",
            .text =
                "Lists the dynamic broker configuration that was set outside Ballast, for example "
                "with kafka-configs. These settings override the cluster configuration. A setting "
                "that you apply through the cluster configuration is effective from then on.",
            .options = {output({"text", "json", "yaml"})},
            .examples = {{"ballast drift", "List the settings that differ"}},
            .exit_codes = {{0, "there is no drift"}, {1, "there is drift"}, {3, kNoCoordinator}}};
}

Result<int> run_drift_reset(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const api::ResetDynamicRequest request{.keys = read.all_arguments(),
                                           .reason = read.text("reason").value_or("")};
    TRY(const auto plan, api::read<api::PreviewAnswer>(
                             ask_for_preview(choice, "/v1/plan/drift/reset", api::write(request))));
    return run_change({plan.preview}, read, terminal, [&](const Accepted& accepted) {
        return run_operation({.request = api::write(granted(request, accepted, read)),
                              .waiting = read_waiting(read)},
                             choice, terminal);
    });
}

CommandSpec drift_reset_spec() {
    return with_consents(
        {.path = "drift reset",
         .run = run_drift_reset,
         .summary = "Remove dynamic configs that were set by hand",
         .text =
             "Removes the dynamic values of these settings from all brokers, so that the cluster "
             "configuration applies again, and starts the brokers that have crashed. One broker "
             "tries "
             "the configured values first, and a failure brings the removed ones back. While "
             "brokers "
             "crash, there is no trial, and it works even if no broker can start. If the KRaft "
             "quorum has died with them, the nodes first "
             "run with only their controller role.",
         .arguments = {{.value = value(ValueKind::text, "KEY"),
                        .help = "A setting that `ballast drift` lists",
                        .required = true,
                        .many = true}},
         .options = {result_output()},
         .operation = OperationSpec{.waits = Waits::by_default},
         .examples = {{"ballast drift reset log.cleaner.dedupe.buffer.size",
                       "Take back a value that crashes the brokers"}},
         .exit_codes = {{0, "the values were removed"},
                        {1, "the operation failed or was cancelled"},
                        {3, kNoCoordinator},
                        {4, "there is no such value, or its removal was not confirmed"},
                        {5, kOperationTimedOut}}},
        {Risk::loss, Risk::less_security, Risk::client_errors});
}

}  // namespace

std::vector<CommandSpec> drift_rows() {
    return {drift_spec(), drift_reset_spec()};
}

}  // namespace ballast::cli
