#include "coordinator/api/acl_observation_routes.hpp"

#include <fmt/format.h>

#include <memory>

#include "common/base/json.hpp"
#include "common/base/json_null.hpp"
#include "common/base/units.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/client_load_routes.hpp"
#include "coordinator/guard/acl_words.hpp"

namespace ballast::coordinator {
namespace {

Result<std::chrono::seconds> requested_observation(const std::string& text) {
    TRY(const auto root, parse_json(text));
    TRY(const auto body, api::read_request<api::AclObservationRequest>(root));
    TRY_VOID(refuse_nulls(root));
    return std::chrono::seconds{body.seconds.optional().value_or(30)};
}

api::AclObservation observation_message(const AclObservation& observation) {
    const MissingAcls none;
    const auto& missing = observation.outcome ? *observation.outcome : none;
    auto gaps = missing.gaps;
    for (const auto& [node, gap] : observation.gaps) {
        gaps.push_back(gap);
    }
    return {.id = observation.id,
            .state = observation.outcome        ? "DONE"
                     : observation.is_observing ? "RUNNING"
                                                : "STARTING",
            .seconds = observation.observed.count(),
            .complete = observation.outcome && gaps.empty(),
            .acls = acl_messages(missing.acls),
            .creatable = acl_messages(missing.creatable),
            .undecided = missing.undecided,
            .denied = missing.denied,
            .gaps = gaps};
}

RowAnswer start_observation(ApiParts& parts, http::Request request) {
    constexpr std::chrono::seconds kAbandonedAfter{15};
    CO_TRY(const auto duration, requested_observation(request.body));
    if (auto refusal = refuse_measuring(parts.view().get())) {
        co_return *std::move(refusal);
    }
    auto& latest = parts.usage.acls;
    const auto now = parts.clock.steady();
    if (latest && !latest->outcome && now - latest->read < kAbandonedAfter) {
        co_return http::error_response(
            409, "OBSERVATION_RUNNING",
            fmt::format("{} is already observing the requests, for {} more; try again afterwards, "
                        "or {} after that command was ended",
                        latest->caller, format_duration(latest->duration - latest->observed),
                        format_duration(kAbandonedAfter)));
    }
    auto id = std::chrono::floor<std::chrono::milliseconds>(parts.clock.wall())
                  .time_since_epoch()
                  .count();
    if (latest) {
        latest->ends_now = true;
        id = std::max(id, latest->id + 1);
    }
    latest = std::make_shared<AclObservation>(AclObservation{
        .id = id,
        .duration = duration,
        .caller = request.peer.name.empty() ? request.peer.address : request.peer.name,
        .read = now});
    co_return message_response(observation_message(*latest), 202);
}

template <bool EndsNow>
boost::asio::awaitable<http::Response> show_observation(ApiParts& parts, http::Request request) {
    const auto& latest = parts.usage.acls;
    if (!latest || std::to_string(latest->id) != request.parameters.at("id")) {
        co_return http::error_response(
            404, "NO_OBSERVATION",
            "the observation was lost, because the coordinator restarted or another observation "
            "replaced it; start a new one");
    }
    latest->read = parts.clock.steady();
    latest->ends_now = latest->ends_now || EndsNow;
    co_return message_response(observation_message(*latest));
}

}  // namespace

std::vector<ApiOperation> make_acl_observation_rows(ApiParts& parts) {
    auto start = api_row(
        parts, "POST", "/v1/acl-observations", answering<start_observation>, "observeAcls",
        "Starts to observe all requests, to find the ACLs that clients lack", "AclObservation");
    start.body = "AclObservationRequest";
    start.status = 202;
    start.needs_view = true;
    auto show = api_row(parts, "GET", "/v1/acl-observations/{id}", show_observation<false>,
                        "getAclObservation", "Returns the latest observation", "AclObservation");
    auto finish = api_row(parts, "POST", "/v1/acl-observations/{id}/finish", show_observation<true>,
                          "finishAclObservation", "Ends an observation early, with its result",
                          "AclObservation");
    show.refusals = finish.refusals = {404, 409};
    return {std::move(start), std::move(show), std::move(finish)};
}

}  // namespace ballast::coordinator
