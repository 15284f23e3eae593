#include "coordinator/api/client_load_routes.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/json_null.hpp"
#include "common/base/units.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/json_parts.hpp"
#include "coordinator/model/agentless_errors.hpp"
#include "coordinator/operations/journal/roll_options_json.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/verdict.hpp"

namespace ballast::coordinator {
namespace {

using MeasurementAnswer = boost::asio::awaitable<http::Response>;

Result<ClientMeasurement> requested_measurement(const std::string& text) {
    TRY(const auto root, parse_json(text));
    TRY(const auto body, api::read_request<api::ClientMeasurementRequest>(root));
    TRY_VOID(refuse_nulls(root));
    return ClientMeasurement{
        .by = *body.by == "client-id" ? ClientsBy::client_id : ClientsBy::user,
        .duration = std::chrono::seconds{body.seconds.optional().value_or(30)}};
}

Result<void> check_may_measure(const ClusterView& view, const Usage& usage, ClientsBy by) {
    if (usage.clients && !usage.clients->outcome) {
        return fail(ErrorKind::refused,
                    fmt::format("{} is already measuring the clients for {}; try again afterwards",
                                usage.clients->caller, format_duration(usage.clients->duration)),
                    "MEASUREMENT_RUNNING");
    }
    if (by == ClientsBy::client_id &&
        std::ranges::any_of(judge(view).findings, [](const Finding& finding) {
            return finding.code == "PRODUCER_IDS_GROWING";
        })) {
        return fail(ErrorKind::refused,
                    "the number of producer IDs is growing, and metrics for each client ID could "
                    "use up the brokers' heap; run `ballast top --clients --by user` instead",
                    "PRODUCER_IDS_GROWING");
    }
    return {};
}

Json::Value client_row_value(const ClientRow& row, const ClientLoad& load) {
    Json::Value out;
    out["user"] = row.name.user.empty() ? Json::Value() : row.name.user;
    out["client_id"] = row.name.client_id.empty() ? Json::Value() : row.name.client_id;
    for (std::size_t meter = 0; meter < kClientMeters.size(); ++meter) {
        out[kClientMeters.at(meter).member] =
            load.is_measured.at(meter) ? row.rates.at(meter) : Json::Value();
    }
    out["throttle_ms"] = row.throttle.count();
    out["throttled_by"] = row.throttled_by.empty() ? Json::Value() : row.throttled_by;
    return out;
}

Json::Value measurement_value(const ClientMeasurement& measurement) {
    const auto& outcome = measurement.outcome;
    const ClientLoad none;
    const auto& load = outcome && *outcome ? **outcome : none;
    Json::Value out;
    out["id"] = measurement.id;
    out["by"] = quota_type_of(measurement.by);
    out["seconds"] = measurement.duration.count();
    out["state"] = !outcome ? "RUNNING" : *outcome ? "DONE" : "FAILED";
    out["failure"] = outcome && !*outcome ? outcome->error().message : Json::Value();
    out["total"] = count_value(load.total);
    out["clients"] =
        json_array(load.rows, [&](const auto& row) { return client_row_value(row, load); });
    out["warnings"] = text_array(load.warnings);
    return out;
}

RowAnswer start_measurement(ApiParts& parts, http::Request request) {
    CO_TRY(auto wanted, requested_measurement(request.body));
    const auto view = parts.view();
    if (auto refusal = refuse_measuring(view.get())) {
        co_return *std::move(refusal);
    }
    wanted.caller = request.peer.name.empty() ? request.peer.address : request.peer.name;
    CO_TRY_VOID(check_may_measure(*view, parts.usage, wanted.by));
    wanted.id = std::chrono::floor<std::chrono::milliseconds>(parts.clock.wall())
                    .time_since_epoch()
                    .count();
    co_return http::json_response(measurement_value(parts.usage.clients.emplace(wanted)), 202);
}

MeasurementAnswer get_measurement(ApiParts& parts, http::Request /*request*/) {
    if (!parts.usage.clients) {
        co_return http::error_response(404, "NO_MEASUREMENT",
                                       "no clients were measured since the coordinator started");
    }
    co_return http::json_response(measurement_value(*parts.usage.clients));
}

MeasurementAnswer cancel_measurement(ApiParts& parts, http::Request request) {
    if (parts.usage.clients) {
        parts.usage.clients->is_cancelled = true;
    }
    return get_measurement(parts, std::move(request));
}

}  // namespace

std::optional<http::Response> refuse_measuring(const ClusterView* view) {
    if (view != nullptr && view->agentless) {
        return http::error_response(needs_agents().error());
    }
    if (view == nullptr || !has_fresh_metadata(*view)) {
        return http::error_response(
            503, "NO_VIEW",
            "the coordinator has no current metadata from Kafka; see `ballast health`");
    }
    return std::nullopt;
}

std::vector<ApiOperation> make_client_load_rows(ApiParts& parts) {
    auto start =
        api_row(parts, "POST", "/v1/usage/clients", answering<start_measurement>, "measureClients",
                "Starts to measure the load of each user or client ID, with a temporary "
                "quota that limits nobody",
                "ClientMeasurement");
    start.body = "ClientMeasurementRequest";
    start.status = 202;
    start.needs_view = true;
    auto show = api_row(parts, "GET", "/v1/usage/clients", get_measurement, "getClientMeasurement",
                        "Returns the latest measurement of the clients", "ClientMeasurement");
    show.route.least = http::Role::viewer;
    auto cancel = api_row(parts, "POST", "/v1/usage/clients/cancel", cancel_measurement,
                          "cancelClientMeasurement",
                          "Ends a running measurement of the clients early", "ClientMeasurement");
    show.refusals = cancel.refusals = {404, 409};
    return {std::move(start), std::move(show), std::move(cancel)};
}

}  // namespace ballast::coordinator
