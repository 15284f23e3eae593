#include <fmt/format.h>

#include <algorithm>

#include "coordinator/mirror/loss_checks.hpp"
#include "coordinator/mirror/switchover.hpp"

namespace ballast::mirror {

// One group that already reads the target must not hold back the others in a disaster.
Result<SwitchOutcome> Switchover::fail_over() {
    const bool is_repeated = state_.phase == Phase::failed_over;
    if (!is_repeated) {
        TRY_VOID(enter(Phase::failing_over));
    }
    TRY_VOID(await_stopped_maker());
    TRY_VOID(target_.read_topics({.all = true, .names = {}}));
    TRY_VOID(read_own_groups());
    TRY(const auto starts, read_target_offsets(kafka::kEarliestOffset));
    std::vector<std::string> active;
    std::vector<std::string> with_offsets;
    std::vector<std::string> of_other_type;
    std::vector<std::string> rejected;
    std::vector<std::string> uncertain;
    std::vector<std::string> expired;
    for (const auto& [name, topics] : state_.groups) {
        const bool is_share_group = state_.share_groups.contains(name);
        if (has_other_type(name, is_share_group)) {
            of_other_type.push_back(name);
            continue;
        }
        if (is_repeated && state_.given.contains(name) && own_groups_.contains(name) &&
            std::ranges::any_of(own_groups_[name].partitions,
                                [](const auto& one) { return one.committed.has_value(); })) {
            continue;
        }
        if (own_groups_.contains(name) && !own_groups_[name].members.empty()) {
            active.push_back(name);
            continue;
        }
        if (!options_.overwrites_offsets && has_own_offsets(name)) {
            with_offsets.push_back(name);
            continue;
        }
        const auto committed = commit_group(name, is_share_group, topics, starts);
        if (!committed && is_share_group) {
            rejected.push_back(fmt::format("{} ({})", name, committed.error().message));
            outcome_.skipped_groups.push_back(name);
            continue;
        }
        TRY_VOID(committed);
        for (const auto& [id, partitions] : topics) {
            const auto* const copy = copy_of(state_, target_, id);
            for (const auto& [number, position] : copy == nullptr ? Positions() : partitions) {
                const auto subject = group_in(name, {copy->name, number});
                if (const auto start = starts.find({copy->name, number});
                    start != starts.end() && position.target < start->second) {
                    expired.push_back(subject);
                } else if (!position.is_exact) {
                    uncertain.push_back(subject);
                }
            }
        }
    }
    auto& warnings = outcome_.warnings;
    add_problem(warnings, kGroupActive,
                "these groups get no position, because they have members on the target", active);
    add_problem(warnings, kGroupHasOffsets, kOwnOffsets, with_offsets);
    add_problem(warnings, kGroupTypeDiffers, kOtherType, of_other_type);
    add_problem(
        warnings, kShareGroup,
        "the target has not taken the positions of these share groups, which need Kafka 4.2",
        rejected);
    for (const auto& names : {active, with_offsets, of_other_type}) {
        std::ranges::copy(names, std::back_inserter(outcome_.skipped_groups));
    }
    add_problem(warnings, "POSITION_UNCERTAIN", kUncertain, uncertain);
    add_problem(warnings, kPositionExpired,
                "the target has deleted records that these groups may not have read, so they "
                "start at its oldest record",
                expired);
    TRY_VOID(finish(Phase::failed_over));
    return outcome_;
}

}  // namespace ballast::mirror
