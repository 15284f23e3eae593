#include "coordinator/platform/kubernetes/chart_wish.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/document/protocol_version.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

constexpr std::chrono::seconds kAgain{10};

Notice not_applied(const std::string& differences, const std::string& why, std::string next_step) {
    return {.code = "DOCUMENT_NOT_APPLIED",
            .message = fmt::format(
                "the chart's cluster configuration has changed but is not applied {}: {}", why,
                differences),
            .next_step = std::move(next_step)};
}

OperationRequest apply_request(const document::Document& document, const std::string& key) {
    OperationRequest request;
    request.work.kind = OperationKind::apply;
    request.work.document.text = document::to_yaml(document);
    request.key = key;
    return request;
}

}  // namespace

std::optional<Notice> judge_wish(const Result<Operation>& begun, const std::string& differences,
                                 WallTime now) {
    constexpr const char* kTakeBack = "correct or revert the change with `helm upgrade`";
    if (!begun) {
        const auto& error = begun.error();
        if (error.code == "OPERATION_ACTIVE") {
            return std::nullopt;  // its turn comes
        }
        if (error.code == "MAY_LOSE_RECORDS") {
            return not_applied(differences, "because it can cause records to be lost",
                               "to accept that, run `ballast apply /cluster/cluster.yaml` in the "
                               "coordinator's pod");
        }
        if (error.code == "LESS_SECURITY") {
            return not_applied(differences, "because it weakens security",
                               "to accept that, run `ballast apply /cluster/cluster.yaml "
                               "--allow-less-security` in the coordinator's pod");
        }
        if (error.code == "NOT_WHILE_IT_RUNS") {  // its words are for who has `ballast down`
            return not_applied(differences,
                               "because some of it cannot change while the cluster is running",
                               kTakeBack);
        }
        return not_applied(differences, "yet, because " + error.message, kTakeBack);
    }
    // The cluster's document follows a moment after the last step.
    if (!is_over(begun->state) || (begun->ended && now - *begun->ended < kAgain)) {
        return std::nullopt;
    }
    const auto why = begun->state == OperationState::done
                         ? fmt::format("because {} was rolled back", begun->id)
                         : fmt::format("because {} ended ({})", begun->id, begun->message);
    return not_applied(differences, why, kTakeBack);
}

std::optional<Notice> wait_for(const std::optional<TimeWindow>& window,
                               const std::string& differences, WallTime now) {
    if (!window || window->is_open(now)) {
        return std::nullopt;
    }
    return not_applied(
        differences, fmt::format("until the maintenance window {} UTC", window->text()),
        "to apply it now, run `ballast apply /cluster/cluster.yaml` in the coordinator's pod");
}

bool RequestThrottle::allows(const std::string& subject, SteadyTime now) {
    if (subject == asked_ && now - asked_at_ < kAgain) {
        return false;
    }
    asked_ = subject;
    asked_at_ = now;
    return true;
}

net::awaitable<std::optional<Notice>> ChartWish::look(document::Document present,
                                                      document::Document wanted,
                                                      std::string version,
                                                      const Platform::Coordinator& coordinator) {
    wanted = document::with_protocol_kept(present, std::move(wanted));
    const auto differences = join(document::differences(present, wanted), "; ");
    if (differences.empty()) {
        throttle_ = {};
        co_return std::nullopt;
    }
    const SystemClock clock;
    if (auto waits = wait_for(window_, differences, clock.wall())) {
        co_return waits;
    }
    if (!throttle_.allows(document::revision(present) + document::revision(wanted),
                          clock.steady())) {
        co_return notice_;
    }
    // Whoever rolls back, or makes the chart the same again later, means it.
    const auto key = fmt::format("chart-{}-{}", version, document::revision(wanted));
    const auto begun = co_await coordinator.begin(apply_request(wanted, key));
    notice_ = judge_wish(begun, differences, clock.wall());
    co_return notice_;
}

}  // namespace ballast::coordinator
