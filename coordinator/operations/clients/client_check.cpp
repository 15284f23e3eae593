#include "coordinator/operations/clients/client_check.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/agent_api/error_table.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/client_errors.hpp"

namespace ballast::coordinator {
namespace {

using agent_api::ClientError;
using agent_api::ErrorClass;
using Outcome = ClientVerdict::Outcome;

// The agents read the counters every 5 s. The first broker is watched longer than the others.
struct WatchLength {
    std::chrono::seconds time;
    int readings;
};
constexpr WatchLength kFirstWatch{std::chrono::seconds{8}, 2};
constexpr WatchLength kLaterWatch{std::chrono::seconds{6}, 1};
constexpr std::chrono::seconds kLongestWatch{20};
constexpr int kLastingReadings = 3;
constexpr std::int64_t kLeastFailures = 3;
// An old error counts as new only if it is this many times as frequent within the watch as in the
// ten minutes before it.
constexpr std::int64_t kTimesMore = 10;
constexpr std::int64_t kLeastOfOldError = 100;
constexpr std::size_t kMostEarlierErrors = 500;
// With this key among the earlier errors, not all topics and rejections are known.
constexpr const char* kTooManyDetails = "*";

std::span<const ClientError> errors_of(const ClusterView& view, const NodeView& node) {
    const auto* const clients = client_errors_of(view, node);
    return clients == nullptr ? std::span<const ClientError>() : clients->errors;
}

void observe(ClientWatch& watch, const ClusterView& view) {
    for (const auto& node : view.nodes) {
        const auto* const clients = client_errors_of(view, node);
        if (clients == nullptr) {
            continue;
        }
        auto& broker = watch.brokers[node.name];
        const bool is_first = broker.incarnation != node.incarnation || broker.reading == 0 ||
                              clients->reading < broker.reading;
        if (!is_first && clients->reading == broker.reading) {
            continue;
        }
        ErrorCounts counts;
        for (const auto& error : clients->errors) {
            const auto key = error_key(error);
            const auto rise = (counts[key] = error.count) - broker.last[key];
            if (!is_first && rise > 0) {
                broker.rises[key].count += rise;
                ++broker.rises[key].readings;
            }
        }
        broker.incarnation = node.incarnation;
        broker.reading = clients->reading;
        broker.readings += is_first ? 0 : 1;
        broker.last = std::move(counts);
    }
}

// Compares one changed broker with the past and with the unchanged brokers.
class ErrorComparison {
  public:
    ErrorComparison(const ClientCheck& check, const ClientWatch& watch, const ClusterView& view,
                    std::span<const std::string> changed)
        : check_(check) {
        for (const auto& node : view.nodes) {
            const auto seen = watch.brokers.find(node.name);
            if (std::ranges::count(changed, node.name) > 0 || seen == watch.brokers.end()) {
                continue;
            }
            for (const auto& error : errors_of(view, node)) {
                const auto key = error_key(error);
                const auto earlier = check.earlier.find(key);
                const auto count = recent_elsewhere_[key] += error.recent;
                if (seen->second.rises.contains(key) ||
                    count > (earlier == check.earlier.end() ? 0 : earlier->second)) {
                    rises_elsewhere_.insert(key);
                }
            }
        }
    }

    // Whether the error could count against the change at all.
    bool is_relevant(const ClientError& error) const {
        const auto kind = agent_api::classify_error(error.request, error.error);
        return (kind == ErrorClass::failure || kind == ErrorClass::retriable) &&
               !check_.accepted.contains(error_key(error));
    }

    bool is_new(const ClientError& error, const ClientWatch::Rise& rise) const {
        const auto key = error_key(error);
        const auto earlier = check_.earlier.find(key);
        if (check_.suspects.contains(key)) {
            return true;
        }
        if (error.is_detail()) {
            return !check_.accepted.contains(key) && !rises_elsewhere_.contains(key) &&
                   earlier == check_.earlier.end() && !check_.earlier.contains(kTooManyDetails);
        }
        return !rises_elsewhere_.contains(key) &&
               (earlier == check_.earlier.end() ||
                (rise.count >= kLeastOfOldError && rise.count > kTimesMore * earlier->second));
    }

  private:
    const ClientCheck& check_;
    ErrorCounts recent_elsewhere_;
    ErrorKeys rises_elsewhere_;
};

struct ErrorEvidence {
    ErrorKeys blamed;
    std::vector<std::string> failures;
    bool is_undecided = false;  // A new error has occurred, but not often enough yet.

    void weigh(const NodeView& node, std::span<const ClientError> errors,
               const ClientWatch::Broker& seen, const ErrorComparison& comparison) {
        for (const auto& error : errors) {
            const auto rise = seen.rises.find(error_key(error));
            if (error.is_detail() || rise == seen.rises.end() || !comparison.is_relevant(error)) {
                continue;
            }
            const bool is_final =
                agent_api::classify_error(error.request, error.error) == ErrorClass::failure;
            const bool counts =
                comparison.is_new(error, rise->second) && is_proven(error, rise->second, is_final);
            // An error that another topic or client has had before is new for this one.
            std::vector<std::string> details;
            for (const auto& other : errors) {
                const auto of_detail = seen.rises.find(error_key(other));
                if (counts_error(other, error) && of_detail != seen.rises.end() &&
                    comparison.is_new(other, of_detail->second) &&
                    (counts || is_proven(other, of_detail->second, is_final && other.rejection))) {
                    details.push_back(describe_detail(other));
                    blamed.insert(of_detail->first);
                }
            }
            if (counts || !details.empty()) {
                blamed.insert(rise->first);
                failures.push_back(describe(node, error, rise->second.count, std::move(details)));
            }
        }
    }

    bool is_proven(const ClientError& error, const ClientWatch::Rise& rise, bool is_final) {
        if (rise.readings >= kLastingReadings || (is_final && rise.count >= kLeastFailures)) {
            return true;
        }
        is_undecided = is_undecided || error.quiet.count() == 0;
        return false;
    }

    static std::string describe(const NodeView& node, const ClientError& error, std::int64_t count,
                                std::vector<std::string> details) {
        constexpr std::size_t kShownDetails = 5;
        const auto all = details.size();
        details.resize(std::min(all, kShownDetails));
        return fmt::format(
            "{} on {} ({}{}{}{})",
            error.request == agent_api::kLogin
                ? fmt::format("logins to the listener {} fail", error.listener)
                : fmt::format("{} requests fail with {}", error.request, error.error),
            node.name, counted(count, "time"), all == 0 ? "" : ": ", join(details, ", "),
            all > details.size() ? ", ..." : "");
    }
};

bool is_measured(const ClusterView& view) {
    return std::ranges::any_of(
        view.nodes, [&](const NodeView& node) { return client_errors_of(view, node) != nullptr; });
}

ClientVerdict judge_clients(Operation& operation, ClientWatch& watch, const Situation& now,
                            std::span<const std::string> changed, WatchLength length) {
    auto& check = operation.clients;
    check.accepted.merge(std::exchange(check.blamed, {}));
    if (operation.work.options.allow_client_errors || (!watch.since && !is_measured(now.view))) {
        return {.outcome = Outcome::passed};
    }
    const auto watched = now.now - *(watch.since = watch.since.value_or(now.now));
    observe(watch, now.view);
    const ErrorComparison comparison(check, watch, now.view, changed);
    ErrorEvidence evidence;
    std::vector<std::string> unread;
    for (const auto& name : changed) {
        const auto* const node = find_node(now.view, name);
        const auto& seen = watch.brokers[name];
        if (node != nullptr) {
            evidence.weigh(*node, errors_of(now.view, *node), seen, comparison);
        }
        if (seen.readings < length.readings) {
            unread.push_back(name);
        }
    }
    // An error that the other brokers have too shows there with their next reading.
    const bool is_compared = std::ranges::all_of(watch.brokers, [&](const auto& entry) {
        return entry.second.readings > 0 || watched >= length.time;
    });
    if (!evidence.failures.empty() && is_compared) {
        constexpr std::size_t kShownFailures = 5;
        evidence.failures.resize(std::min(evidence.failures.size(), kShownFailures));
        check.blamed = std::move(evidence.blamed);
        return {.outcome = Outcome::failed,
                .failure = "with the new configuration, " + join(evidence.failures, " and ")};
    }
    if (watched < length.time ||
        (watched < kLongestWatch && (evidence.is_undecided || !unread.empty()))) {
        return {};
    }
    if (!unread.empty()) {
        operation.tell(now.wall, fmt::format("warning: the errors that {} returns to clients could "
                                             "not be read, so they are not checked",
                                             unread.front()));
    }
    return {.outcome = Outcome::passed};
}

void halt_for_clients(Operation& operation, WallTime at, const std::string& failure,
                      std::string_view way_back) {
    apply(operation, OperationEvent::lost, at,
          fmt::format("{0}. To accept these errors, run `ballast operations "
                      "resume {1}`. {2}",
                      failure, operation.id, way_back));
    operation.code = kClientErrors;
}

}  // namespace

void begin_client_check(Operation& operation, ClientWatch& watch, const ClusterView& view,
                        std::string_view changed) {
    watch = {};
    operation.clients.has_passed = false;
    auto& earlier = operation.clients.earlier;
    ErrorCounts recent;
    for (const auto& node : view.nodes) {
        const auto errors =
            node.name == changed ? std::span<const ClientError>() : errors_of(view, node);
        for (const auto& error : errors) {
            recent[error_key(error)] += error.recent;
        }
        if (std::cmp_greater_equal(std::ranges::count_if(errors, &ClientError::is_detail),
                                   agent_api::kMostErrorDetails)) {
            earlier[kTooManyDetails] = 1;
        }
    }
    // A restarted broker has forgotten its errors, so those from before the first one stay.
    for (const bool of_details : {false, true}) {
        for (const auto& node : view.nodes) {
            for (const auto& error : errors_of(view, node)) {
                const auto count = recent.find(error_key(error));
                if (count != recent.end() && error.is_detail() == of_details) {
                    const bool fits = !of_details || earlier.size() < kMostEarlierErrors ||
                                      earlier.contains(count->first);
                    auto& known = earlier[fits ? count->first : kTooManyDetails];
                    known = std::max(known, count->second);
                }
            }
        }
    }
}

ClientVerdict judge_trial(Operation& operation, ClientWatch& watch, const Situation& now,
                          std::span<const std::string> changed) {
    const auto& rollout = operation.work.document.rollout;
    if (operation.clients.has_passed || rollout.is_repair ||
        operation.state != OperationState::running) {
        return {.outcome = Outcome::passed};
    }
    if (changed.empty()) {
        watch = {};
        return {};
    }
    auto verdict = judge_clients(
        operation, watch, now, changed,
        rollout.has_spread && !rollout.trial_node.empty() ? kLaterWatch : kFirstWatch);
    operation.clients.has_passed = verdict.outcome == Outcome::passed;
    if (verdict.outcome == Outcome::failed && rollout.is_protective) {
        halt_for_clients(
            operation, now.wall, verdict.failure,
            fmt::format("The change is not taken back, because it tightens security or protects "
                        "records; `ballast operations cancel {}` {}",
                        operation.id,
                        rollout.has_spread ? "ends the operation, and `ballast apply` then brings "
                                             "the previous settings back"
                                           : "removes it from that broker"));
    }
    return verdict;
}

bool waits_for_clients(Operation& operation, ClientWatch& watch, const Situation& now, Step& step) {
    const auto& document = operation.work.document;
    if (operation.work.kind != OperationKind::apply || document.rollout.is_repair ||
        operation.state != OperationState::running || operation.clients.has_passed) {
        return false;
    }
    // A broker that was down when its turn came had no clients to compare with.
    std::vector<const OperationNode*> restarted;
    for (const auto& node : operation.nodes) {
        if (node.role == Role::kafka && node.turn == Turn::done && node.began &&
            !node.incarnation.empty()) {
            restarted.push_back(&node);
        }
    }
    std::ranges::sort(restarted, std::greater(), &OperationNode::began);
    std::vector<std::string> changed;
    for (const auto* const node : restarted) {
        if (const auto* const seen = find_node(now.view, node->name);
            node->began == restarted.front()->began && seen != nullptr &&
            seen->state == node_state::kServing) {
            changed.push_back(node->name);
        }
    }
    if (changed.empty()) {
        return false;
    }
    const auto verdict = judge_clients(operation, watch, now, changed,
                                       restarted.size() == 1 ? kFirstWatch : kLaterWatch);
    if (verdict.outcome == Outcome::failed) {
        halt_for_clients(
            operation, now.wall, verdict.failure,
            fmt::format(
                fmt::runtime(operation.parent.empty()
                                 ? "To go back, run `ballast operations cancel {0}` and then "
                                   "`ballast operations rollback {0}`"
                                 : "To stop here, run `ballast operations cancel {0}`"),
                operation.id));
    } else if (verdict.outcome == Outcome::watching) {
        step.waits = {{.code = "WATCHING_CLIENTS",
                       .message = fmt::format("checking that {} serves its clients with the new "
                                              "configuration",
                                              changed.back()),
                       .node = changed.back()}};
    }
    operation.clients.has_passed = verdict.outcome == Outcome::passed;
    return !operation.clients.has_passed;
}

ErrorKeys find_suspect_errors(const std::deque<Operation>& operations, const ClusterView& view,
                              WallTime now) {
    constexpr std::chrono::seconds kUndoShows{15};
    ErrorKeys suspects;
    for (const auto& operation : operations) {
        const auto& document = operation.work.document;
        const auto has_change = [&](const NodeView& node) {
            return operation.work.kind == OperationKind::apply &&
                   node.config_revision == document.revision;
        };
        const auto ended = operation.ended.value_or(now);
        if (now - ended > agent_api::kErrorMemory && std::ranges::none_of(view.nodes, has_change)) {
            continue;
        }
        auto blamed = operation.clients.blamed;
        // An error that has gone on without the change has another cause.
        for (const auto& node : view.nodes) {
            for (const auto& error : errors_of(view, node)) {
                if (!has_change(node) && now - error.quiet > ended + kUndoShows) {
                    blamed.erase(error_key(error));
                }
            }
        }
        suspects.merge(blamed);
    }
    return suspects;
}

}  // namespace ballast::coordinator
