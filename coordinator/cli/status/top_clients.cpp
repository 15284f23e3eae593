#include "coordinator/cli/status/top_clients.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "common/base/json.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"

namespace ballast::cli {
namespace {

constexpr const char* kClientLoadPath = "/v1/usage/clients";

Cell byte_rate_cell(const Json::Value& rate) {
    if (rate.isNull()) {
        return {"-"};
    }
    const auto bytes = std::llround(rate.asDouble());
    return {bytes == 0 ? "0" : rounded_size(bytes) + "/s"};
}

Cell throttle_cell(const Json::Value& client) {
    if (!client["throttled_by"].isString()) {
        return {"-"};
    }
    return {fmt::format("{} ms by {}", client["throttle_ms"].asInt64(),
                        client["throttled_by"].asString()),
            Colour::yellow};
}

Error measurement_lost(const std::string& why) {
    return {ErrorKind::unreachable,
            fmt::format("the measurement was lost, because {}. The coordinator removes the "
                        "temporary quota by itself; run the command again",
                        why),
            "MEASUREMENT_LOST"};
}

// After Ctrl-C, it still waits for the end, so that the quota is gone when the command returns.
Result<Json::Value> await_measurement(const Coordinator& coordinator, const Json::Value& started,
                                      InterruptWait& interrupts) {
    constexpr std::chrono::milliseconds kPeriod{250};
    constexpr std::chrono::minutes kGrace{2};
    const SystemClock clock;
    const auto end = clock.steady() + std::chrono::seconds{started["seconds"].asInt()} + kGrace;
    while (clock.steady() < end) {
        http::ClientRequest request{.target = kClientLoadPath};
        if (interrupts.wait(kPeriod)) {
            request = {.method = "POST", .target = request.target + "/cancel", .body = "{}"};
        }
        auto latest = ask_coordinator(coordinator, std::move(request));
        if (!latest && latest.error().kind == ErrorKind::not_found) {
            return std::unexpected(measurement_lost("the coordinator restarted"));
        }
        if (!latest && latest.error().kind == ErrorKind::unreachable) {
            return std::unexpected(measurement_lost("the coordinator stopped responding"));
        }
        if (!latest) {
            return latest;
        }
        if ((*latest)["id"] != started["id"]) {
            return std::unexpected(measurement_lost("another one has replaced it"));
        }
        if ((*latest)["state"] == "FAILED") {
            return fail(ErrorKind::io, (*latest)["failure"].asString(), "MEASUREMENT_FAILED");
        }
        if ((*latest)["state"] == "DONE") {
            return latest;
        }
    }
    return fail(ErrorKind::timed_out, "the measurement did not end in time; see `ballast health`");
}

}  // namespace

Result<void> check_top_options(const Reader& read) {
    if (read.flag("clients") && read.flag("watch")) {
        return fail(ErrorKind::invalid,
                    "--watch cannot be used with --clients; use --for to measure for longer");
    }
    for (const char* option : {"by", "for"}) {
        if (read.flag(option) && !read.flag("clients")) {
            return fail(ErrorKind::invalid, fmt::format("--{} needs --clients", option));
        }
    }
    return {};
}

Result<int> run_top_clients(const Reader& read, const Coordinator& coordinator,
                            Terminal& terminal) {
    api::ClientMeasurementRequest body{.by = read.text("by")};
    if (read.flag("for")) {
        body.seconds = std::chrono::ceil<std::chrono::seconds>(read.duration("for")).count();
    }
    InterruptWait interrupts;
    TRY(const auto started, ask_coordinator(coordinator, {.method = "POST",
                                                          .target = kClientLoadPath,
                                                          .body = to_json(api::write(body))}));
    if (!is_structured(read.output())) {
        terminal.write_error(
            fmt::format("measuring the clients for {}; press Ctrl-C to cancel\n",
                        format_duration(std::chrono::seconds{started["seconds"].asInt()})));
    }
    TRY(const auto measured, await_measurement(coordinator, started, interrupts));
    print(measured, read.output(), top_clients_page, terminal);
    if (!is_structured(read.output())) {
        print_each_warning(terminal, measured["warnings"]);
    }
    return kExitDone;
}

std::string top_clients_page(const Json::Value& measurement, const Terminal& terminal) {
    const auto& clients = measurement["clients"];
    if (clients.empty()) {
        return "the brokers reported no active clients\n";
    }
    std::vector<const char*> names;
    std::vector<Column> columns;
    for (const auto& [member, title, by] :
         {std::array{"user", "USER", "user"}, std::array{"client_id", "CLIENT-ID", "client-id"}}) {
        if (measurement["by"] == by ||
            std::any_of(clients.begin(), clients.end(),
                        [&](const Json::Value& client) { return !client[member].isNull(); })) {
            names.push_back(member);
            columns.push_back({title});
        }
    }
    columns.insert(columns.end(),
                   {{"IN", true}, {"OUT", true}, {"REQUEST-TIME", true}, {"THROTTLED"}});
    Table table(std::move(columns));
    for (const auto& client : clients) {
        std::vector<Cell> row;
        for (const auto* const member : names) {
            row.push_back({client[member].isNull() ? "-" : client[member].asString()});
        }
        const auto& percent = client["request_percent"];
        row.insert(row.end(),
                   {byte_rate_cell(client["bytes_in"]), byte_rate_cell(client["bytes_out"]),
                    Cell{percent.isNull() ? "-" : fmt::format("{:.1f}%", percent.asDouble())},
                    throttle_cell(client)});
        table.add(std::move(row));
    }
    const auto omitted = measurement["total"].asInt64() - std::int64_t{clients.size()};
    return table.render(terminal) +
           (omitted > 0 ? fmt::format("and {} more with less traffic\n", omitted) : "");
}

}  // namespace ballast::cli
