// One measurement of a mirror from both clusters. It blocks.
#pragma once

#include <boost/regex.hpp>
#include <set>

#include "coordinator/mirror/compacted_topic.hpp"
#include "coordinator/mirror/mirror_report.hpp"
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

// The source's groups that match a mirror's pattern and read one of its topics.
struct MovedGroups {
    std::vector<Group> groups = {};           // They have their offsets in all topics.
    std::set<std::string> share_groups = {};  // These are among `groups`.
    std::set<std::string> read_topics = {};   // These two are of all groups, moved or not.
    std::set<std::string> all_names = {};
};
Result<MovedGroups> read_moved_groups(MirrorCluster& source, const std::string& pattern,
                                      const std::set<std::string>& topics);

// Returns the other mirrors of the target, as far as they can be read.
std::vector<MirrorState> read_other_mirrors(MirrorCluster& target, const std::string& name);

// Returns null unless the target still has the topic that the mirror knows by this ID.
const kafka::Topic* copy_of(const MirrorState& state, const MirrorCluster& target,
                            const std::string& id);

bool is_repartition_topic(std::string_view topic);

// One partition of a survey. The pointers are valid as long as the survey.
struct SurveyedPartition {
    PartitionName name;
    std::string id;  // It is that of the target topic.
    const TopicSample* topic = nullptr;
    const PartitionSample* sample = nullptr;
    TopicProgress::Partition* progress = nullptr;
};

// When each partition of a tiered topic may next be searched for the records that are about to
// expire. Such a search reads a segment from the remote storage.
using RemoteSearches = std::map<PartitionName, Millis>;

class MirrorSurvey {
  public:
    // All three outlive the survey, which updates the state's progress.
    MirrorSurvey(MirrorCluster& source_cluster, MirrorCluster& target_cluster, MirrorState& mirror)
        : source(source_cluster), target(target_cluster), state(mirror) {}

    // `offsets` is MirrorMaker's topic. Without `is_thorough`, it looks for the oldest record only
    // in the partitions that stand still and in those that are furthest behind. Without `searches`,
    // it searches no tiered topic.
    Result<void> measure(CompactedTopic& offsets, bool is_thorough,
                         RemoteSearches* searches = nullptr);
    Result<MovedGroups> read_groups();
    CopiedPartition logs_of(const SurveyedPartition& partition);
    // The history says nothing about a topic whose log has shrunk, so it is then empty.
    const History& history_of(const std::string& id) const;

    MirrorCluster& source;
    MirrorCluster& target;
    MirrorState& state;

    Millis began = 0;
    // These are the topics that both clusters still have as they were, by their target IDs.
    std::map<std::string, MirroredTopic> topics;
    std::set<std::string> dropped;  // These are the other IDs, also if the measurement then fails.
    std::map<std::string, TopicSample> samples;
    std::map<PartitionName, SurveyedPartition> partitions;
    std::int64_t records = 0;
    std::int64_t seconds = 0;
    std::int64_t stalled_seconds = 0;
    std::vector<std::string> behind;  // The partition that has waited longest comes first.
    std::vector<std::string> in_transaction;
    std::vector<std::string> unreplicated;  // They have records above the high watermark.
    std::vector<std::string> reserved;      // These topics match, but cannot be mirrored.
    TopicProblems problems;

  private:
    std::set<PartitionName> under_min_isr_;

    Result<void> compare_topics();
    Result<void> take_samples(const CompactedTopic& offsets);
    void find_expiring_records(RemoteSearches* searches);
    Result<void> find_oldest_records(bool is_thorough);
    void find_unreplicated_records(bool is_thorough);
    void sum_up();
    void complete_start_offsets(Group& group) const;
};

}  // namespace ballast::mirror
