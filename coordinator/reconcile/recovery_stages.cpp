// Rebuilds a KRaft quorum that has lost the disks of a majority of its voters. recovery_plan.cpp
// explains the procedure.
#include "coordinator/reconcile/recovery_stages.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/text.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/reconcile/member_stages.hpp"
#include "coordinator/reconcile/recovery_plan.hpp"
#include "coordinator/reconcile/staged_kinds.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::string_view kRejoinStage = "rejoin";
constexpr std::string_view kCatchUpStage = "catch-up";

// A journal from another version may lack a stage, which then counts as not begun.
const StageRecord& record_of(const StageInput& input, std::string_view stage) {
    static const StageRecord kNotBegun;
    const auto* const found = input.operation.staged->find(stage);
    return found == nullptr ? kNotBegun : *found;
}

Decision perform_recovery(const StageInput& input, std::string_view action, std::string doing) {
    auto decision = perform(input, {.name = action, .nodes = input.goal.nodes}, std::move(doing));
    return decision.is_done() && !decision.items.empty()
               ? Decision::fail("CHANGED_MEANWHILE", decision.items.front())
               : decision;
}

// The disks may have returned while the operation was paused, so each attempt checks them first.
Decision stop_for_recovery(const StageInput& input) {
    auto checked = perform_recovery(input, kCheckRecovery, "checking the metadata logs");
    return checked.is_done() ? perform_recovery(input, kStopControllers, "stopping the controllers")
                             : checked;
}

Decision rebuild_quorum(const StageInput& input) {
    const auto& recovery = input.goal.recovery;
    auto decision = stop_for_recovery(input);
    if (decision.is_done()) {
        decision = perform_recovery(input, kInstallMetadataLog,
                                    "copying the metadata log of " + recovery.source);
    }
    return decision.is_done()
               ? Decision::done(fmt::format(
                     "{} is the only voter, with the metadata log of {} up to offset {}",
                     recovery.leader, recovery.source, recovery.end_offset))
               : decision;
}

Decision join_recovered_quorum(const StageInput& input) {
    return perform_recovery(input, kJoinRecovery, "moving the old metadata logs aside");
}

Decision start_recovered_quorum(const StageInput& input) {
    auto started = perform_recovery(input, kStartControllers, "starting the controllers");
    if (started.is_done()) {
        started = perform(input, {.name = kFindStrandedBrokers},
                          "checking that the brokers can find the new leader");
    }
    const auto& view = input.seen.view;
    if (!started.is_done() || has_fresh_quorum(view)) {
        return started;
    }
    return Decision::wait("STAGE_RUNS",
                          fmt::format("no broker reports {} as the leader yet; `ballast status` "
                                      "shows whether it and a broker are running",
                                      input.goal.recovery.leader));
}

// A combined node stays blocked if it was the last in-sync replica of a partition.
Decision await_recovered_controllers(const StageInput& input) {
    constexpr std::chrono::seconds kUnblocks{45};
    const auto& view = input.seen.view;
    auto decision = Decision::done();
    for (const auto& name : input.goal.nodes) {
        const auto* const node = find_node(view, name);
        const bool is_heard = node != nullptr && is_fresh(view, node->heard);
        if (is_heard && node->ready) {
            decision.items.push_back(name);
        } else if ((is_heard && !node->incarnation.empty()) ||
                   input.seen.now - input.memory.began < kUnblocks) {
            return Decision::wait("STAGE_RUNS", name + " is not serving yet");
        }
    }
    return decision;
}

Decision restore_recovered_votes(const StageInput& input) {
    const auto& goal = input.goal;
    const auto& serving = record_of(input, kCatchUpStage).items;
    const auto& document = input.seen.document;
    auto joining = recovered_voters(goal, input.seen.view, document);
    std::erase_if(joining, [&](const std::string& name) {
        return name == goal.recovery.leader || std::ranges::count(serving, name) == 0;
    });
    auto decision = joining.empty()
                        ? Decision::done()
                        : change_votes(input, OperationKind::add_votes, std::move(joining));
    std::vector<std::string> missing;
    for (const auto& node : input.seen.view.nodes) {
        const auto is_in = [&](const auto& names) {
            return std::ranges::count(names, node.name) > 0;
        };
        if (is_in(goal.nodes) ? !is_in(serving) : is_in(goal.also_lost) && !node.ready) {
            missing.push_back(node.name);
        }
    }
    std::vector<std::string> left;
    if (!missing.empty()) {
        left.push_back(fmt::format(
            "the quorum works without {}; bring each back with `ballast node replace NODE`",
            join(missing, ", ")));
    }
    if (is_splitting(document)) {
        left.push_back(fmt::format(
            "run `ballast scale controllers {}` to finish the move to dedicated controllers",
            document.controllers.replicas));
    }
    left.emplace_back(
        "restart transactional producers that fail, and the clients of a topic whose lost "
        "partitions you add again");
    if (decision.is_done()) {
        decision.message = join(left, "; then ");
    }
    return decision;
}

}  // namespace

std::vector<Stage> recovery_stages(const Goal& /*goal*/) {
    return {
        {kStopStage, "stop the remaining controllers", stop_for_recovery},
        {kRebuildStage, "make one controller the only voter", rebuild_quorum},
        {kRejoinStage, "move the other controllers' metadata logs aside", join_recovered_quorum},
        {"start", "start the controllers", start_recovered_quorum},
        {kCatchUpStage, "wait until the controllers serve", await_recovered_controllers},
        {"vote", "make the other controllers voters again", restore_recovered_votes}};
}

// Once the new leader has its log, no other controller may start with its old one.
Decision cancel_recovery(const StageInput& input) {
    bool is_rebuilt = record_of(input, kRebuildStage).attempts > 0;
    if (is_rebuilt && record_of(input, kRejoinStage).state != StageState::done) {
        auto joined = join_recovered_quorum(input);
        is_rebuilt = joined.is_done();
        if (!is_rebuilt && joined.verb != Decision::Verb::fail) {
            return joined;
        }
    }
    if (record_of(input, kStopStage).attempts > 0 &&
        record_of(input, kCatchUpStage).attempts == 0) {
        const auto action = is_rebuilt ? kStartControllers : kResumeControllers;
        if (auto started = perform_recovery(input, action, "starting the controllers");
            !started.is_done()) {
            return started;
        }
    }
    return Decision::done(is_rebuilt
                              ? fmt::format("the quorum stays rebuilt on {}; run `ballast node "
                                            "replace NODE` for each controller that is not a voter",
                                            input.goal.recovery.leader)
                              : "the quorum was not rebuilt");
}

}  // namespace ballast::coordinator
