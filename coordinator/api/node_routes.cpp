#include "coordinator/api/node_routes.hpp"

#include "common/agent_api/at_once.hpp"
#include "common/base/advice.hpp"
#include "common/base/json.hpp"
#include "common/cluster/operator_access.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/admin/node_choice.hpp"
#include "coordinator/api/answers.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/operation_requests.hpp"
#include "coordinator/api/preview_routes.hpp"
#include "coordinator/api/route_guards.hpp"
#include "coordinator/operations/journal/outdated.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/requested_stop.hpp"

namespace ballast::coordinator {
namespace {

using agent_api::Verb;

struct NodeCommandBody {
    std::string reason;
    StopPolicy policy;
};

Result<NodeCommandBody> read_node_command(const http::Request& request) {
    TRY(const auto root, parse_json(request.body.empty() ? "{}" : request.body));
    TRY_VOID(api::read_request<api::NodeCommandRequest>(root));
    TRY(const auto consent, guard::read_consent(root));
    TRY(const auto reason, read_reason(JsonView(root)));
    return NodeCommandBody{
        fmt::format("{} (by {})", reason.empty() ? "requested through the API" : reason,
                    request.peer.name),
        StopPolicy::of(consent)};
}

struct Reservation {
    StopRequest stop;
    bool is_preview = false;
};

Result<Reservation> read_reservation(const http::Request& request) {
    TRY(const auto root, parse_json(request.body));
    TRY(const auto body, api::read_request<api::StopReservationRequest>(root));
    if (body.nodes.empty()) {
        return fail(ErrorKind::invalid, "/nodes: must name at least one node");
    }
    TRY(const auto consent, guard::read_consent(root));
    return Reservation{
        {.nodes = body.nodes, .restarts = *body.restart, .policy = StopPolicy::of(consent)},
        *body.dry_run};
}

// After a yes, the nodes count as down for other requests, even before the view shows that. An
// operation does not see such a reservation, so none is given while one restarts nodes.
StopVerdict reserve_stop(ApiParts& parts, const ClusterView& view, const StopRequest& request,
                         bool is_preview = false) {
    for (const auto& operation : std::as_const(parts.operations).book().all()) {
        if (acts(operation.state) && row_of(operation.work.kind).turns.ends_jvm &&
            !judge_requested_stop(view, request).is_harmless) {
            return {.stop = conclude({.nodes = request.nodes,
                                      .blockers = {{.code = "OPERATION_ACTIVE",
                                                    .message = fmt::format(
                                                        "{0} is restarting nodes; let it finish, "
                                                        "or run `ballast operations pause {0}`",
                                                        operation.id)}}})};
        }
    }
    auto unchanged = parts.departures;
    return (is_preview ? unchanged : parts.departures).reserve(view, request, parts.clock.steady());
}

Result<void> check_no_operation_runs(const ApiParts& parts, const ClusterView& view,
                                     const StopRequest& request) {
    for (const auto& operation : std::as_const(parts.operations).book().all()) {
        if (acts(operation.state) && !judge_requested_stop(view, request).is_harmless) {
            return fail(ErrorKind::refused,
                        fmt::format("{} is running; let it finish or pause it first", operation.id),
                        "OPERATION_ACTIVE");
        }
    }
    return {};
}

boost::asio::awaitable<http::Response> post_stop_reservation(ApiParts& parts,
                                                             http::Request request) {
    const auto wanted = read_reservation(request);
    if (!wanted) {
        co_return http::error_response(wanted.error());
    }
    co_await parts.catch_up();
    const auto view = parts.view();
    if (!view) {
        co_return no_view();
    }
    for (const auto& node : view->nodes) {
        const bool stops =
            !wanted->stop.restarts && std::ranges::count(wanted->stop.nodes, node.name) > 0;
        if (const auto may = stops ? check_agent_version(node, *view) : Result<void>(); !may) {
            co_return http::error_response(may.error());
        }
    }
    const auto verdict = reserve_stop(parts, *view, wanted->stop, wanted->is_preview);
    api::StopVerdict out{.may_stop = may_stop_answer(
                             *view, {parts.clock.steady(), parts.clock.wall()}, verdict.stop),
                         .harmless = verdict.is_harmless,
                         .excusable = verdict.is_excusable,
                         .settling = verdict.is_settling};
    if (wanted->is_preview && !wanted->stop.restarts) {
        auto preview = stop_preview(*view, wanted->stop.nodes, verdict);
        // A browser cannot reach the agents, and the route that stops a node for it is stricter.
        if (const auto may = check_no_operation_runs(parts, *view, wanted->stop);
            !may && request.peer.is_session && preview.refusals.empty()) {
            add_objection(preview, may.error());
        }
        out.preview = std::move(preview);
    }
    co_return message_response(out);
}

Result<void> check_and_reserve(ApiParts& parts, const ClusterView& view,
                               const StopRequest& request) {
    TRY_VOID(check_no_operation_runs(parts, view, request));
    const auto [verdict, is_harmless, is_excusable, is_settling] =
        reserve_stop(parts, view, request);
    if (verdict.answer == Answer::yes) {
        return {};
    }
    auto message = request.nodes.front() + " cannot be stopped safely now";
    for (const auto& blocker : verdict.blockers) {
        message += fmt::format("; {} ({})", blocker.message, blocker.code);
    }
    const Error error{ErrorKind::refused, message,
                      verdict.answer == Answer::no ? "NOT_SAFE" : "NOT_KNOWN"};
    return std::unexpected(is_excusable ? lifted_by(error, Risk::unavailable) : error);
}

Result<agent_api::Command> checked_node_command(ApiParts& parts, Verb verb, const std::string& name,
                                                const NodeCommandBody& body) {
    const auto view = parts.view();
    const auto* const node = view ? find_node(*view, name) : nullptr;
    if (node == nullptr || !is_fresh(*view, node->heard)) {
        return fail(ErrorKind::refused, fmt::format("the agent of {} is not responding", name),
                    "NOT_KNOWN");
    }
    TRY_VOID(check_state_current(*view));  // Agents do not fence an operator's certificate.
    auto command = agent_api::make_command(verb, body.reason);
    if (verb == Verb::stop) {
        TRY_VOID(check_agent_version(*node, *view));
        TRY_VOID(check_and_reserve(parts, *view, {.nodes = {name}, .policy = body.policy}));
        command.stopped_for = "";
        if (!node->incarnation.empty()) {
            command.expected_incarnation = node->incarnation;
        }
    }
    return command;
}

boost::asio::awaitable<Result<api::NodeCommand>> command_node(ApiParts& parts, Verb verb,
                                                              http::Request request) {
    const auto name = request.parameters.at("name");
    CO_TRY(const auto body, read_node_command(request));
    Result<agent_api::Agents> agents;
    Result<std::vector<NodeIdentity>> nodes;
    CO_TRY_VOID(co_await parts.administer([&](const AdminCluster& cluster) {
        nodes = choose_nodes(cluster.nodes, {name});
        // An agent lets only an operator start a node that was stopped on purpose. A stop needs the
        // same certificate, so that the coordinator never stops a node that it cannot start.
        agents = operator_agents(cluster.folder);
        // The node's events name whoever the certificate names.
        if (agents && request.peer.name != kDefaultOperator) {
            agents =
                agents_as_temporary_operator(cluster.folder, request.peer.name).value_or(*agents);
        }
        return std::string();
    }));
    if (!nodes || !agents) {
        co_return std::unexpected(nodes ? agents.error() : nodes.error());
    }
    co_await parts.catch_up();
    CO_TRY(const auto command, checked_node_command(parts, verb, name, body));
    Result<agent_api::CommandState> state;
    const auto checked = parts.clock.steady();
    CO_TRY_VOID(co_await parts.administer([&](const AdminCluster& cluster) {
        cluster.name_caller(request.peer.name);
        // An operation could begin while the command waits for a worker thread.
        if (verb == Verb::stop && parts.clock.steady() - checked > std::chrono::milliseconds{250}) {
            state = fail(ErrorKind::refused,
                         "the coordinator is busy, so its safety check is out of date; try again",
                         "NOT_KNOWN");
            return std::string();
        }
        state = agent_api::give_orders(*agents, {{nodes->front(), command}}).front();
        return !state && state.error().kind == ErrorKind::refused
                   ? std::string()
                   : fmt::format("asked {} to {}: {}", name, to_string(verb), body.reason);
    }));
    if (!state || state->state == "failed") {
        if (verb == Verb::stop && (state || state.error().kind == ErrorKind::refused)) {
            parts.departures.withdraw(name);
        }
        co_return state ? fail(ErrorKind::refused, state->message, "NOT_CARRIED_OUT")
                        : std::unexpected(state.error());
    }
    co_return api::NodeCommand{name};
}

template <Verb Wanted>
boost::asio::awaitable<http::Response> post_node_command(ApiParts& parts, http::Request request) {
    const auto answer = co_await command_node(parts, Wanted, std::move(request));
    co_return answer ? message_response(*answer, 202) : http::error_response(answer.error());
}

}  // namespace

std::vector<ApiOperation> make_node_rows(ApiParts& parts) {
    std::vector rows{
        api_row(
            parts, "POST", "/v1/nodes/{name}/stop", post_node_command<Verb::stop>, "stopNode",
            "Stops a node and keeps it stopped. If the node serves somebody, that is refused "
            "unless `/v1/may-stop` answers "
            "yes and no operation is running; `allow_unavailable` excuses what can never be spared",
            "NodeCommand"),
        api_row(parts, "POST", "/v1/nodes/{name}/start", post_node_command<Verb::start>,
                "startNode",
                "Starts a node that is stopped or blocked. Its pre-start checks still run",
                "NodeCommand"),
        api_row(parts, "POST", "/v1/nodes/{name}/hold", post_node_command<Verb::hold>, "holdNode",
                "Puts a node on hold, so that nothing starts, stops or restarts its JVM",
                "NodeCommand"),
        api_row(parts, "POST", "/v1/nodes/{name}/release", post_node_command<Verb::release>,
                "releaseNode",
                "Releases the hold on a node. If the node should be running, it is started",
                "NodeCommand")};
    for (auto& row : rows) {
        row.path = {{.name = "name", .description = "The name of the node."}};
        row.body = "NodeCommandRequest";
        row.is_body_optional = true;
        row.status = 202;
        row.refusals = {409, 502};
        row.route.deadline = std::chrono::seconds{30};
    }
    auto& reservation = rows.emplace_back(
        api_row(parts, "POST", "/v1/stop-reservations", post_stop_reservation, "reserveStop",
                "Checks a stop or restart that the caller sends to the agents itself, as `ballast "
                "node stop` does. After a yes, the nodes count as down for other requests, for 35 "
                "seconds if they keep serving",
                "StopVerdict"));
    reservation.body = "StopReservationRequest";
    reservation.needs_view = true;
    reservation.refusals = {};
    return rows;
}

}  // namespace ballast::coordinator
