// The part of a switch that checks the groups, and gives them their positions.
#include <algorithm>

#include "coordinator/mirror/loss_checks.hpp"
#include "coordinator/mirror/switchover.hpp"

namespace ballast::mirror {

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

bool Switchover::has_other_type(const std::string& group, bool is_share_group) const {
    const auto own = own_groups_.find(group);
    return own != own_groups_.end() &&
           (own->second.type == kafka::GroupType::share) != is_share_group;
}

Result<void> Switchover::check_groups(const MovedGroups& moved) {
    TRY_VOID(read_own_groups());
    std::vector<std::string> active;
    std::vector<std::string> with_offsets;
    std::vector<std::string> of_other_type;
    for (const auto& group : moved.groups) {
        if (!group.members.empty()) {
            active.push_back(group.name + " on the source");
        }
        if (own_groups_.contains(group.name) && !own_groups_[group.name].members.empty()) {
            active.push_back(group.name + " on the target");
        }
        if (has_other_type(group.name, moved.share_groups.contains(group.name))) {
            of_other_type.push_back(group.name);
        } else if (!options_.overwrites_offsets && has_own_offsets(group.name)) {
            with_offsets.push_back(group.name);
        }
    }
    add_problem(outcome_.refusals, kGroupActive, "stop the consumers of these groups", active);
    add_problem(outcome_.refusals, kGroupHasOffsets, kOwnOffsets, with_offsets);
    add_problem(outcome_.refusals, kGroupTypeDiffers, kOtherType, of_other_type);
    return {};
}

// It removes the positions that the target cannot take.
Result<void> Switchover::check_share_groups(const MirrorSurvey& survey, const MovedGroups& moved,
                                            GroupPositions& positions, TopicProblems& found) {
    if (moved.share_groups.empty()) {
        return {};
    }
    TRY(const bool is_supported, target_.supports_share_groups());
    for (const auto& group : moved.groups) {
        if (!moved.share_groups.contains(group.name)) {
            continue;
        }
        if (!is_supported) {
            positions.erase(group.name);
        }
        for (const auto& one : group.partitions) {
            const PartitionName name{one.topic, one.partition};
            if (survey.partitions.contains(name) && (!is_supported || !one.committed)) {
                found.push_back(
                    {kShareGroup,
                     is_supported
                         ? "the source reports no start offset, which `kafka-share-groups.sh "
                           "--reset-offsets` sets there, so these share groups may skip records"
                         : "the target has no share groups, which need Kafka 4.2 and its finalized "
                           "features, so these get no position",
                     one.topic, group_in(group.name, name)});
            }
        }
    }
    return {};
}

// Only its start offset moves, so a share group gets again what it has acknowledged beyond that.
void Switchover::count_acknowledged(const MirrorSurvey& survey, const MovedGroups& moved) {
    for (const auto& group : moved.groups) {
        for (const auto& one : group.partitions) {
            const auto partition = survey.partitions.find({one.topic, one.partition});
            if (one.share_lag && one.committed && partition != survey.partitions.end() &&
                outcome_.repeats.contains(group.name)) {
                outcome_.repeats[group.name] += std::max<std::int64_t>(
                    partition->second.sample->end - *one.committed - *one.share_lag, 0);
            }
        }
    }
}

// The positions are stored first, so that a repeated command recognizes them.
Result<void> Switchover::commit_group(const std::string& name, bool is_share_group,
                                      GroupPositions::mapped_type topics,
                                      const PartitionOffsets& starts) {
    // Kafka treats the offset -1 as none. It replaces what a rehearsal has left.
    PartitionOffsets wanted;
    PartitionOffsets own;
    for (const auto& partition : own_groups_[name].partitions) {
        if (partition.committed && starts.contains({partition.topic, partition.partition})) {
            own[{partition.topic, partition.partition}] = *partition.committed;
            wanted[{partition.topic, partition.partition}] = -1;
        }
    }
    for (auto& [id, partitions] : topics) {
        const auto* const copy = copy_of(state_, target_, id);
        for (auto& [number, position] : partitions) {
            // Below the log start, auto.offset.reset would decide, and by default skip all.
            if (copy != nullptr && starts.contains({copy->name, number})) {
                position.target = std::max(position.target, starts.at({copy->name, number}));
                wanted[{copy->name, number}] = position.target;
            }
        }
    }
    if (wanted.empty()) {
        return {};
    }
    guard::OffsetChange change{.group = name, .is_share_group = is_share_group};
    const bool has_own = has_own_offsets(name);
    for (const auto& [partition, offset] : wanted) {
        change.offsets.push_back({partition.first, partition.second, offset});
        if (has_own && own.contains(partition)) {
            change.skipped_records += std::max<std::int64_t>(offset - own[partition], 0);
        }
    }
    Records given;
    put(given, "given", {{name, topics}}, {});
    TRY_VOID(store_.write(target_, given));
    TRY(const auto approved,
        guard::approve(std::move(change), {.loss = options_.overwrites_offsets}));
    TRY_VOID(target_.commit(approved));
    outcome_.groups.push_back(name);
    return {};
}

}  // namespace ballast::mirror
