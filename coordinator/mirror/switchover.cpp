#include "coordinator/mirror/switchover.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "common/base/plural.hpp"
#include "common/kafka/list_offsets.hpp"
#include "coordinator/admin/groups/group_changes.hpp"
#include "coordinator/mirror/creation.hpp"
#include "coordinator/mirror/mirror_report.hpp"

namespace ballast::mirror {
namespace {

using namespace std::chrono_literals;

constexpr const char* kStillWritten = "SOURCE_STILL_WRITTEN";
constexpr const char* kGroupActive = "GROUP_ACTIVE";
constexpr const char* kGroupHasOffsets = "GROUP_HAS_OFFSETS";
constexpr const char* kOwnOffsets =
    "these groups have their own offsets on the target, which only --overwrite-offsets replaces";

Millis millis_now() {
    return to_millis(SystemClock().wall());
}

bool has_same_offsets(const Group& one, const Group& other) {
    return one.name == other.name && other.members.empty() &&
           std::ranges::equal(one.partitions, other.partitions, {}, &GroupPartition::committed,
                              &GroupPartition::committed);
}

}  // namespace

Result<void> Switchover::enter(Phase phase) {
    return std::exchange(state_.phase, phase) == phase ? Result<void>()
                                                       : store_.store(target_, phase);
}

Result<void> Switchover::await_stopped_maker() {
    const SystemClock clock;
    for (const auto until = clock.steady() + 2min; clock.steady() < until;) {
        TRY(const bool runs, target_.has_members(state_topic(state_.name)));
        if (!runs) {
            return {};
        }
        target_.reader().brokers().pause(250ms);
    }
    return fail(ErrorKind::timed_out,
                "MirrorMaker has not stopped; stop `ballast mirror run`, and repeat this command");
}

Result<void> Switchover::read_own_groups() {
    TRY(auto groups, target_.groups());
    own_groups_.clear();
    for (auto& group : groups) {
        own_groups_[group.name] = group;
    }
    return {};
}

// An earlier attempt's commit is not the group's own.
bool Switchover::has_own_offsets(const std::string& group) const {
    const auto own = own_groups_.find(group);
    if (own == own_groups_.end()) {
        return false;
    }
    auto given =
        state_.given.contains(group) ? state_.given.at(group) : GroupPositions::mapped_type();
    return std::ranges::any_of(own->second.partitions, [&](const GroupPartition& partition) {
        const auto* const topic = target_.find(partition.topic);
        if (!partition.committed || topic == nullptr || !state_.topics.contains(id_of(*topic))) {
            return false;
        }
        const auto& positions = given[id_of(*topic)];
        const auto position = positions.find(partition.partition);
        return position == positions.end() || position->second.target != partition.committed;
    });
}

Result<void> Switchover::check_groups(const std::vector<Group>& groups) {
    TRY_VOID(read_own_groups());
    std::vector<std::string> active;
    std::vector<std::string> with_offsets;
    for (const auto& group : groups) {
        if (!group.members.empty()) {
            active.push_back(group.name + " on the source");
        }
        if (own_groups_.contains(group.name) && !own_groups_[group.name].members.empty()) {
            active.push_back(group.name + " on the target");
        }
        if (!options_.overwrites_offsets && has_own_offsets(group.name)) {
            with_offsets.push_back(group.name);
        }
    }
    add_problem(outcome_.refusals, kGroupActive, "stop the consumers of these groups", active);
    add_problem(outcome_.refusals, kGroupHasOffsets, kOwnOffsets, with_offsets);
    return {};
}

Result<void> Switchover::check_records(MirrorSurvey& survey) {
    auto problems = survey.problems;
    add_problem(
        problems, "NOT_CAUGHT_UP",
        fmt::format("up to {} must still be copied from", counted(survey.records, "record")),
        survey.behind);
    add_problem(problems, "OPEN_TRANSACTION", "a transaction has not ended in",
                survey.in_transaction);
    if (survey.behind.empty()) {
        TRY(const auto differing, survey.find_other_ends());
        add_problem(problems, kCopyIncomplete,
                    "the target has lost records or has another writer, because its last record "
                    "is not the source's in",
                    differing);
    }
    TRY(const auto expired, survey.find_expired_copies(millis_now()));
    add_problem(problems, kCopyIncomplete,
                "the target's retention has deleted records that the source keeps in", expired);
    add_problem(outcome_.warnings, "NAME_RESERVED",
                "these topics stay behind, because MirrorMaker reserves their names",
                survey.reserved);
    for (auto& problem : problems) {
        const guard::Effect loss{.kind = guard::EffectKind::loses_records};
        const bool is_accepted =
            (problem.code == kRecordsLost || problem.code == kCopyIncomplete) &&
            guard::check_consent({loss}, {.loss = options_.accepts_loss});
        (is_accepted ? outcome_.warnings : outcome_.refusals).push_back(std::move(problem));
    }
    return {};
}

// Returns the partitions that have grown, as soon as there is one.
Result<std::vector<std::string>> Switchover::watch_source(MirrorCluster& source,
                                                          const MirrorSurvey& before,
                                                          std::chrono::milliseconds time) {
    PartitionOffsets known;
    for (const auto& [id, topic] : before.topics) {
        for (const auto& name : partitions_of(topic.name, topic.partitions)) {
            known[name] = before.samples.at(id).at(static_cast<std::size_t>(name.second)).end;
        }
    }
    const auto keys = std::views::keys(known);
    const std::vector<PartitionName> all(keys.begin(), keys.end());
    const SystemClock clock;
    for (const auto until = clock.steady() + time;; source.reader().brokers().pause(1s)) {
        const bool is_last = clock.steady() >= until;
        TRY_VOID(source.read_topics({.all = true, .names = {}}));
        TRY(const auto ends, source.offsets(all, kafka::kLatestOffset));
        std::vector<std::string> written;
        for (const auto& name : all) {
            if (ends.at(name) != known.at(name)) {
                written.push_back(to_string(name));
            }
        }
        if (is_last || !written.empty()) {
            return written;
        }
    }
}

// The positions are stored first, so that a repeated command recognizes them.
Result<void> Switchover::commit(GroupPositions positions) {
    std::vector<std::string> uncertain;
    std::vector<std::string> expired;
    for (auto& [name, topics] : positions) {
        const bool has_own = has_own_offsets(name);
        TRY(const auto group, target_.reader().locate_for_commit(name));
        std::map<PartitionName, std::int64_t> own;
        for (const auto& partition : group.partitions) {
            if (partition.committed && has_own) {
                own[{partition.topic, partition.partition}] = *partition.committed;
            }
        }
        guard::OffsetChange change{.group = name};
        for (auto& [id, partitions] : topics) {
            const auto topic = state_.topics.find(id);
            const auto* const copy =
                topic == state_.topics.end() ? nullptr : target_.find(topic->second.name);
            if (copy == nullptr || id_of(*copy) != id) {
                continue;
            }
            TRY(auto starts, target_.offsets(partitions_of(copy->name, topic->second.partitions),
                                             kafka::kEarliestOffset));
            for (auto& [number, position] : partitions) {
                // Below the log start, auto.offset.reset would decide, and by default skip all.
                if (const auto start = starts[{copy->name, number}]; position.target < start) {
                    position.target = start;
                    expired.push_back(fmt::format("{} in {}-{}", name, copy->name, number));
                }
                change.offsets.push_back({copy->name, number, position.target});
                if (const auto known = own.find({copy->name, number}); known != own.end()) {
                    change.skipped_records +=
                        std::max<std::int64_t>(position.target - known->second, 0);
                }
                if (!position.is_exact) {
                    uncertain.push_back(fmt::format("{} in {}-{}", name, copy->name, number));
                }
            }
        }
        if (change.offsets.empty()) {
            continue;
        }
        Records given;
        put(given, "given", {{name, topics}}, {});
        TRY_VOID(store_.write(target_, given));
        TRY(const auto approved,
            guard::approve(std::move(change), {.loss = options_.overwrites_offsets}));
        TRY_VOID(commit_offsets(target_.reader().brokers(), group, approved));
        outcome_.groups.push_back(name);
    }
    add_problem(outcome_.warnings, "POSITION_UNCERTAIN",
                "these groups get an earlier position, so they may repeat records", uncertain);
    add_problem(outcome_.warnings, "POSITION_EXPIRED",
                "the target has deleted records that these groups may not have read, so they "
                "start at its oldest record",
                expired);
    return {};
}

Result<void> Switchover::switch_groups(MirrorCluster& source, MirrorSurvey& survey,
                                       const std::vector<Group>& groups) {
    constexpr std::int64_t kMostScanned = 2'000'000;
    TranslationPass pass{.most_records = kMostScanned};
    TRY(auto positions, survey.translate_groups(groups, pass));
    TRY_VOID(commit(std::move(positions)));
    TRY(const auto written, watch_source(source, survey, 0s));
    add_problem(outcome_.refusals, kStillWritten, "a producer has returned to", written);
    TRY(const auto later, survey.read_groups());
    if (!std::ranges::equal(groups, later, has_same_offsets)) {
        outcome_.refusals.push_back({kGroupActive, "a group has changed on the source meanwhile"});
    }
    return {};
}

Result<SwitchOutcome> Switchover::cut_over(MirrorCluster& source) {
    CompactedTopic offsets(state_topic(state_.name) + ".offsets");
    // Its progress is a copy, because only `run` may begin a topic's.
    auto first_state = state_;
    MirrorSurvey first(source, target_, first_state);
    TRY_VOID(first.measure(offsets, millis_now(), false));
    TRY(auto groups, first.read_groups());
    TRY_VOID(check_groups(groups));
    const bool is_refused = !std::exchange(outcome_.refusals, {}).empty();
    TRY(const auto written,
        watch_source(source, first,
                     is_refused ? std::min(options_.quiet, 3000ms) : options_.quiet));
    add_problem(outcome_.refusals, kStillWritten, "stop the producers of", written);

    TRY(state_, store_.load(target_));
    if (state_.phase != Phase::copying && state_.phase != Phase::cutting_over) {
        return fail(ErrorKind::refused, "another command has switched this mirror meanwhile");
    }
    MirrorSurvey survey(source, target_, state_);
    TRY_VOID(survey.measure(offsets, millis_now(), true));
    TRY_VOID(check_records(survey));
    TRY(groups, survey.read_groups());
    TRY_VOID(check_groups(groups));
    if (outcome_.refusals.empty()) {
        TRY(const auto since, watch_source(source, first, 0s));
        add_problem(outcome_.refusals, kStillWritten, "stop the producers of", since);
    }
    if (is_refused && outcome_.refusals.empty()) {
        outcome_.refusals.push_back({kGroupActive, "a group has only just stopped; try again"});
    }
    if (options_.is_dry_run) {
        std::ranges::transform(groups, std::back_inserter(outcome_.groups), &Group::name);
        return outcome_;
    }
    if (outcome_.refusals.empty()) {
        TRY_VOID(enter(Phase::cutting_over));
        TRY_VOID(await_stopped_maker());
        TRY_VOID(switch_groups(source, survey, groups));
    }
    if (!outcome_.refusals.empty()) {
        TRY(state_, store_.load(target_));
        TRY_VOID(enter(state_.phase == Phase::cutting_over ? Phase::copying : state_.phase));
        return outcome_;
    }
    TRY_VOID(enter(Phase::cut_over));
    TRY_VOID(restore_timestamp_settings(state_, target_, client_));
    return outcome_;
}

// One group that already reads the target must not hold back the others in a disaster.
Result<SwitchOutcome> Switchover::fail_over() {
    const bool is_repeated = state_.phase == Phase::failed_over;
    if (!is_repeated) {
        TRY_VOID(enter(Phase::failing_over));
    }
    TRY_VOID(await_stopped_maker());
    TRY_VOID(target_.read_topics({.all = true, .names = {}}));
    TRY_VOID(read_own_groups());
    GroupPositions positions;
    std::vector<std::string> active;
    std::vector<std::string> with_offsets;
    for (const auto& [name, topics] : state_.groups) {
        if (is_repeated && state_.given.contains(name) && own_groups_.contains(name)) {
            continue;
        }
        if (own_groups_.contains(name) && !own_groups_[name].members.empty()) {
            active.push_back(name);
        } else if (!options_.overwrites_offsets && has_own_offsets(name)) {
            with_offsets.push_back(name);
        } else {
            positions[name] = topics;
        }
    }
    add_problem(outcome_.warnings, kGroupActive,
                "these groups get no position, because they have members on the target", active);
    add_problem(outcome_.warnings, kGroupHasOffsets, kOwnOffsets, with_offsets);
    TRY_VOID(commit(std::move(positions)));
    TRY_VOID(enter(Phase::failed_over));
    TRY_VOID(restore_timestamp_settings(state_, target_, client_));
    return outcome_;
}

}  // namespace ballast::mirror
