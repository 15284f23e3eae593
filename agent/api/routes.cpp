#include "agent/api/routes.hpp"

#include <json/json.h>

#include "agent/api/canary_routes.hpp"
#include "agent/api/command_routes.hpp"
#include "agent/api/controllers_route.hpp"
#include "agent/api/document_route.hpp"
#include "agent/api/dynamic_settings_routes.hpp"
#include "agent/api/jvm_routes.hpp"
#include "agent/api/kafka_version_routes.hpp"
#include "agent/api/log_route.hpp"
#include "agent/api/members_route.hpp"
#include "agent/api/metrics_routes.hpp"
#include "agent/api/partition_logs_route.hpp"
#include "agent/api/quorum_recovery_routes.hpp"
#include "agent/api/replica_routes.hpp"
#include "agent/api/scram_records_route.hpp"
#include "agent/relay/relay_routes.hpp"
#include "agent/secrets/agent_credentials.hpp"
#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/http/envelope.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;
using http::Request;
using http::Response;
using http::Role;

net::awaitable<Response> get_node(ApiParts& parts, Request request) {
    auto report = parts.report();
    parts.fence.describe(report);
    parts.drains.describe(report);
    parts.revocations.describe(report);
    parts.revocations.has_coordinator |= request.peer.role == Role::coordinator;
    co_return http::json_response(to_json_value(std::move(report)));
}

// Agents that terminate while the coordinator is down ask each other.
net::awaitable<Response> get_departure(ApiParts& parts, Request /*request*/) {
    Json::Value out;
    out["terminating"] = parts.is_terminating;
    out["ready"] = parts.report().ready;
    co_return http::json_response(out);
}

// The coordinator compares its clock with this before it dates a certificate or a revocation.
net::awaitable<Response> get_time(ApiParts& parts, Request /*request*/) {
    Json::Value out;
    out["time"] = to_rfc3339(parts.clock.wall());
    co_return http::json_response(out);
}

// Returns the serial numbers of the inter-broker password in the node's file and in its JVM.
net::awaitable<Response> get_password_serials(ApiParts& parts, Request /*request*/) {
    const auto loaded = parts.node.identity().secrets_dir / kLoadedPasswordSerial;
    co_return co_await run_blocking(parts.disk, [&] {
        Json::Value out;
        out["stored"] = Json::Int64{password_serial(replication_password(parts.folders))};
        out["loaded"] = Json::Int64{parse_integer(read_file(loaded).value_or("")).value_or(0)};
        return http::json_response(out);
    });
}

net::awaitable<Result<Json::Value>> post_peers(ApiParts& parts, Request request) {
    CO_TRY(auto peers, parse_peers(request.body));
    CO_TRY_VOID(co_await parts.take_peers(std::move(peers)));
    co_return to_json_value(parts.report());
}

net::awaitable<Result<Json::Value>> post_acl_uses(ApiParts& parts, Request request) {
    CO_TRY(const auto wanted, agent_api::read_acl_uses_request(request.body));
    CO_TRY(auto uses, co_await parts.acls.observe(wanted, parts.node.report().incarnation));
    co_return to_json_value(std::move(uses));
}

http::Handler bind(ApiParts& parts, net::awaitable<Response> (*handler)(ApiParts&, Request)) {
    return [&parts, handler](Request request) { return handler(parts, std::move(request)); };
}

http::StreamHandler stream(ApiParts& parts, LogStore& store) {
    return [&parts, &store](Request request, http::BodyWriter& body) {
        return stream_entries(parts, store, std::move(request), body);
    };
}

net::awaitable<Response> respond_with_json(ApiParts& parts, JsonHandler handler, Request request) {
    const auto body = co_await handler(parts, std::move(request));
    co_return body ? http::json_response(*body) : http::error_response(body.error());
}

}  // namespace

http::Handler json_handler(ApiParts& parts, JsonHandler handler) {
    return [&parts, handler](Request request) {
        return respond_with_json(parts, handler, std::move(request));
    };
}

http::Route json_route(ApiParts& parts, const char* method, const char* path, JsonHandler handler) {
    return {method, path, Role::operator_, json_handler(parts, handler)};
}

std::vector<http::Route> make_routes(ApiParts& parts) {
    std::vector<http::Route> routes{
        {"GET", "/v1/node", Role::viewer, bind(parts, get_node)},
        {"GET", "/v1/departure", Role::node, bind(parts, get_departure)},
        {"GET", "/v1/time", Role::viewer, bind(parts, get_time)},
        {"GET", "/v1/logs", Role::viewer, stream(parts, parts.logs)},
        {"GET", "/v1/events", Role::viewer, stream(parts, parts.events)},
        {"POST", "/v1/commands", Role::operator_, bind(parts, post_command)},
        {"GET", "/v1/commands/{id}", Role::viewer, bind(parts, get_command)},
        {"GET", "/v1/members", Role::viewer, json_handler(parts, get_members)},
        json_route(parts, "POST", "/v1/members", post_members),
        json_route(parts, "DELETE", "/v1/controllers", delete_controllers),
        json_route(parts, "POST", "/v1/partition-versions", post_partition_versions),
        json_route(parts, "POST", "/v1/acl-uses", post_acl_uses),
        json_route(parts, "POST", "/v1/retirement", post_retirement),
        {"POST", "/v1/peers", Role::operator_, json_handler(parts, post_peers),
         std::size_t{1} << 20U},
        {"GET", "/v1/partition-logs", Role::viewer, json_handler(parts, get_partition_logs)},
        {"GET", "/v1/password-serials", Role::viewer, bind(parts, get_password_serials)},
        next_document_route(parts),
        scram_records_route(parts),
        {"GET", "/v1/kafka-versions/{version}", Role::viewer,
         json_handler(parts, get_kafka_version)},
        {"GET", "/v1/stored-features", Role::viewer, json_handler(parts, get_stored_features)},
        metrics_route(parts, Role::viewer),
    };
    for (auto& more :
         {make_relay_routes(parts.node.identity()), make_jvm_routes(parts), parts.drains.routes(),
          parts.revocations.routes(), quorum_recovery_routes(parts), dynamic_settings_routes(parts),
          replica_routes(parts), canary_routes(parts)}) {
        routes.insert(routes.end(), more.begin(), more.end());
    }
    return parts.revocations.guard(parts.fence.guard(std::move(routes)));
}

}  // namespace ballast::agent
