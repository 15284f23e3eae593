#include "coordinator/cli/scaling/balance_requests.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "common/base/clock.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command_specs.hpp"
#include "coordinator/cli/status/pages.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "coordinator/preview/preview.hpp"

namespace ballast::cli {

OptionSpec throttle_option() {
    return {.name = "throttle",
            .value = value(ValueKind::text, "auto|RATE"),
            .fallback = "auto",
            .help =
                "Replication throttle for each broker, such as 50MB/s; auto uses the highest rate "
                "that does not raise canary latency"};
}

Result<Json::Value> parse_throttle(const std::string& text) {
    if (text == "auto") {
        return Json::Value(text);
    }
    auto size = text;
    if (size.ends_with("/s")) {
        size.resize(size.size() - 2);
    }
    if (size.ends_with("B")) {
        size.pop_back();
    }
    const auto rate = parse_size(size);
    if (!rate || *rate < 1024) {
        return fail(
            ErrorKind::invalid,
            fmt::format(
                "--throttle: '{}' is neither auto nor a rate of at least 1 KiB/s, such as 50MB/s",
                text));
    }
    return Json::Value(Json::Int64{*rate});
}

Result<api::RebalancePlan> ask_for_plan(const api::RebalanceRequest& request,
                                        const ClusterChoice& choice) {
    return api::read<api::RebalancePlan>(
        ask_for_preview(choice, "/v1/plan/rebalance", api::write(request)));
}

}  // namespace ballast::cli
