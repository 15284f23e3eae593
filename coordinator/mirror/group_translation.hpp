// Translates the offsets of all moved groups, with requests that cover many partitions. It blocks.
#pragma once

#include "coordinator/mirror/mirror_survey.hpp"

namespace ballast::mirror {

struct TranslationPass {
    std::int64_t scan_bytes = 0;  // The long scans of one call share these.
    // With an end, a failed partition does not fail the others. Partitions that are not reached by
    // then keep their positions, and the next call begins there.
    std::optional<SteadyTime> until = {};
    std::optional<PartitionName> next = {};  // It is empty once the pass is complete.
    // The copies of these source offsets were not found, and are not searched for again.
    std::map<PartitionName, std::set<std::int64_t>> given_up = {};
    std::string failure = {};  // This is why some partition has only got its safe position.
};

// Errors: unreachable.
Result<GroupPositions> translate_groups(MirrorSurvey& survey, const std::vector<Group>& groups,
                                        TranslationPass& pass);

// Returns an upper bound for the records that each group has read and would read again, apart from
// those that MirrorMaker has copied twice.
std::map<std::string, std::int64_t> count_repeats(const MirrorSurvey& survey,
                                                  const GroupPositions& positions);

// Calls `visit(group, partition, position)` for each position in a topic of the survey.
template <class Visit>
void for_each_position(const MirrorSurvey& survey, const GroupPositions& positions, Visit visit) {
    for (const auto& [group, topics] : positions) {
        for (const auto& [id, of_topic] : topics) {
            const auto topic = survey.topics.find(id);
            for (const auto& [number, position] : of_topic) {
                if (topic != survey.topics.end() && number < topic->second.partitions) {
                    visit(group, survey.partitions.at({topic->second.name, number}), position);
                }
            }
        }
    }
}

}  // namespace ballast::mirror
