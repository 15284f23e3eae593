// The checks behind a cutover's promise: every moved group can read on the target each record that
// it has not read on the source, and a compacted topic has the same last value for every key. Those
// that return a Result read records, and block.
#pragma once

#include "coordinator/mirror/mirror_survey.hpp"

namespace ballast::mirror {

std::string group_in(const std::string& group, const PartitionName& partition);

// Finds the topics from which the target deletes earlier than the source.
void find_shorter_retention(const MirrorSurvey& survey, TopicProblems& found);
// Finds the groups that have not read what the source's retention deleted before it was copied.
void find_missed_records(const MirrorSurvey& survey, const std::vector<Group>& groups,
                         TopicProblems& found);
// Finds the partitions in which the copy may have come too late for a tombstone.
void find_late_tombstones(const MirrorSurvey& survey, TopicProblems& found);

// Remembers the log start of each partition of the target that was found complete.
struct ExpiryMemory {
    std::size_t most_partitions = SIZE_MAX;  // One call reads no more than these.
    PartitionOffsets complete_from = {};
};
// Returns the partitions in which the target has deleted what the source's retention keeps. In a
// compacted topic this is only a suspicion, because the record may have been superseded.
Result<std::set<PartitionName>> find_expired_copies(MirrorSurvey& survey, ExpiryMemory& memory);
TopicProblem expired_copy(const PartitionName& partition);

// Finds the partitions whose last record on the target is not the last one that was copied.
Result<void> find_other_ends(MirrorSurvey& survey, TopicProblems& found);
// Finds the positions that lie before the target's first record.
void find_expired_positions(const MirrorSurvey& survey, const GroupPositions& positions,
                            TopicProblems& found);

// Compares the keys of the compacted partitions for which offsets and times leave a doubt, except
// in the `skipped` topics. It then compares the others for ten seconds, the smallest first.
Result<void> find_other_values(MirrorSurvey& survey, const std::set<PartitionName>& expired,
                               const GroupPositions& positions, std::int64_t scan_bytes,
                               const std::set<std::string>& skipped, TopicProblems& found);

}  // namespace ballast::mirror
