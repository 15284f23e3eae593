#include <fmt/format.h>

#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/jvm/log_level_words.hpp"
#include "coordinator/cli/jvm/logger_output.hpp"
#include "coordinator/cli/jvm/optional_arguments.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {
namespace {

AdminCall log_level_call(const std::string& node, const LogLevelOrder& order) {
    AdminCall call{.path = fmt::format("/v1/nodes/{}/log-levels", node)};
    if (order.level) {
        call.method = "POST";
        call.body["logger"] = order.logger;
        call.body["level"] = *order.level;
    } else if (!order.logger.empty()) {
        call.query["logger"] = order.logger;
    }
    return call;
}

// Node by node: the first that fails ends it, and the rows say which were changed before.
Result<void> carry_out(const ClusterChoice& choice, const LogLevelOrder& order,
                       std::vector<LoggerRow>& rows) {
    TRY(const auto chosen,
        find_nodes(choice, order.node.empty() ? std::vector<std::string>()
                                              : std::vector<std::string>{order.node}));
    for (const auto& node : chosen.nodes) {
        if (order.node.empty() && node.role != Role::kafka) {
            continue;
        }
        TRY(const auto answer, call_admin(choice, log_level_call(node.name, order)));
        for (const auto& logger : answer["loggers"]) {
            rows.push_back({.node = node.name,
                            .logger = logger["logger"].asString(),
                            .level = logger["level"].asString(),
                            .before = logger["before"].asString()});
        }
    }
    return {};
}

Result<int> run_log_level(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    std::vector<LoggerRow> rows;
    TRY(const auto order, read_log_level_words(read.all_arguments()));
    const auto done = carry_out(choice, order, rows);
    if (!rows.empty()) {
        terminal.write(render_loggers(rows, read.output(), terminal));
    }
    TRY_VOID(done);
    if (rows.empty()) {
        return fail(ErrorKind::not_found, fmt::format("no broker has a logger '{}'", order.logger));
    }
    if (order.level && read.output() == OutputFormat::table) {
        terminal.write_error(
            "the change lasts until the broker restarts; to make it permanent, set `logging:` in "
            "the cluster configuration\n");
    }
    return kExitDone;
}

CommandSpec log_level_spec() {
    return {
        .path = "log-level",
        .run = run_log_level,
        .summary = "Show or change the log levels of running brokers",
        .text =
            "Without LEVEL, the command shows the logger and the loggers below it. With LEVEL, it "
            "changes the level immediately, and the change lasts until the broker restarts. LEVEL "
            "is TRACE, DEBUG, INFO, WARN, ERROR, FATAL, or DEFAULT to inherit the level of the "
            "parent logger. If the broker has no logger with exactly that name, all loggers below "
            "that name are changed.",
        .arguments = {maybe_node("Broker, such as kafka-0 (default: all brokers)"),
                      optional_text("LOGGER", "Logger name, such as kafka.controller or root"),
                      optional_text("LEVEL", "New log level")},
        .options = {output({"table", "json", "yaml"})},
        .examples = {{"ballast log-level kafka-0", "List all loggers of one broker"},
                     {"ballast log-level kafka.controller DEBUG", "Change a level on all brokers"},
                     {"ballast log-level kafka-0 kafka.request.logger DEFAULT",
                      "Restore the inherited level"}},
        .exit_codes = {{0, "the levels were printed or changed"},
                       {1, "the node or logger does not exist"},
                       {3, "an agent or its broker did not respond"},
                       {4, "the node is not a broker, or the broker rejected the change"}}};
}

}  // namespace

std::vector<CommandSpec> log_level_rows() {
    return {log_level_spec()};
}

}  // namespace ballast::cli
