#include "coordinator/mirror/left_behind.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "coordinator/mirror/loss_checks.hpp"

namespace ballast::mirror {
namespace {

// The names of a Streams application's topics begin with its group's name, but that can also be the
// beginning of another group's name.
bool is_streams_topic_of(const std::string& group, const std::string& topic,
                         const MovedGroups& moved) {
    for (auto end = topic.find('-', group.size() + 1); end != std::string::npos;
         end = topic.find('-', end + 1)) {
        if (moved.all_names.contains(topic.substr(0, end))) {
            return false;
        }
    }
    return topic.ends_with("-changelog") ||
           (is_repartition_topic(topic) && !moved.read_topics.contains(topic));
}

// After another mirror's cutover, only what it has not copied stays behind.
void pass_over_copied(const MirrorState& mirror, const std::string& id, const std::string& group,
                      PartitionOffsets& needed) {
    const auto progress = mirror.progress.find(id);
    if (progress == mirror.progress.end()) {
        return;
    }
    const auto given = mirror.given.find(group);
    const auto positions = given != mirror.given.end() && given->second.contains(id)
                               ? given->second.at(id)
                               : Positions();
    std::int32_t number = 0;
    for (const auto& partition : progress->second.partitions) {
        const auto from = needed.find({mirror.topics.at(id).name, number});
        const auto position = positions.find(number++);
        if (from != needed.end() &&
            (position == positions.end() ? from->second == 0
                                         : from->second >= position->second.source)) {
            from->second = std::max(from->second, partition.done);
        }
    }
}

class LeftBehind {
  public:
    LeftBehind(MirrorSurvey& survey, const MovedGroups& moved, TopicProblems& found)
        : survey_(survey),
          moved_(moved),
          found_(found),
          others_(read_other_mirrors(survey.target, survey.state.name)) {
        std::erase_if(others_, [&](const MirrorState& other) {
            return other.definition.cluster_id != survey.state.definition.cluster_id;
        });
        for (const auto& [id, topic] : survey.state.topics) {
            copied_.insert(topic.name);
        }
    }

    Result<std::vector<std::string>> find() {
        for (const auto& group : moved_.groups) {
            auto needed = needed_by(group);
            for (const auto& other : others_) {
                leave_to(other, group.name, needed);
            }
            for (const auto& [name, offset] : needed) {
                add_reader(name, group.name, offset);
            }
        }
        TRY_VOID(find_unread());
        return std::vector(waiting_.begin(), waiting_.end());
    }

  private:
    MirrorSurvey& survey_;
    const MovedGroups& moved_;
    TopicProblems& found_;
    std::vector<MirrorState> others_;
    std::set<std::string> copied_;
    std::set<std::string> waiting_;
    std::map<PartitionName, std::map<std::string, std::int64_t>> readers_;

    // The offset is 0 where the group has committed none.
    PartitionOffsets needed_by(const Group& group) const {
        std::set<std::string> names;
        PartitionOffsets committed;
        for (const auto& partition : group.partitions) {
            names.insert(partition.topic);
            committed[{partition.topic, partition.partition}] = partition.committed.value_or(0);
        }
        const auto& all = survey_.source.topics();
        for (auto own = all.lower_bound(group.name + "-");
             own != all.end() && own->first.starts_with(group.name + "-"); ++own) {
            if (is_streams_topic_of(group.name, own->first, moved_)) {
                names.insert(own->first);
            }
        }
        PartitionOffsets needed;
        for (const auto& name : names) {
            const auto* const topic = copied_.contains(name) ? nullptr : survey_.source.find(name);
            for (const auto& partition :
                 partitions_of(name, topic == nullptr ? 0 : std::ssize(topic->partitions))) {
                needed[partition] = committed[partition];
            }
        }
        return needed;
    }

    void leave_to(const MirrorState& other, const std::string& group, PartitionOffsets& needed) {
        const auto pattern = NamePattern::parse(other.definition.groups, "--groups");
        if (!pattern || !pattern->matches(group)) {
            return;
        }
        for (const auto& [id, topic] : other.topics) {
            if (!needed.contains({topic.name, 0}) ||
                copy_of(other, survey_.target, id) == nullptr) {
                continue;
            }
            if (other.phase == Phase::cut_over) {
                pass_over_copied(other, id, group, needed);
            } else if (!has_switched(other.phase)) {
                waiting_.insert(fmt::format("{} (mirror {})", group, other.name));
                needed.erase(needed.find({topic.name, 0}),
                             needed.upper_bound({topic.name, INT32_MAX}));
            }
        }
    }

    void add_unknown(const PartitionName& name, const std::string& group, const std::string& why) {
        found_.push_back({kLeftBehind,
                          "these groups may have unread records in topics that are not copied",
                          name.first, fmt::format("{} ({})", group_in(group, name), why)});
    }

    void add_reader(const PartitionName& name, const std::string& group, std::int64_t offset) {
        const auto& partitions = survey_.source.find(name.first)->partitions;
        if (partitions.at(static_cast<std::size_t>(name.second)).leader < 0) {
            add_unknown(name, group, "it has no leader");
        } else {
            readers_[name][group] = offset;
        }
    }

    Result<void> find_unread() {
        auto& source = survey_.source;
        std::vector<PartitionName> all;
        std::ranges::transform(readers_, std::back_inserter(all),
                               [](auto& one) { return one.first; });
        TRY(auto starts, source.offsets(all, kafka::kEarliestOffset));
        TRY(auto stable, source.offsets(all, kStableOffset));
        TRY(auto ends, source.offsets(all, kLogEndOffset));
        PartitionOffsets from;
        for (const auto& [name, groups] : readers_) {
            const auto next = std::max(groups.begin()->second, starts[name]);
            if (next < stable[name]) {
                from[name] = next;
            }
        }
        std::vector<std::string> names;
        std::ranges::transform(kafka::topics_in(from), std::back_inserter(names),
                               &kafka::TopicPartitions::topic);
        // This shows which are tiered, unless the login may not describe their settings.
        (void)source.settings(names, std::vector<std::string>{kTieredKey});
        source.prefetch(from);
        for (const auto& [name, groups] : readers_) {
            const auto log = source.log_of(name, starts[name], stable[name]);
            for (const auto& [group, committed] : groups) {
                const auto next = first_record(log, committed);
                if (!next) {
                    add_unknown(name, group, next.error().message);
                } else if (*next || std::max(committed, stable[name]) < ends[name]) {
                    found_.push_back(
                        {kLeftBehind,
                         name.first.ends_with("-changelog") && committed == 0
                             ? "these Streams applications have state in topics that are not copied"
                             : "these groups have unread records in topics that are not copied",
                         name.first,
                         fmt::format("{} (up to {})", group_in(group, name),
                                     ends[name] - std::max(committed, starts[name]))});
                }
            }
        }
        return {};
    }
};

}  // namespace

Result<std::vector<std::string>> find_left_behind(MirrorSurvey& survey, const MovedGroups& moved,
                                                  TopicProblems& found) {
    return LeftBehind(survey, moved, found).find();
}

}  // namespace ballast::mirror
