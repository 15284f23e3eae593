// What a repeated cutover checks.
#include <fmt/format.h>

#include <algorithm>

#include "coordinator/mirror/maker_settings.hpp"
#include "coordinator/mirror/switchover.hpp"

namespace ballast::mirror {
namespace {

// A topic that was recreated has nothing in common with the one that was copied.
PartitionOffsets copied_offsets(const MirrorState& state, const MirrorCluster& source) {
    PartitionOffsets copied;
    for (const auto& [id, topic] : state.topics) {
        const auto* const original = source.find(topic.name);
        const auto progress = state.progress.find(id);
        if (original == nullptr || progress == state.progress.end() ||
            (!topic.source_id.empty() && topic.source_id != id_of(*original))) {
            continue;
        }
        std::int32_t number = 0;
        for (const auto& partition : progress->second.partitions) {
            copied[{topic.name, number++}] = partition.done;
        }
    }
    return copied;
}

}  // namespace

Result<SwitchOutcome> Switchover::check_late_writes(MirrorCluster& source) {
    TRY(const auto pattern, NamePattern::parse(state_.definition.topics, "--topics"));
    TRY_VOID(source.read_topics({.all = true, .names = {}}));
    TRY_VOID(check_accepted_topics(source));
    std::vector<PartitionName> all;
    std::vector<std::string> others;
    for (const auto& [name, topic] : source.topics()) {
        if (pattern.matches(name) && can_be_mirrored(name)) {
            std::ranges::move(partitions_of(name, std::ssize(topic.partitions)),
                              std::back_inserter(all));
        } else if (!is_infrastructure_topic(name)) {
            others.push_back(name);
        }
    }
    TRY(auto copied, source.offsets(all, kafka::kEarliestOffset));
    TRY(const auto ends, source.offsets(all, kLogEndOffset));
    for (const auto& [name, done] : copied_offsets(state_, source)) {
        copied[name] = done;
    }
    TopicProblems found;
    for (const auto& [name, end] : ends) {
        if (end > copied[name]) {
            found.push_back({kLateWrites,
                             "the source has records that will never be copied, which only "
                             "--accept-loss-in TOPIC gives up, in",
                             name.first,
                             fmt::format("{} (up to {})", to_string(name), end - copied[name])});
        }
    }
    add_problem(outcome_.warnings, "LOSS_ACCEPTED", "the cutover has accepted a loss in",
                {state_.lost_topics.begin(), state_.lost_topics.end()});
    add_problem(outcome_.warnings, "NOT_MIRRORED",
                "the source also has topics that this mirror has not copied", others);
    judge(found);
    return outcome_;
}

}  // namespace ballast::mirror
