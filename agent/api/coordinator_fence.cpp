#include "agent/api/coordinator_fence.hpp"

#include <json/value.h>
#include <boost/asio/detached.hpp>
#include "common/document/document.hpp"
#include "common/http/envelope.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {

namespace net = boost::asio;

CoordinatorFence::CoordinatorFence(NodeFolder folders, net::thread_pool& disk, const Clock& clock)
    : folders_(std::move(folders)),
      disk_(disk),
      clock_(clock),
      placement_(load_placement(folders_.state())),
      stored_placement_(placement_.number) {
    const auto state = read_desired_state(folders_).value_or(DesiredState{});
    if (const auto stored = document::read_accepted(state.configuration, "");
        stored && state.generation > 0) {
        generation_ = state.generation;
        revision_ = document::revision(*stored);
    }
}

std::vector<http::Route> CoordinatorFence::guard(std::vector<http::Route> routes) {
    routes.push_back(
        {.method = "GET",
         .pattern = "/v1/desired-state",
         .handler = http::Handler([this](const http::Request&) { return get_state(); })});
    routes.push_back({.method = "POST",
                      .pattern = "/v1/desired-state",
                      .handler = http::Handler(
                          [this](http::Request request) { return post_state(std::move(request)); }),
                      .body_limit = kLargestDesiredState});
    for (auto& route : routes) {
        if (auto* const handler = std::get_if<http::Handler>(&route.handler)) {
            *handler = [this, inner = std::move(*handler),
                        only_reads =
                            route.method == "GET" || route.only_reads](http::Request request) {
                return serve(inner, only_reads, std::move(request));
            };
        }
    }
    return routes;
}

void CoordinatorFence::describe(agent_api::NodeReport& report) const {
    constexpr std::chrono::seconds kStillRuns{15};
    report.generation = generation_;
    report.desired_revision = revision_;
    if (placement_.number > 0) {
        report.placement = to_string(placement_);
    }
    if (!fenced_address_.empty() && clock_.steady() - fenced_at_ < kStillRuns) {
        report.fenced_coordinator = fenced_address_;
    }
}

net::awaitable<http::Response> CoordinatorFence::serve(http::Handler handler, bool only_reads,
                                                       http::Request request) {
    if (request.peer.role != http::Role::coordinator) {
        co_return co_await handler(std::move(request));
    }
    if (auto caller = parse_placement(request.headers[kPlacementHeader]);
        caller.number >= placement_.number) {
        placement_ = std::move(caller);
        // A full or stalled disk must not cut the node off, so the request does not wait for it.
        if (stored_placement_ < placement_.number && !std::exchange(is_storing_, true)) {
            net::co_spawn(co_await net::this_coro::executor, keep_placement(), net::detached);
        }
        co_return co_await handler(std::move(request));
    }
    fenced_address_ = request.peer.address;
    fenced_at_ = clock_.steady();
    if (only_reads) {
        request.peer.role = http::Role::viewer;  // The Kafka relay judges each frame by the role.
        auto response = co_await handler(std::move(request));
        if (response.status < 400 || http::to_error(response).code != "FORBIDDEN") {
            co_return response;
        }
    }
    co_return http::error_response(replaced_by(placement_.address));
}

net::awaitable<void> CoordinatorFence::keep_placement() {
    const auto placement = placement_;
    if (co_await run_blocking(disk_, [directory = folders_.state(), placement] {
            return store_placement(directory, placement);
        })) {
        stored_placement_ = placement.number;
    }
    is_storing_ = false;
}

net::awaitable<http::Response> CoordinatorFence::get_state() {
    co_return co_await run_blocking(disk_, [folders = folders_] {
        const auto state = read_desired_state(folders);
        if (!state) {
            return http::error_response(state.error());
        }
        auto out = to_json_value(*state);
        out["accepted"] = read_file(folders.accepted()).value_or("");
        return http::json_response(out);
    });
}

net::awaitable<http::Response> CoordinatorFence::post_state(http::Request request) {
    const auto state = parse_desired_state(request.body);
    if (!state) {
        co_return http::error_response(state.error());
    }
    const auto read = document::read_accepted(state->configuration, "/configuration");
    if (!read) {
        co_return http::error_response({ErrorKind::invalid, document::to_lines(read.error()), {}});
    }
    const auto stored =
        co_await run_blocking(disk_, [&] { return store_desired_state(folders_, *state); });
    if (!stored) {
        co_return http::error_response(stored.error());
    }
    generation_ = state->generation;
    revision_ = document::revision(*read);
    co_return http::json_response(Json::objectValue);
}

}  // namespace ballast::agent
