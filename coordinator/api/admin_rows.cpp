#include "coordinator/api/admin_rows.hpp"

#include <fmt/format.h>

#include <utility>

#include "common/http/envelope.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/mirror/mirror_routes.hpp"
#include "coordinator/model/agentless_errors.hpp"
#include "coordinator/usage/group_findings.hpp"

namespace ballast::coordinator {
namespace {

bool only_reads(const AdminRoute& route) {
    return route.api.route.method == "GET" || route.api.route.only_reads;
}

// A refused or invalid request has changed nothing, unless it says so. Any other failure may have.
std::string event_of(const AdminRoute& route, const http::Request& request,
                     const Result<AdminAnswer>& answer) {
    if (answer) {
        return answer->event;
    }
    const auto& error = answer.error();
    const bool is_rejected = error.kind == ErrorKind::invalid || error.kind == ErrorKind::refused ||
                             error.kind == ErrorKind::not_found;
    if (only_reads(route) || (is_rejected && !error.is_partial)) {
        return {};
    }
    return fmt::format("{} {} failed and may have been applied in part: {}", request.method,
                       request.path, error.message);
}

bool is_large(const http::Request& request) {
    return request.body.size() > (std::size_t{64} << 10U);
}

Error client_hung_up() {
    return {ErrorKind::refused, "the client closed its connection", "CONNECTION_CLOSED"};
}

// It ends a read at its next request to Kafka once the client is gone.
class AgentForClient final : public agent_api::Agent {
  public:
    AgentForClient(std::unique_ptr<agent_api::Agent> agent, std::stop_token hang_up)
        : agent_(std::move(agent)), hang_up_(std::move(hang_up)) {}

    boost::asio::awaitable<Result<std::string>> ask(http::ClientRequest request,
                                                    std::chrono::milliseconds limit) override {
        if (hang_up_.stop_requested()) {
            co_return std::unexpected(client_hung_up());
        }
        co_return co_await agent_->ask(std::move(request), limit);
    }

  private:
    std::unique_ptr<agent_api::Agent> agent_;
    std::stop_token hang_up_;
};

std::string with_caller(const std::string& event, const http::Peer& peer) {
    return event.empty()
               ? event
               : fmt::format("{} (by {})", event, peer.name.empty() ? peer.address : peer.name);
}

Result<AdminAnswer> call_for_client(const AdminRoute& route, const AdminCluster& cluster,
                                    const http::Request& request) {
    // A large change may have waited for minutes, and its user may have given up.
    if (request.hang_up.stop_requested() && (only_reads(route) || is_large(request))) {
        return std::unexpected(client_hung_up());
    }
    auto own = cluster;
    own.record_event = [&](const std::string& event) {
        cluster.record_event(with_caller(event, request.peer));
    };
    if (only_reads(route)) {
        own.agents = [&](const NodeIdentity& node) {
            return std::make_unique<AgentForClient>(cluster.agents(node), request.hang_up);
        };
    }
    return call_route(route, own, request);
}

// Only the coordinator's periodic readings show a stall.
void add_group_stalls(const Usage& usage, Json::Value& body) {
    if (!usage.lag.taken) {
        return;
    }
    if (!body.isMember("groups")) {
        add_stalls(usage.lag.groups, body);
        return;
    }
    for (auto& group : body["groups"]) {
        add_stalls(usage.lag.groups, group);
    }
}

boost::asio::awaitable<http::Response> serve_admin(ApiParts& parts, const AdminRoute& route,
                                                   http::Request request) {
    const bool shows_stalls =
        request.method == "GET" && (request.path == "/v1/group" || request.path == "/v1/groups");
    // A browser asks for a preview only to make the change, which would be refused.
    if (const auto view = parts.view();
        request.peer.is_session && route.api.route.least > http::Role::viewer &&
        request.method != "GET" && view && view->agentless && !view->agentless->allows_changes) {
        co_return http::error_response(attached_read_only().error());
    }
    Result<AdminAnswer> answer;
    // The worker records the event, because this coroutine ends early if the server stops. It also
    // writes the text, which would delay the event loop.
    const auto work = [&](const AdminCluster& cluster) {
        cluster.name_caller(request.peer.name.empty() ? request.peer.address : request.peer.name);
        answer = call_for_client(route, cluster, request);
        if (answer && !route.api.answer.empty() && !shows_stalls) {
            answer->bytes = http::json_response(std::exchange(answer->body, {})).body;
        }
        return with_caller(event_of(route, request, answer), request.peer);
    };
    const auto done =
        co_await (parts.serve ? parts.serve(work, is_large(request)) : parts.administer(work));
    if (!done || !answer) {
        co_return http::error_response(done ? answer.error() : done.error());
    }
    if (shows_stalls) {
        add_group_stalls(parts.usage, answer->body);
        co_return http::json_response(answer->body);
    }
    co_return http::Response{.status = route.api.status,
                             .content_type = route.api.content_type,
                             .body = std::move(answer->bytes)};
}

}  // namespace

std::vector<ApiOperation> make_admin_rows(ApiParts& parts) {
    std::vector<ApiOperation> rows;
    for (const auto* const table : {&admin_routes(), &mirror::mirror_routes()}) {
        for (const auto& route : *table) {
            rows.push_back(route.api);
            rows.back().route.notices_hang_up = true;
            rows.back().route.handler = http::Handler([&parts, &route](http::Request request) {
                return serve_admin(parts, route, std::move(request));
            });
        }
    }
    return rows;
}

}  // namespace ballast::coordinator
