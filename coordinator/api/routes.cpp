#include "coordinator/api/routes.hpp"

#include <json/json.h>

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <iterator>
#include <optional>

#include "common/http/envelope.hpp"
#include "coordinator/api/acl_observation_routes.hpp"
#include "coordinator/api/admin_rows.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/client_load_routes.hpp"
#include "coordinator/api/document_routes.hpp"
#include "coordinator/api/log_routes.hpp"
#include "coordinator/api/maintenance_routes.hpp"
#include "coordinator/api/may_stop_route.hpp"
#include "coordinator/api/node_routes.hpp"
#include "coordinator/api/openapi.hpp"
#include "coordinator/api/operation_requests.hpp"
#include "coordinator/api/operation_routes.hpp"
#include "coordinator/api/page_routes.hpp"
#include "coordinator/api/preview_routes.hpp"
#include "coordinator/api/revision_routes.hpp"
#include "coordinator/api/route_guards.hpp"
#include "coordinator/api/setting_routes.hpp"
#include "coordinator/api/usage_routes.hpp"
#include "coordinator/operations/journal/roll_options_json.hpp"
#include "coordinator/operations/stalls.hpp"
#include "coordinator/plan/changes/birth.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/preview/plan_previews.hpp"
#include "coordinator/reconcile/gate/gate_preview.hpp"
#include "coordinator/reconcile/gate/version_change.hpp"
#include "coordinator/reconcile/recovery_plan.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;
using http::Request;
using http::Response;

constexpr std::size_t kMostTopics = 1000;
constexpr std::size_t kPlanBody = std::size_t{128} << 10U;
constexpr std::string_view kMetricsType = "text/plain; version=0.0.4; charset=utf-8";

Moment now_of(const ApiParts& parts) {
    return {parts.clock.steady(), parts.clock.wall()};
}

using OfView = Response (*)(const ClusterView&, Moment, const Request&);

Response answer_over_view(ApiParts& parts, OfView answer, const Request& request) {
    const auto view = parts.view();
    return view ? answer(*view, now_of(parts), request) : no_view();
}

// The metadata of a cluster at rest can be some seconds old.
bool is_at_rest(const ApiParts& parts) {
    const auto view = parts.view();
    return view && view->is_at_rest;
}

net::awaitable<Response> catch_up_and_answer(ApiParts& parts, OfView answer, Request request) {
    co_await parts.catch_up();
    co_return answer_over_view(parts, answer, request);
}

net::awaitable<Response> get_health(ApiParts& parts, Request request) {
    if (flag(request, "catch_up")) {
        co_await parts.catch_up();
    } else if (is_at_rest(parts)) {
        // This answer must not wait, but a caller that polls gets current ones from now on.
        net::co_spawn(co_await net::this_coro::executor, parts.catch_up(), net::detached);
    }
    const auto view = parts.view();
    if (!view) {
        co_return no_view();
    }
    auto answer = health_answer(
        *view, now_of(parts),
        operation_health(parts.operations.book().active(), parts.operations.last_step()));
    answer.coordinator_version = parts.version;
    answer.coordinator_sha256 = parts.sha256;
    co_return message_response(answer);
}

http::Handler over_view(ApiParts& parts, OfView answer) {
    return [&parts, answer](const Request& request) {
        return is_at_rest(parts) ? catch_up_and_answer(parts, answer, request)
                                 : answer_now(answer_over_view(parts, answer, request));
    };
}

// Which topics are in trouble is not told of a time before the trouble.
Response get_topics(const ClusterView& view, Moment moment, const Request& request) {
    if (!has_fresh_metadata(view)) {
        const auto lack = missing_facts(view).front();
        return http::error_response(503, lack.code, lack.message);
    }
    return message_response(
        topics_answer(view, moment,
                      {.under_replicated = flag(request, "under_replicated"),
                       .at_min_isr = flag(request, "at_min_isr"),
                       .under_min_isr = flag(request, "under_min_isr"),
                       .unavailable = flag(request, "unavailable"),
                       .limit = static_cast<std::size_t>(integer_or(request, "limit", 100)),
                       .after = text_of(request, "after")}));
}

// Nothing: it is a node of the cluster.
std::optional<Response> refuse_stranger(const ClusterView* view, const http::Peer& peer) {
    if (view == nullptr) {
        return no_view();
    }
    if (find_node(*view, peer.name) == nullptr) {
        return http::error_response(
            403, "NOT_A_NODE",
            "only a node of this cluster can send this request, and only about itself");
    }
    return std::nullopt;
}

// A broker leaves the list of nodes before its pod ends, and can get replicas in between.
bool is_removed_broker(const ClusterView* view, const http::Peer& peer) {
    return view != nullptr && peer.role == http::Role::node &&
           std::ranges::any_of(view->kafka.partitions.brokers(), [&](std::int32_t id) {
               return peer.name == "kafka-" + std::to_string(id);
           });
}

net::awaitable<Response> post_departure(ApiParts& parts, Request request) {
    co_await parts.catch_up();
    const auto view = parts.view();
    if (auto refused = refuse_stranger(view.get(), request.peer);
        refused && !is_removed_broker(view.get(), request.peer)) {
        co_return *std::move(refused);
    }
    const auto moment = now_of(parts);
    co_return message_response(may_stop_answer(
        *view, moment, parts.departures.ask(*view, request.peer.name, moment.steady)));
}

RowAnswer get_rack(ApiParts& parts, Request request) {
    if (auto refused = refuse_stranger(parts.view().get(), request.peer)) {
        co_return *std::move(refused);
    }
    CO_TRY(const auto rack, co_await parts.rack_of(request.peer.name));
    co_return message_response(api::Rack{rack});
}

RowAnswer get_birth(ApiParts& parts, Request request) {
    const auto view = parts.view();
    if (auto refused = refuse_stranger(view.get(), request.peer)) {
        co_return *std::move(refused);
    }
    CO_TRY(bool birth, judge_birth(*view, find_node(*view, request.peer.name)->role));
    // Even if every broker has lost its disk, their quorum lives on in the dedicated controllers.
    if (birth && parts.document) {
        CO_TRY(const auto present, co_await parts.document());
        birth = !is_splitting(present);
    }
    co_return message_response(api::Birth{birth});
}

net::awaitable<Response> post_roll_plan(ApiParts& parts, Request request) {
    const auto options = parse_plan_request(request.body);
    if (!options) {
        co_return options.error();
    }
    const auto upgrade = co_await check_upgrade_roll(parts, *options);
    if (!upgrade) {
        co_return refusal_response({.error = upgrade.error()});
    }
    co_await parts.catch_up();
    const auto view = parts.view();
    if (!view) {
        co_return no_view();
    }
    auto answer = plan_answer(*view, now_of(parts), *options, *upgrade);
    auto& preview = answer.preview.edit() = roll_preview(answer);
    add_obstacles(parts, asked_by(request.peer, {.kind = OperationKind::roll, .options = *options}),
                  request.body, preview);
    co_return message_response(answer);
}

net::awaitable<Response> post_login_link(ApiParts& parts, Request request) {
    // An operator could also create a token that has this right.
    const bool reads_records = flag(request, "read_records");
    if (reads_records && request.peer.role < http::Role::operator_ && !request.peer.reads_records) {
        co_return http::error_response(
            403, "FORBIDDEN", "only an operator can give a login the right to read records");
    }
    co_return message_response(
        api::LoginLink{.path = "/login?once=" + parts.access.make_link(request, reads_records),
                       .expires_in_seconds = Sessions::kLinkLife / std::chrono::seconds{1}},
        201);
}

net::awaitable<Response> get_metrics(ApiParts& parts, Request /*request*/) {
    co_return Response{
        .content_type = std::string(kMetricsType),
        .body = parts.metrics.text(parts.view().get(), now_of(parts), parts.events.subscribers(),
                                   {parts.operations.book(), parts.operations.last_step()}) +
                consumer_metrics(parts.usage.lag) + parts.usage.mirror_metrics};
}

net::awaitable<Response> get_healthz(ApiParts& /*parts*/, Request /*request*/) {
    co_return Response{.body = "{\"status\":\"ok\"}\n"};
}

http::Handler bind(ApiParts& parts, net::awaitable<Response> (*handler)(ApiParts&, Request)) {
    return [&parts, handler](Request request) { return handler(parts, std::move(request)); };
}

ApiOperation get(std::string pattern, http::Handler handler, std::string id, std::string summary,
                 std::string answer) {
    return {.route = {.method = "GET",
                      .pattern = std::move(pattern),
                      .least = http::Role::viewer,
                      .handler = std::move(handler)},
            .id = std::move(id),
            .summary = std::move(summary),
            .query = {},
            .body = {},
            .answer = std::move(answer),
            .refusals = {}};
}

ApiOperation get_view(ApiParts& parts, std::string pattern, OfView answer, std::string id,
                      std::string summary, std::string schema) {
    auto operation = get(std::move(pattern), over_view(parts, answer), std::move(id),
                         std::move(summary), std::move(schema));
    operation.needs_view = true;
    return operation;
}

ApiOperation health(ApiParts& parts) {
    auto operation = get_view(
        parts, "/v1/health", nullptr, "getHealth",
        "Returns the health verdict of the cluster, with each finding and its next step", "Health");
    operation.route.handler = bind(parts, get_health);
    operation.query = {
        {.name = "catch_up",
         .type = ParameterType::boolean,
         .description = "Refresh the cluster state before responding, which takes a moment."}};
    return operation;
}

ApiOperation topics(ApiParts& parts) {
    auto operation = get_view(
        parts, "/v1/topics", get_topics, "listTopics",
        "Lists topics in order of name. With filters, it lists the topics that match any of them",
        "Topics");
    using enum ParameterType;
    operation.query = {
        {.name = "under_replicated",
         .type = boolean,
         .description = "Include topics with under-replicated partitions."},
        {.name = "at_min_isr",
         .type = boolean,
         .description = "Include topics with partitions at min ISR."},
        {.name = "under_min_isr",
         .type = boolean,
         .description = "Include topics with partitions below min.insync.replicas."},
        {.name = "unavailable",
         .type = boolean,
         .description = "Include topics with partitions that have no leader."},
        {.name = "limit",
         .type = integer,
         .description = "The maximum number of topics to return. The default is 100.",
         .least = 1,
         .most = kMostTopics},
        {.name = "after",
         .type = ParameterType::name,
         .description = "The value of `next` from the previous page."}};
    return operation;
}

ApiOperation plan(ApiParts& parts) {
    auto operation = get("/v1/plan", bind(parts, post_roll_plan), "plan",
                         "Plans the batches of a rolling restart without starting it", "Plan");
    operation.needs_view = true;
    operation.refusals = {409};
    operation.route.method = "POST";
    operation.route.only_reads = true;
    operation.route.body_limit = kPlanBody;
    operation.body = "PlanRequest";
    return operation;
}

// Of the cluster it changes nothing, so that a node's certificate is enough.
ApiOperation departures(ApiParts& parts) {
    auto operation = get("/v1/departures", bind(parts, post_departure), "depart",
                         "Checks whether the calling node can stop now, because its pod or host is "
                         "shutting down. After a yes, the node counts as down",
                         "MayStop");
    operation.route.method = "POST";
    operation.route.only_reads = true;
    operation.route.least = http::Role::node;
    operation.needs_view = true;
    operation.refusals = {403};
    return operation;
}

ApiOperation rack(ApiParts& parts) {
    auto operation =
        get("/v1/rack", bind(parts, answering<get_rack>), "getRack",
            "Returns the rack of the Kubernetes node on which the calling broker runs", "Rack");
    operation.route.least = http::Role::node;
    operation.needs_view = true;
    operation.refusals = {403, 409, 502};
    return operation;
}

ApiOperation birth(ApiParts& parts) {
    auto operation = get("/v1/birth", bind(parts, answering<get_birth>), "getBirth",
                         "Tells a calling ZooKeeper server without data whether it should "
                         "bootstrap a new ensemble with the other servers",
                         "Birth");
    operation.route.least = http::Role::node;
    operation.needs_view = true;
    operation.refusals = {403, 409};
    return operation;
}

net::awaitable<Response> get_quorum_recovery(ApiParts& parts, Request /*request*/) {
    const auto view = parts.view() ? parts.view() : std::make_shared<const ClusterView>();
    auto out = to_json_value(reported_recovery(*view));
    for (const auto& operation : std::as_const(parts.operations).book().all()) {
        if (operation.staged && is_unconfirmed_recovery(*operation.staged, *view)) {
            const auto& goal = operation.staged->goal.recovery;
            out["unconfirmed"] =
                to_json_value(agent_api::LogPosition{goal.new_epoch, goal.end_offset});
        }
    }
    co_return http::json_response(out);
}

ApiOperation quorum_recovery(ApiParts& parts) {
    auto operation =
        get(agent_api::kQuorumRecoveryPath, bind(parts, get_quorum_recovery), "getQuorumRecovery",
            "Returns the latest known recovery of the KRaft quorum", "QuorumRecovery");
    operation.route.least = http::Role::node;
    return operation;
}

ApiOperation login_links(ApiParts& parts) {
    auto operation = get("/v1/login-links", bind(parts, post_login_link), "makeLoginLink",
                         "Creates a dashboard login link that can be used once within five minutes",
                         "LoginLink");
    operation.route.method = "POST";
    operation.route.only_reads = true;  // of the cluster: who may look may also look by a browser
    operation.status = 201;
    operation.refusals = {409};
    operation.query = {{"read_records", ParameterType::boolean,
                        "Let the login read records. It needs the role `operator`."}};
    operation.session_refusal = "SESSION_MAKES_NO_LINK";
    return operation;
}

ApiOperation events(ApiParts& parts) {
    auto operation = get("/v1/events", {}, "watch",
                         "Streams the cluster state as server-sent events, at most one per second: "
                         "`snapshot` at the start and after each change, and `age` in between",
                         "");
    operation.route.handler =
        http::StreamHandler([&parts](const Request& /*request*/, http::BodyWriter& body) {
            return parts.events.stream(body);
        });
    operation.route.content_type = "text/event-stream";
    operation.content_type = "text/event-stream";
    operation.refusals = {409};
    return operation;
}

ApiOperation text_metrics(ApiParts& parts) {
    auto operation = get("/metrics", bind(parts, get_metrics), "metrics",
                         "Returns the coordinator's metrics in the Prometheus text format", "");
    operation.content_type = "text/plain";
    return operation;
}

ApiOperation healthz(ApiParts& parts) {
    auto operation = get(
        "/healthz", bind(parts, get_healthz), "isAlive",
        "Checks that the coordinator is responding. It does not check the health of the cluster",
        "Alive");
    operation.route.least = http::Role::none;
    return operation;
}

}  // namespace

std::vector<ApiOperation> make_api_operations(ApiParts& parts) {
    std::vector<ApiOperation> operations{
        get_view(
            parts, "/v1/cluster",
            [](const ClusterView& view, Moment moment, const Request& /*request*/) {
                return message_response(cluster_answer(view, moment));
            },
            "getCluster",
            "Returns a summary of the cluster: brokers, quorum, topics and partition counts",
            "Cluster"),
        health(parts),
        get_view(
            parts, "/v1/nodes",
            [](const ClusterView& view, Moment moment, const Request& /*request*/) {
                return message_response(nodes_answer(view, moment));
            },
            "listNodes",
            "Lists brokers, controllers and ZooKeeper servers with their last reported state",
            "Nodes"),
        topics(parts),
        make_may_stop_row(parts),
        departures(parts),
        rack(parts),
        birth(parts),
        quorum_recovery(parts),
        plan(parts),
        events(parts),
        login_links(parts),
        text_metrics(parts),
        healthz(parts),
    };
    for (const auto rows :
         {make_operation_rows, make_document_rows, make_revision_rows, make_setting_rows,
          make_admin_rows, make_log_rows, make_usage_rows, make_client_load_rows,
          make_acl_observation_rows, make_node_rows, make_maintenance_rows, make_preview_rows}) {
        std::ranges::move(rows(parts), std::back_inserter(operations));
    }
    operations.push_back(get("/openapi.json", {}, "getDocument",
                             "Returns the OpenAPI document of this API", "Document"));
    const auto document =
        http::json_response(make_openapi(operations, parts.version, parts.access.cookie()));
    operations.back().route.handler =
        http::Handler([document](const Request& /*request*/) { return answer_now(document); });
    for (auto& operation : operations) {
        guard_route(operation, parts);
    }
    return operations;
}

std::vector<http::Route> make_routes(ApiParts& parts) {
    auto routes = make_page_routes(parts);
    for (auto& operation : make_api_operations(parts)) {
        routes.push_back(std::move(operation.route));
    }
    return routes;
}

http::Policy make_policy(ApiParts& parts) {
    return {.identify =
                [&parts](std::string_view method, const Access::HeaderMap& headers,
                         const http::Peer& peer) {
                    return parts.access.identify(method, headers, peer);
                },
            .credentials = "a bearer token, a session or a client certificate with",
            .challenge = "Bearer realm=\"ballast\"",
            .headers = page_headers(),
            .answered = [&parts](std::string_view pattern,
                                 int status) { parts.metrics.count_answer(pattern, status); }};
}

std::vector<http::Route> make_metrics_routes(ApiParts& parts) {
    return {{.method = "GET",
             .pattern = "/metrics",
             .least = http::Role::none,
             .handler = bind(parts, get_metrics),
             .body_limit = 0}};
}

http::ServerOptions api_server_options() {
    http::ServerOptions options;
    options.connections_per_address = options.connections / 2;
    options.turned_away = 256;
    options.held_bytes = std::size_t{32} << 20U;
    options.idle_yields = std::chrono::seconds{2};
    options.newcomer = std::chrono::seconds{5};
    return options;
}

}  // namespace ballast::coordinator
