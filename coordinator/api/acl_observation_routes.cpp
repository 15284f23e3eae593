#include "coordinator/api/acl_observation_routes.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <memory>

#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/json_range.hpp"
#include "common/base/units.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/client_load_routes.hpp"
#include "coordinator/guard/acl_words.hpp"

namespace ballast::coordinator {
namespace {

using ObservationAnswer = boost::asio::awaitable<http::Response>;

Result<std::chrono::seconds> requested_observation(const std::string& text) {
    constexpr int kLongest = 86'400;
    TRY(const auto body, parse_json(text));
    TRY_VOID(JsonView(body).only({"seconds"}));
    const auto seconds = integer_within(body.get("seconds", 30), 1, kLongest);
    if (!seconds) {
        return fail(ErrorKind::invalid,
                    fmt::format("/seconds: must be an integer from 1 to {}", kLongest));
    }
    return std::chrono::seconds{*seconds};
}

Json::Value observation_value(const AclObservation& observation) {
    const MissingAcls none;
    const auto& missing = observation.outcome ? *observation.outcome : none;
    Json::Value out;
    out["id"] = observation.id;
    out["state"] = observation.outcome ? "DONE" : observation.is_observing ? "RUNNING" : "STARTING";
    out["seconds"] = observation.observed.count();
    out["acls"] = acls_json(missing.acls);
    out["creatable"] = acls_json(missing.creatable);
    out["undecided"] = text_array(missing.undecided);
    out["denied"] = text_array(missing.denied);
    out["gaps"] = text_array(missing.gaps);
    for (const auto& [node, gap] : observation.gaps) {
        out["gaps"].append(gap);
    }
    out["complete"] = observation.outcome && out["gaps"].empty();
    return out;
}

ObservationAnswer start_observation(ApiParts& parts, http::Request request) {
    constexpr std::chrono::seconds kAbandonedAfter{15};
    const auto duration = requested_observation(request.body);
    if (!duration) {
        co_return http::error_response(duration.error());
    }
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
        .duration = *duration,
        .caller = request.peer.name.empty() ? request.peer.address : request.peer.name,
        .read = now});
    co_return http::json_response(observation_value(*latest), 202);
}

http::Response show_observation(ApiParts& parts, const http::Request& request, bool ends_now) {
    const auto& latest = parts.usage.acls;
    if (!latest || std::to_string(latest->id) != request.parameters.at("id")) {
        return http::error_response(
            404, "NO_OBSERVATION",
            "the observation was lost, because the coordinator restarted or another observation "
            "replaced it; start a new one");
    }
    latest->read = parts.clock.steady();
    latest->ends_now = latest->ends_now || ends_now;
    return http::json_response(observation_value(*latest));
}

ObservationAnswer get_observation(ApiParts& parts, http::Request request) {
    co_return show_observation(parts, request, false);
}

ObservationAnswer finish_observation(ApiParts& parts, http::Request request) {
    co_return show_observation(parts, request, true);
}

}  // namespace

std::vector<ApiOperation> make_acl_observation_rows(ApiParts& parts) {
    auto start = api_row(parts, "POST", "/v1/acl-observations", start_observation, "observeAcls",
                         "Starts to observe all requests, to find the ACLs that clients lack",
                         "AclObservation");
    start.body = "AclObservationRequest";
    start.status = 202;
    start.needs_view = true;
    auto show = api_row(parts, "GET", "/v1/acl-observations/{id}", get_observation,
                        "getAclObservation", "Returns the latest observation", "AclObservation");
    auto finish = api_row(parts, "POST", "/v1/acl-observations/{id}/finish", finish_observation,
                          "finishAclObservation", "Ends an observation early, with its result",
                          "AclObservation");
    show.refusals = finish.refusals = {404, 409};
    return {std::move(start), std::move(show), std::move(finish)};
}

}  // namespace ballast::coordinator
