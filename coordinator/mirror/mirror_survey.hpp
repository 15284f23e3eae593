// One measurement of a mirror from both clusters, and the translation of its groups. It blocks.
#pragma once

#include <boost/regex.hpp>

#include "coordinator/mirror/compacted_topic.hpp"
#include "coordinator/mirror/progress.hpp"

namespace ballast::mirror {

class NamePattern {
  public:
    // A comma separates alternatives, as in MirrorMaker. Errors: invalid.
    static Result<NamePattern> parse(const std::string& text, const char* option);
    bool matches(const std::string& name) const;

  private:
    boost::regex pattern_;
};

class MirrorSurvey {
  public:
    // All three outlive the survey, which updates the state's progress.
    MirrorSurvey(MirrorCluster& source, MirrorCluster& target, MirrorState& state)
        : source_(source), target_(target), state_(state) {}

    // `offsets` is MirrorMaker's topic. Without `is_thorough`, it looks for the oldest record only
    // in the partitions that stand still and in those that are furthest behind.
    Result<void> measure(CompactedTopic& offsets, Millis now, bool is_thorough);

    // These are the topics that both clusters still have as they were, by their target IDs.
    std::map<std::string, MirroredTopic> topics;
    std::map<std::string, std::vector<PartitionSample>> samples;
    std::int64_t records = 0;
    std::int64_t seconds = 0;
    std::int64_t stalled_seconds = 0;
    std::vector<std::string> behind;  // The partition that has waited longest comes first.
    std::vector<std::string> in_transaction;
    std::vector<Problem> problems;

    // Returns the source's groups that match the mirror and read its topics.
    Result<std::vector<Group>> read_groups();
    Result<GroupPositions> translate_groups(const std::vector<Group>& groups,
                                            std::int64_t most_records);
    // Returns the partitions whose last record on the target is not the last one that was copied.
    Result<std::vector<std::string>> find_other_ends();

  private:
    MirrorCluster& source_;
    MirrorCluster& target_;
    MirrorState& state_;

    Result<void> compare_topics();
    Result<void> take_samples(const CompactedTopic& offsets);
    Result<void> find_oldest_records(Millis now, bool is_thorough);
    void sum_up(Millis now);
    CopiedPartition partition_of(const std::string& id, std::int32_t number);
};

}  // namespace ballast::mirror
