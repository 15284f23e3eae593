// One measurement of a mirror from both clusters, and the translation of its groups. It blocks.
#pragma once

#include <boost/regex.hpp>
#include <set>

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

struct TranslationPass {
    std::int64_t most_records = 0;
    // Partitions that are not reached by then keep their positions, and the next call begins there.
    SteadyTime until = SteadyTime::max();
    std::string next_topic = {};  // It is empty once the pass is complete.
    std::int32_t next_partition = 0;
};

// Returns the source's groups that match the pattern and read one of the topics.
Result<std::vector<Group>> read_mirrored_groups(MirrorCluster& source, const std::string& pattern,
                                                const std::set<std::string>& topics);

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
    std::set<std::string> dropped;  // These are the other IDs, also if the measurement then fails.
    std::map<std::string, std::vector<PartitionSample>> samples;
    std::int64_t records = 0;
    std::int64_t seconds = 0;
    std::int64_t stalled_seconds = 0;
    std::vector<std::string> behind;  // The partition that has waited longest comes first.
    std::vector<std::string> in_transaction;
    std::vector<std::string> reserved;  // These topics match, but cannot be mirrored.
    std::vector<Problem> problems;

    Result<std::vector<Group>> read_groups();
    Result<GroupPositions> translate_groups(const std::vector<Group>& groups,
                                            TranslationPass& pass);
    // Returns the partitions whose last record on the target is not the last one that was copied.
    Result<std::vector<std::string>> find_other_ends();
    // Returns the partitions in which the target has deleted what the source's retention keeps.
    Result<std::vector<std::string>> find_expired_copies(Millis now);
    // Returns the topics whose retention is shorter on the target, with the source's value.
    Result<std::vector<std::string>> find_shorter_retention();

  private:
    MirrorCluster& source_;
    MirrorCluster& target_;
    MirrorState& state_;

    Result<void> compare_topics();
    Result<void> take_samples(const CompactedTopic& offsets);
    Result<void> find_oldest_records(Millis now, bool is_thorough);
    void sum_up(Millis now);
    std::vector<std::string> topic_names() const;
    CopiedPartition partition_of(const std::string& id, std::int32_t number);
};

}  // namespace ballast::mirror
