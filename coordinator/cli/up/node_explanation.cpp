#include "coordinator/cli/up/node_explanation.hpp"

#include <fmt/format.h>

#include "common/base/display_width.hpp"
#include "common/base/text.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/progress.hpp"

namespace ballast::cli {

void explain_node(const NodeWatch& node, const ClusterStart& start, Processes& processes,
                  Terminal& terminal) {
    print_problem(terminal, fmt::format("{}: {}", node.name, describe(node)));
    if (node.report && node.report->state == node_state::kHeld && !node.report->next_step.empty()) {
        terminal.write_error("    next: " + printable(node.report->next_step) + "\n");
    }
    const auto folder = start.folder().node(node.name);
    if (!node.report || node.report->run_wanted()) {
        const auto outcomes = processes.run({{{start.agent_binary(), "logs", "--node-dir",
                                               folder.root, "--level", "WARN", "--tail", "1"}}},
                                            [] { return false; });
        const auto text = outcomes[0] && outcomes[0]->status == 0 ? trim(outcomes[0]->output) : "";
        if (!text.empty()) {  // without the stack trace that may follow
            terminal.write_error(
                fmt::format("    {}\n", printable(text.substr(0, text.find('\n')))));
        }
    }
    if (node.init_status || !node.report) {
        const auto log = node.init_status ? folder.init_log() : folder.agent_log();
        terminal.write_error("    see " + log.string() + "\n");
    }
}

}  // namespace ballast::cli
