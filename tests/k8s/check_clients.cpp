// check_clients REPORT [START...] applies the rule of broker_starts.hpp to a Kubernetes test.
// REPORT is a file with the output of `ballast canary run -o json`. Each START is a time at which a
// ZooKeeper-mode broker started. The exit code is 0 if the clients were not harmed.
#include <fmt/format.h>
#include <json/value.h>

#include <span>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "tests/integration/support/broker_starts.hpp"

namespace ballast::test {
namespace {

judge::Report read_report(const Json::Value& json) {
    judge::Report report;
    report.failed = json["failed"].asUInt64();
    report.strict_failed = json["strict_failed"].asUInt64();
    report.lost = json["lost"].asUInt64();
    report.duplicated = json["duplicated"].asUInt64();
    report.reordered = json["reordered"].asUInt64();
    for (const auto& error : json["errors"].getMemberNames()) {
        report.errors[error] = json["errors"][error].asUInt64();
    }
    for (const auto& consumer : json["consumers"]) {
        report.consumers.emplace_back().missed = consumer["missed"].asUInt64();
    }
    for (const auto& entry : json["per_second"]) {
        auto& second = report.seconds.emplace_back();
        second.at = parse_rfc3339(entry["at"].asString()).value_or(WallTime{});
        second.failed = entry["failed"].asUInt64();
        second.latencies.count = entry["acknowledged"].asUInt64();
    }
    return report;
}

bool clients_were_unharmed(Json::Value json, const std::vector<WallTime>& starts) {
    auto report = read_report(json);
    json.removeMember("per_second");
    json.removeMember("stalls");
    fmt::print("{}\n", to_json(json));
    if (report.failed + report.strict_failed > 0 && starts_explain_failures(report, starts)) {
        fmt::print("EXCUSED {} records with an unknown topic\n",
                   report.failed + report.strict_failed);
        report.failed = report.strict_failed = 0;
    }
    return json["acknowledged"].asUInt64() > 0 && report.clean() && json["unread"].empty() &&
           json["not_judged"].empty();
}

int check(std::span<char*> arguments) {
    if (arguments.empty()) {
        fmt::print("Usage: check_clients REPORT [START...]\n");
        return 2;
    }
    const auto json = parse_json(read_file(arguments.front()).value_or(""));
    if (!json) {
        fmt::print("The clients left no report: {}\n", json.error().message);
        return 1;
    }
    std::vector<WallTime> starts;
    for (const char* text : arguments.subspan(1)) {
        const auto start = parse_rfc3339(text);
        if (!start) {
            fmt::print("{}\n", start.error().message);
            return 2;
        }
        starts.push_back(*start);
    }
    return clients_were_unharmed(*json, starts) ? 0 : 1;
}

}  // namespace
}  // namespace ballast::test

int main(int argc, char** argv) {
    return ballast::test::check(std::span(argv, static_cast<std::size_t>(argc)).subspan(1));
}
