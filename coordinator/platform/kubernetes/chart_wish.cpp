#include "coordinator/platform/kubernetes/chart_wish.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/cluster/version_floor.hpp"
#include "common/document/listeners.hpp"
#include "common/document/members.hpp"
#include "common/document/pools.hpp"
#include "common/document/protocol_version.hpp"
#include "coordinator/model/recent_time.hpp"
#include "coordinator/operations/clients/client_check.hpp"
#include "coordinator/plan/changes/document_steps.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/stray_rules.hpp"
#include "coordinator/platform/kubernetes/chart_replicas.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

constexpr std::chrono::seconds kAgain{10};

Notice not_applied(const std::string& differences, const std::string& why, std::string next_step,
                   Notice::Outlook outlook = Notice::Outlook::refused) {
    return {.code = "DOCUMENT_NOT_APPLIED",
            .message = fmt::format(
                "the chart's cluster configuration has changed but is not applied {}: {}", why,
                differences),
            .next_step = std::move(next_step),
            .outlook = outlook};
}

bool has_node_on(const ClusterView& view, const std::string& revision) {
    return std::ranges::any_of(running_strays(view),
                               [&](const StrayNode& node) { return node.revision == revision; }) ||
           !view.strays.settings.empty();
}

// The cluster's document follows a moment after the last step.
bool is_under_way(const Operation& operation, WallTime now) {
    return !is_over(operation.state) ||
           (operation.ended && is_recent(*operation.ended, now, kAgain));
}

// Null if there is none.
const Operation* last_document_change(const OperationBook& book) {
    const auto& all = book.all();
    const auto last = std::find_if(all.rbegin(), all.rend(), [](const Operation& operation) {
        return operation.parent.empty() && (operation.work.kind == OperationKind::apply ||
                                            operation.work.kind == OperationKind::settings);
    });
    return last == all.rend() ? nullptr : &*last;
}

bool leads_to(const Operation& operation, const std::string& revision) {
    const auto& document = operation.work.document;
    return (document.later.empty() ? document.revision : document.later.back().revision) ==
           revision;
}

OperationRequest apply_request(const document::Document& document, const std::string& key) {
    OperationRequest request;
    request.work.kind = OperationKind::apply;
    request.work.document.text = document::to_yaml(document);
    request.key = key;
    return request;
}

}  // namespace

document::Document wish_for(const document::Document& present, document::Document wanted,
                            bool has_machine_racks) {
    if (has_machine_racks) {
        wanted.kafka.racks = present.kafka.racks;
    }
    wanted = with_addresses_of_other_brokers(present, std::move(wanted));
    wanted.kafka.pools = with_heaps_of(wanted.kafka.pools, present.kafka.pools);
    for (const auto role : scalable_roles(present, wanted)) {
        wanted = with_replicas(std::move(wanted), role, replicas_of(present, role));
    }
    return at_rest(present, std::move(wanted));
}

net::awaitable<bool> lacks_code(document::Document present, document::Document wanted,
                                ChartOrigin origin, const Platform::Coordinator& coordinator) {
    wanted = document::with_protocol_kept(present, std::move(wanted));
    const auto differences = join(document::differences(present, wanted), "; ");
    if (differences.empty()) {
        co_return false;
    }
    const auto effects = co_await coordinator.foresee(apply_request(wanted, ""));
    auto consent = ChartConsent(origin, coordinator.book(), OperationKind::apply, differences)
                       .granted({})
                       .consent;
    consent.unavailable = true;
    co_return !guard::unconfirmed(effects, consent).empty();
}

std::optional<Notice> judge_wish(const Result<Operation>& begun, const std::string& differences,
                                 WallTime now, const ChartConsent& consent) {
    constexpr const char* kTakeBack =
        "correct or revert the change in your values, and run `helm upgrade` with -f";
    if (!begun) {
        const auto& error = begun.error();
        if (error.code == "OPERATION_ACTIVE") {
            return std::nullopt;  // its turn comes
        }
        if (const auto risks = risks_of_refusal(error);
            !std::ranges::all_of(risks, [&](Risk risk) { return consent.covers(risk); })) {
            // Replicas that are out of sync may catch up.
            return not_applied(differences, "because " + error.message, consent.advice(risks),
                               risks == Risks{Risk::unavailable} ? Notice::Outlook::retried
                                                                 : Notice::Outlook::refused);
        }
        if (error.code == "NOT_WHILE_IT_RUNS") {  // its words are for who has `ballast down`
            return not_applied(differences,
                               "because some of it cannot change while the cluster is running",
                               "run `ballast diff /cluster/cluster.yaml` in the coordinator's pod "
                               "to see why; then " +
                                   std::string(kTakeBack));
        }
        return not_applied(
            differences, "yet, because " + error.message, kTakeBack,
            error.kind == ErrorKind::invalid || error.code == "VERSION_REFUSES_CONFIG" ||
                    error.code == kVersionTooOld  // A roll must not bring in another Kafka.
                ? Notice::Outlook::refused
                : Notice::Outlook::retried);
    }
    if (begun->code == kClientErrors &&
        (begun->state == OperationState::halted || begun->state == OperationState::cancelled)) {
        return not_applied(
            differences,
            fmt::format("because {} made clients fail ({})", begun->id, begun->message),
            consent.advice({Risk::client_errors}) + "; otherwise " + kTakeBack,
            is_over(begun->state) ? Notice::Outlook::refused : Notice::Outlook::retried);
    }
    if (is_under_way(*begun, now)) {
        return std::nullopt;
    }
    const auto why = begun->state == OperationState::done
                         ? fmt::format("because {} was rolled back", begun->id)
                         : fmt::format("because {} ended ({})", begun->id, begun->message);
    return not_applied(differences, why, kTakeBack);
}

std::optional<Notice> wait_for(const std::optional<TimeWindow>& window,
                               const std::string& differences, WallTime now,
                               const ChartConsent* consent) {
    if (!window || window->is_open(now)) {
        return std::nullopt;
    }
    if (const auto risk = consent == nullptr ? std::nullopt : consent->missing()) {
        return not_applied(differences, fmt::format("because this change {}", row_of(*risk).harm),
                           consent->advice({*risk}));
    }
    return not_applied(
        differences, fmt::format("until the maintenance window {} UTC", window->text()),
        "to apply it now, run `ballast apply /cluster/cluster.yaml` in the coordinator's pod",
        Notice::Outlook::scheduled);
}

const Operation* withdrawn_change(const OperationBook& book, const std::string& revision) {
    const auto* const last = last_document_change(book);
    return last == nullptr || last->by != kByChart || last->state == OperationState::done ||
                   leads_to(*last, revision)
               ? nullptr
               : last;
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
                                                      document::Document wanted, ChartOrigin origin,
                                                      const Platform::Coordinator& coordinator) {
    wanted = document::with_protocol_kept(present, std::move(wanted));
    auto differences = join(document::differences(present, wanted), "; ");
    const SystemClock clock;
    is_pending_ = true;
    const bool differs = !differences.empty();
    if (!differs) {
        // The chart went back while its change was under way, as after a timeout with --atomic.
        const auto* const withdrawn =
            withdrawn_change(coordinator.book(), document::revision(wanted));
        if (withdrawn != nullptr && !is_over(withdrawn->state)) {
            if (withdrawn->state != OperationState::cancelling) {
                co_await coordinator.cancel(withdrawn->id);
            }
            co_return std::nullopt;
        }
        if (withdrawn == nullptr ||
            !has_node_on(coordinator.view(), withdrawn->work.document.revision)) {
            is_pending_ = false;
            throttle_ = {};
            co_return std::nullopt;
        }
        differences = "some nodes still run the configuration of " + withdrawn->id;
    }
    const auto risks = foreseen_risks(compare_documents(present, wanted, {}, false));
    const auto consent_now = [&] {
        return ChartConsent(origin, coordinator.book(), OperationKind::apply, differences, risks);
    };
    const auto consent = consent_now();
    // An operation that makes this change has used up its codes, and needs none any more.
    const auto* const last = last_document_change(coordinator.book());
    const bool has_begun = last != nullptr && leads_to(*last, document::revision(wanted)) &&
                           is_under_way(*last, clock.wall());
    if (auto waits = wait_for(window_, differences, clock.wall(), has_begun ? nullptr : &consent);
        waits && differs) {
        co_return waits;
    }
    if (has_begun && last->code == kClientErrors && last->state == OperationState::halted) {
        if (!consent.covers(Risk::client_errors)) {
            co_return judge_wish(*last, differences, clock.wall(), consent);
        }
        co_await coordinator.cancel(last->id);  // The next look starts it again with the consent.
        throttle_ = {};
        co_return std::nullopt;
    }
    if (!throttle_.allows(document::revision(present) + document::revision(wanted),
                          clock.steady())) {
        co_return notice_;
    }
    // Whoever rolls back, or makes the chart the same again later, means it.
    const auto key = fmt::format("chart-{}-{}", origin.version, document::revision(wanted));
    const bool knew_cluster = has_fresh_metadata(coordinator.view());
    auto begun = co_await coordinator.begin(consent.granted(apply_request(wanted, key)));
    begun = with_downtime_code(std::move(begun), coordinator.view());
    // Each upgrade brings a new coordinator, which refuses whatever it cannot check yet.
    if (!begun && begun.error().kind == ErrorKind::refused && !knew_cluster) {
        begun = fail(ErrorKind::refused, begun.error().message, "NOT_KNOWN");
    }
    const bool asks_again = has_begun && !begun && !risks_of_refusal(begun.error()).empty();
    notice_ =
        asks_again ? std::nullopt : judge_wish(begun, differences, clock.wall(), consent_now());
    if (!begun && begun.error().code == "NOT_KNOWN") {
        throttle_ = {};  // a new coordinator knows the cluster in a moment
    }
    co_return notice_;
}

}  // namespace ballast::coordinator
