#include "coordinator/cli/security/acl_watch.hpp"

#include <fmt/format.h>

#include <optional>
#include <set>
#include <string>

#include "common/base/clock.hpp"
#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"

namespace ballast::cli {
namespace {

// Asks until the coordinator answers, because a short network fault must not end a long wait.
Result<Json::Value> ask_for_observation(const Coordinator& coordinator,
                                        const http::ClientRequest& request,
                                        InterruptWait& interrupts) {
    const SystemClock clock;
    const auto end = clock.steady() + std::chrono::minutes{1};
    for (;;) {
        auto latest = ask_coordinator(coordinator, request);
        if (!latest && latest.error().kind == ErrorKind::not_found) {
            return fail(ErrorKind::unreachable, latest.error().message, latest.error().code);
        }
        if (latest || latest.error().kind != ErrorKind::unreachable || clock.steady() > end ||
            interrupts.wait(std::chrono::seconds{1})) {
            return latest;
        }
    }
}

}  // namespace

Result<Json::Value> observe_requests(std::chrono::milliseconds time, const ClusterChoice& choice,
                                     Terminal& terminal) {
    const std::string path = "/v1/acl-observations";
    InterruptWait interrupts;
    TRY(const auto coordinator, coordinator_of(choice));
    Json::Value body;
    body["seconds"] = std::chrono::ceil<std::chrono::seconds>(time).count();
    TRY(auto latest,
        ask_coordinator(coordinator, {.method = "POST", .target = path, .body = to_json(body)}));
    const auto own = path + "/" + latest["id"].asString();
    std::set<std::string> shown;
    bool has_begun = false;
    std::optional<bool> is_early_end_wanted;
    while (latest["state"] != "DONE") {
        http::ClientRequest request{.target = own};
        if (interrupts.wait(std::chrono::milliseconds{250})) {
            is_early_end_wanted = is_early_end_wanted.value_or(has_begun && interrupts.is_ctrl_c());
            request = {.method = "POST", .target = own + "/finish", .body = "{}"};
        }
        TRY(latest, ask_for_observation(coordinator, request, interrupts));
        if (latest["state"] == "RUNNING" && !std::exchange(has_begun, true)) {
            terminal.write_error(
                fmt::format("observing all requests for {}; press Ctrl-C to stop early\n",
                            format_duration(time)));
        }
        for (const auto& gap : latest["gaps"]) {
            if (shown.insert(gap.asString()).second) {
                print_warning(terminal, printable(gap.asString()));
            }
        }
    }
    if (latest["complete"].asBool() &&
        !is_early_end_wanted.value_or(latest["seconds"].asInt() >= body["seconds"].asInt())) {
        latest["complete"] = false;
        print_warning(terminal,
                      latest["gaps"].append("the observation was ended early").asString());
    }
    for (const auto& remark : latest["undecided"]) {
        print_warning(terminal, printable(remark.asString()));
    }
    for (const auto& denial : latest["denied"]) {
        print_warning(terminal, "denied: " + printable(denial.asString()));
    }
    if (!latest["denied"].empty()) {
        print_warning(
            terminal,
            "--allow grants none of these; use `ballast acl allow` where that is intended");
    }
    return latest;
}

}  // namespace ballast::cli
