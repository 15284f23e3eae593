#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>

#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/jvm/broker_loggers.hpp"
#include "coordinator/cli/jvm/log_level_words.hpp"
#include "coordinator/cli/jvm/logger_output.hpp"
#include "coordinator/cli/jvm/optional_arguments.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"

namespace ballast::cli {
namespace {

namespace net = boost::asio;

// All loggers, or the one that is named and those below it.
void add_rows(const std::string& node, const std::string& logger, const Loggers& loggers,
              std::vector<LoggerRow>& rows) {
    for (const auto& [name, level] : loggers) {
        if (logger.empty() || name == logger || name.starts_with(logger + ".")) {
            rows.push_back({.node = node, .logger = name, .level = level, .before = {}});
        }
    }
}

net::awaitable<Result<void>> ask_one(const NodeIdentity& node, const LogLevelOrder& order,
                                     agent_api::Agent& agent, std::vector<LoggerRow>& rows) {
    CO_TRY(const auto before, co_await read_loggers(agent, node.id));
    if (!order.level) {
        add_rows(node.name, order.logger, before, rows);
        co_return Result<void>{};
    }
    const auto meant = loggers_meant(before, order.logger);
    if (meant.empty()) {
        co_return fail(ErrorKind::not_found,
                       fmt::format("{} has no logger '{}' and no logger below that name; run "
                                   "`ballast log-level {}` to list its loggers",
                                   node.name, order.logger, node.name));
    }
    const auto level = *order.level == "DEFAULT" ? std::nullopt : order.level;
    CO_TRY_VOID(co_await set_loggers(agent, node.id, meant, level));
    CO_TRY(auto after, co_await read_loggers(agent, node.id));
    for (const auto& logger : meant) {
        rows.push_back({.node = node.name,
                        .logger = logger,
                        .level = after[logger],
                        .before = before.at(logger)});
    }
    co_return Result<void>{};
}

Result<std::vector<NodeIdentity>> brokers_of(const ChosenNodes& chosen,
                                             const LogLevelOrder& order) {
    auto nodes = chosen.nodes;
    std::erase_if(nodes, [](const NodeIdentity& node) { return node.role != Role::kafka; });
    if (nodes.empty()) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is not a broker, and only brokers can change log levels at run "
                                "time; set `logging:` in the cluster configuration instead, then "
                                "stop the cluster and start it with `ballast up --file`",
                                order.node),
                    "WRONG_ROLE");
    }
    return nodes;
}

// Node by node: the first that fails ends it, and the rows say which were changed before.
Result<void> carry_out(const ClusterChoice& choice, const LogLevelOrder& order,
                       std::vector<LoggerRow>& rows) {
    TRY(const auto chosen,
        find_nodes(choice, order.node.empty() ? std::vector<std::string>()
                                              : std::vector<std::string>{order.node}));
    TRY(const auto agents, agents_of(chosen.folder));
    TRY(const auto brokers, brokers_of(chosen, order));
    for (const auto& node : brokers) {
        net::io_context io;  // outlives the connections that the agent's client keeps
        const auto agent = agents(node);
        Result<void> done = fail(ErrorKind::internal, "the log level request did not complete");
        net::co_spawn(
            io, ask_one(node, order, *agent, rows),
            [&done](const std::exception_ptr&, Result<void> result) { done = std::move(result); });
        io.run();
        TRY_VOID(done);
    }
    return {};
}

int run_log_level(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    std::vector<LoggerRow> rows;
    const auto order = read_log_level_words(read.all_arguments());
    const auto done =
        order ? carry_out(choice, *order, rows) : Result<void>(std::unexpected(order.error()));
    if (!rows.empty()) {
        terminal.write(render_loggers(rows, read.output(), terminal));
    }
    if (!done) {
        return report_error(terminal, done.error());
    }
    if (rows.empty()) {
        return report_error(
            terminal,
            {ErrorKind::not_found, fmt::format("no broker has a logger '{}'", order->logger), {}});
    }
    if (order->level && read.output() == OutputFormat::table) {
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
