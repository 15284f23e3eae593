// `ballast drift`: dynamic broker configuration that overrides the cluster configuration.
#include <json/value.h>

#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"

namespace ballast::cli {
namespace {

std::string drift_page(const Json::Value& drift, const Terminal& terminal) {
    if (drift["settings"].empty()) {
        return "no drift: no dynamic broker setting overrides the cluster configuration\n";
    }
    Table table({{"BROKERS"}, {"SETTING"}, {"EFFECTIVE"}, {"CONFIGURED"}});
    for (const auto& setting : drift["settings"]) {
        const auto node = setting["node"].asString();
        const auto document = setting["document"].asString();
        table.add({{node.empty() ? "all" : node},
                   {setting["name"].asString()},
                   {setting["value"].asString()},
                   {document.empty() ? "(default)" : document}});
    }
    return table.render(terminal);
}

int run_drift(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto drift = ask(choice, {.target = "/v1/drift"});
    if (!drift) {
        return report_error(terminal, drift.error());
    }
    print(*drift, read.output(), drift_page, terminal);
    return (*drift)["settings"].empty() ? kExitDone : kExitNo;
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

}  // namespace

std::vector<CommandSpec> drift_rows() {
    return {drift_spec()};
}

}  // namespace ballast::cli
