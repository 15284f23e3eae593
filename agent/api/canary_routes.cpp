#include "agent/api/canary_routes.hpp"

#include <fmt/format.h>

#include "agent/canary/canary_topic.hpp"
#include "common/base/json.hpp"
#include "common/http/envelope.hpp"

namespace ballast::agent {
namespace {

Result<void> check_has_canary(const ApiParts& parts) {
    return parts.node.identity().role == ballast::Role::kafka
               ? Result<void>()
               : fail(ErrorKind::refused, "only brokers have a canary", "WRONG_ROLE");
}

// Whoever needs the canary for longer asks again in time.
Result<void> lease_canary(ApiParts& parts, const http::Request& request) {
    constexpr std::int64_t kLongestLease = 3600;
    TRY(const auto body, parse_json(request.body));
    TRY(const auto seconds, JsonView(body).integer("seconds"));
    TRY(const bool judges_change, JsonView(body).boolean_or("judges_change", false));
    if (seconds < 1 || seconds > kLongestLease) {
        return fail(ErrorKind::invalid,
                    fmt::format("/seconds: must be from 1 to {}", kLongestLease));
    }
    TRY_VOID(check_has_canary(parts));
    parts.run_canary(std::chrono::seconds{seconds}, judges_change);
    return {};
}

boost::asio::awaitable<http::Response> post_canary(ApiParts& parts, http::Request request) {
    const auto leased = lease_canary(parts, request);
    co_return leased ? http::json_response(to_json_value(parts.report()), 202)
                     : http::error_response(leased.error());
}

boost::asio::awaitable<Result<Json::Value>> post_canary_probe(ApiParts& parts,
                                                              http::Request request) {
    CO_TRY(const auto wanted, agent_api::read_probe_request(request.body));
    CO_TRY_VOID(check_has_canary(parts));
    CO_TRY(auto probe, co_await parts.prober.probe(wanted));
    co_return to_json_value(std::move(probe));
}

boost::asio::awaitable<Result<Json::Value>> post_canary_topic(ApiParts& parts,
                                                              http::Request request) {
    CO_TRY(const auto body, parse_json(request.body));
    CO_TRY(const bool is_only_broker, JsonView(body).boolean_or("only_broker", false));
    CO_TRY_VOID(check_has_canary(parts));
    const auto& identity = parts.node.identity();
    CO_TRY_VOID(co_await make_canary_topic(BrokerLogin::of(identity), identity.id,
                                           agent_api::kProbeRequestLimit, is_only_broker));
    co_return Json::Value(Json::objectValue);
}

}  // namespace

std::vector<http::Route> canary_routes(ApiParts& parts) {
    return {{"POST", "/v1/canary", http::Role::operator_,
             [&parts](http::Request request) { return post_canary(parts, std::move(request)); }},
            json_route(parts, "POST", "/v1/canary/probe", post_canary_probe),
            json_route(parts, "POST", "/v1/canary/topic", post_canary_topic)};
}

}  // namespace ballast::agent
