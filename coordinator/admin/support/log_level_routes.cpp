#include "coordinator/admin/support/log_level_routes.hpp"

#include <fmt/format.h>

#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/base/json.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/admin/support/broker_loggers.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast {
namespace {

Result<NodeIdentity> broker_in_path(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto nodes, choose_nodes(cluster.nodes, {request.http.parameters.at("name")}));
    if (nodes.front().role != Role::kafka) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is not a broker, and only brokers can change log levels at run "
                                "time; set `logging:` in the cluster configuration instead",
                                nodes.front().name),
                    "WRONG_ROLE");
    }
    return nodes.front();
}

Result<Loggers> current_loggers(const AdminCluster& cluster, const NodeIdentity& broker) {
    const auto read = [&](agent_api::Agent& agent, std::size_t /*index*/) {
        return read_loggers(agent, broker.id);
    };
    return agent_api::ask_each<Loggers>(cluster.agents, {broker}, read).front();
}

Result<AdminAnswer> get_log_levels(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto broker, broker_in_path(cluster, request));
    TRY(const auto loggers, current_loggers(cluster, broker));
    const auto logger = coordinator::text_of(request.http, "logger");
    api::LogLevels answer{.node = broker.name};
    for (const auto& [name, level] : loggers) {
        if (logger.empty() || name == logger || name.starts_with(logger + ".")) {
            answer.loggers.push_back({name, level});
        }
    }
    return AdminAnswer{api::write(answer)};
}

Result<AdminAnswer> post_log_level(const AdminCluster& cluster, const AdminRequest& request) {
    const JsonView body(request.body);
    TRY_VOID(body.only({"logger", "level"}));
    TRY(const auto logger, body.string("logger"));
    TRY(const auto word, body.string("level"));
    TRY(const auto level, check_logger_level(word));
    TRY(const auto broker, broker_in_path(cluster, request));
    TRY(const auto before, current_loggers(cluster, broker));
    const auto meant = loggers_meant(before, logger);
    if (meant.empty()) {
        return fail(ErrorKind::not_found,
                    fmt::format("{0} has no logger '{1}' and no logger below that name; run "
                                "`ballast log-level {0}` to list its loggers",
                                broker.name, logger));
    }
    const auto explicit_level = level == "DEFAULT" ? std::nullopt : std::optional(level);
    const auto set = [&](agent_api::Agent& agent, std::size_t /*index*/) {
        return set_loggers(agent, broker.id, meant, explicit_level);
    };
    TRY_VOID(agent_api::ask_each<void>(cluster.agents, {broker}, set).front());
    const auto event =
        fmt::format("set the log level of {} on {} to {}", logger, broker.name, level);
    auto after = current_loggers(cluster, broker);
    if (!after) {
        return fail(ErrorKind::unreachable,
                    fmt::format("{}, but could not read the new level ({}); check it with `ballast "
                                "log-level {} {}`",
                                event, after.error().message, broker.name, logger));
    }
    api::LogLevels answer{.node = broker.name};
    for (const auto& name : meant) {
        answer.loggers.push_back({name, (*after)[name], before.at(name)});
    }
    return AdminAnswer{api::write(answer), event};
}

}  // namespace

std::vector<AdminRoute> log_level_routes() {
    constexpr const char* kPattern = "/v1/nodes/{name}/log-levels";
    auto list = admin_route("GET", kPattern, get_log_levels, "listLogLevels",
                            "Lists the loggers of a running broker with their levels", "LogLevels");
    list.api.query = {{.name = "logger",
                       .type = coordinator::ParameterType::text,
                       .description = "Lists only this logger and the loggers below it."}};
    return {std::move(list),
            admin_route("POST", kPattern, post_log_level, "setLogLevel",
                        "Changes a log level of a running broker until the broker restarts",
                        "LogLevels", "LogLevelRequest")};
}

}  // namespace ballast
