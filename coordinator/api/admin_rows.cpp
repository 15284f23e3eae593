#include "coordinator/api/admin_rows.hpp"

#include <fmt/format.h>

#include <utility>

#include "common/http/envelope.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/mirror/mirror_routes.hpp"
#include "coordinator/usage/group_findings.hpp"

namespace ballast::coordinator {
namespace {

// A refused or invalid request has changed nothing, unless it says so. Any other failure may have.
std::string event_of(const AdminRoute& route, const http::Request& request,
                     const Result<AdminAnswer>& answer) {
    if (answer) {
        return answer->event;
    }
    const auto& error = answer.error();
    const bool is_rejected = error.kind == ErrorKind::invalid || error.kind == ErrorKind::refused ||
                             error.kind == ErrorKind::not_found;
    if (request.method == "GET" || route.api.route.only_reads ||
        (is_rejected && !error.is_partial)) {
        return {};
    }
    return fmt::format("{} {} failed and may have been applied in part: {}", request.method,
                       request.path, error.message);
}

boost::asio::awaitable<http::Response> serve_admin(ApiParts& parts, const AdminRoute& route,
                                                   http::Request request) {
    Result<AdminAnswer> answer;
    // The worker records the event, because this coroutine ends early if the client goes away.
    const auto done = co_await parts.administer([&](const AdminCluster& cluster) {
        answer = call_route(route, cluster, request);
        const auto& peer = request.peer;
        const auto event = event_of(route, request, answer);
        return event.empty()
                   ? event
                   : fmt::format("{} (by {})", event, peer.name.empty() ? peer.address : peer.name);
    });
    if (!done || !answer) {
        co_return http::error_response(done ? answer.error() : done.error());
    }
    if (route.api.answer.empty()) {
        co_return http::Response{.content_type = route.api.content_type,
                                 .body = std::move(answer->bytes)};
    }
    // Only the coordinator's periodic readings show a stall.
    if (const auto& lag = parts.usage.lag; lag.taken && request.method == "GET") {
        if (request.path == "/v1/group") {
            add_stalls(lag.groups, answer->body);
        } else if (request.path == "/v1/groups") {
            for (auto& group : answer->body["groups"]) {
                add_stalls(lag.groups, group);
            }
        }
    }
    co_return http::json_response(answer->body, route.api.status);
}

}  // namespace

std::vector<ApiOperation> make_admin_rows(ApiParts& parts) {
    std::vector<ApiOperation> rows;
    for (const auto* const table : {&admin_routes(), &mirror::mirror_routes()}) {
        for (const auto& route : *table) {
            rows.push_back(route.api);
            rows.back().route.handler = http::Handler([&parts, &route](http::Request request) {
                return serve_admin(parts, route, std::move(request));
            });
        }
    }
    return rows;
}

}  // namespace ballast::coordinator
