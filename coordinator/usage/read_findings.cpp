#include "coordinator/usage/read_findings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <span>
#include <string_view>
#include <tuple>

#include "common/agent_api/symptoms.hpp"
#include "common/base/first_few.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

// These say that the broker is busy or old, and not that it has a fault.
bool is_no_fault(const ReadFailure& failure) {
    constexpr std::array<std::string_view, 7> kErrors{"COORDINATOR_LOAD_IN_PROGRESS",
                                                      "REBALANCE_IN_PROGRESS",
                                                      "REQUEST_TIMED_OUT",
                                                      "THROTTLING_QUOTA_EXCEEDED",
                                                      "UNSTABLE_OFFSET_COMMIT",
                                                      "UNSUPPORTED_VERSION",
                                                      ""};
    // LOG_DIR_OFFLINE reports this one.
    const bool is_offline_directory =
        failure.request == "DescribeLogDirs" && failure.error == "KAFKA_STORAGE_ERROR";
    return is_offline_directory || std::ranges::count(kErrors, std::string_view(failure.error)) > 0;
}

bool is_reported_by_agent(const ReadFailure& failure, const NodeView& node) {
    return failure.is_of_coordinator && node.symptoms &&
           std::ranges::count(node.symptoms->found, agent_api::kGroupCoordinatorFailed,
                              &agent_api::Symptom::code) > 0;
}

bool is_denied(const ReadFailure& failure) {
    return failure.error.ends_with("AUTHORIZATION_FAILED");
}

// Consumers send these requests too, or need the same coordinator.
bool affects_clients(const ReadFailure& failure) {
    return !is_denied(failure) &&
           (failure.is_of_coordinator || failure.request == "ListOffsets" ||
            failure.request == "OffsetFetch" || failure.request == "Metadata");
}

std::string name_objects(std::span<const ReadFailure> failures) {
    constexpr std::size_t kNamed = 3;
    return first_few(failures, kNamed, &ReadFailure::object);
}

Notice failed_coordinator_notice(std::span<const ReadFailure> failures, const std::string& node) {
    return {.code = agent_api::kGroupCoordinatorFailed,
            .message = fmt::format("{} leads {}, but answers {}, so the consumer groups that are "
                                   "stored there cannot join or commit",
                                   node, name_objects(failures), failures.front().error),
            .next_step = fmt::format(
                "search the log of {0} for \"Failed to load metadata\", and restart {0} if the "
                "cause has passed; if its copy is damaged, run `ballast node replace-replica {0} "
                "{1}`. If no other copy is sound, or Ballast does not run the broker, stop {0}, "
                "move both the partition's directory and the file cleaner-offset-checkpoint out of "
                "the log directory, and start {0}; unless another replica is in sync, that loses "
                "the committed offsets of those groups",
                node, failures.front().object),
            .degrades = true,
            .is_critical = true,
            .nodes = {node}};
}

std::string read_failure_step(const ReadFailure& failure, const ClusterView& view,
                              const std::string& node) {
    if (is_denied(failure)) {
        return "give Ballast's login the ACLs that `ballast doctor --help` lists";
    }
    const auto look =
        view.agentless ? fmt::format("look for the cause in the log of {}", node)
                       : fmt::format("run `ballast logs {} --level WARN` to find the cause", node);
    return affects_clients(failure)
               ? fmt::format(
                     "{}; if it has passed, restart the broker with `ballast roll --node {}`", look,
                     node)
               : look;
}

// All of them have the same broker, request and error.
Notice read_failure_notice(std::span<const ReadFailure> failures, const ClusterView& view) {
    const auto& first = failures.front();
    const auto& node = find_broker(view, first.broker)->name;
    if (first.is_of_coordinator && view.agentless) {
        return failed_coordinator_notice(failures, node);
    }
    return {.code = "KAFKA_READ_FAILS",
            .message = fmt::format(
                "{} keeps answering {}{} with {}, {}", node, first.request,
                first.object.empty() ? "" : " for " + name_objects(failures), first.error,
                affects_clients(first) ? "so consumers fail there too"
                                       : "so Ballast's lists and metrics are incomplete"),
            .next_step = read_failure_step(first, view, node),
            .degrades = affects_clients(first),
            .nodes = {node}};
}

std::vector<Notice> read_failure_notices(std::vector<ReadFailure> lasting,
                                         const ClusterView& view) {
    constexpr std::size_t kMostNotices = 10;
    const auto kind = [](const ReadFailure& one) {
        return std::tuple(!one.is_of_coordinator, !affects_clients(one), one.broker, one.request,
                          one.error);
    };
    std::ranges::sort(lasting, {},
                      [&](const auto& one) { return std::pair(kind(one), one.object); });
    std::vector<Notice> notices;
    for (auto first = lasting.begin(); first != lasting.end() && notices.size() < kMostNotices;) {
        const auto last = std::find_if(first, lasting.end(),
                                       [&](const auto& one) { return kind(one) != kind(*first); });
        notices.push_back(read_failure_notice({first, last}, view));
        first = last;
    }
    return notices;
}

}  // namespace

std::vector<Notice> LastingFailures::update(const std::vector<ReadFailure>& failures,
                                            const ClusterView& view, SteadyTime now) {
    constexpr int kLeastReadings = 3;
    const auto before = std::exchange(streaks_, {});
    for (const auto& failure : failures) {
        const auto* const node = find_broker(view, failure.broker);
        if (is_no_fault(failure) || node == nullptr || node->state != node_state::kServing ||
            is_reported_by_agent(failure, *node)) {
            continue;
        }
        const std::pair key(failure, node->incarnation);
        const auto earlier = before.find(key);
        streaks_[key] = earlier == before.end()
                            ? Streak{now, 1}
                            : Streak{earlier->second.since,
                                     std::min(earlier->second.readings + 1, kLeastReadings)};
    }
    std::vector<ReadFailure> lasting;
    for (const auto& [key, streak] : streaks_) {
        if (streak.readings >= kLeastReadings && now - streak.since >= std::chrono::minutes{1}) {
            lasting.push_back(key.first);
        }
    }
    return read_failure_notices(std::move(lasting), view);
}

}  // namespace ballast::coordinator
