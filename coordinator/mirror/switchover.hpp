// Ends a mirror's copying, and gives the consumer groups their positions on the target. It blocks.
#pragma once

#include "common/base/units.hpp"
#include "coordinator/mirror/mirror_survey.hpp"

namespace ballast::mirror {

// A switch waits out an election or a quota, because a second attempt would cost more downtime.
inline constexpr Patience kSwitchPatience{.failures = std::chrono::seconds{30},
                                          .throttling = std::chrono::minutes{5}};

struct SwitchOptions {
    bool accepts_loss = false;
    std::set<std::string> accepts_loss_in = {};  // These are names of topics.
    bool overwrites_offsets = false;
    bool is_dry_run = false;
    std::chrono::milliseconds quiet = {};  // The source must not be written for so long.
    // The search for positions and the comparison of keys may each read so much.
    std::int64_t scan_bytes = 512 * kMebi;
};

struct SwitchOutcome {
    std::vector<Problem> refusals = {};  // If there is any, the mirror goes on copying.
    std::vector<Problem> warnings = {};
    std::vector<std::string> groups = {};              // These have got their positions.
    std::map<std::string, std::int64_t> repeats = {};  // It is as in count_repeats().
    std::set<std::string> lost_topics = {};            // Their loss was accepted.
    std::vector<std::string> skipped_groups = {};      // A failover has given them no position.
};

class Switchover {
  public:
    // All arguments outlive it.
    Switchover(MirrorState& state, MirrorStore& store, MirrorCluster& target,
               const SwitchOptions& options)
        : state_(state), store_(store), target_(target), options_(options) {}

    // Both can be repeated after an error. A cutover that fails lets the mirror copy again.
    Result<SwitchOutcome> cut_over(MirrorCluster& source);
    Result<SwitchOutcome> fail_over();
    // After a cutover, it refuses if the source has records that were not copied. It changes
    // nothing.
    Result<SwitchOutcome> check_late_writes(MirrorCluster& source);
    // Gives the copies the settings that clients need. Both switches end with it.
    Result<void> restore_settings();

  private:
    static constexpr const char* kGroupHasOffsets = "GROUP_HAS_OFFSETS";
    static constexpr const char* kOwnOffsets =
        "these groups have their own offsets on the target, which only --overwrite-offsets "
        "replaces";
    static constexpr const char* kGroupTypeDiffers = "GROUP_TYPE_DIFFERS";
    static constexpr const char* kOtherType =
        "these groups are share groups on only one of the clusters; remove them from the target "
        "with `ballast group delete`";
    static constexpr const char* kUncertain =
        "these groups get an earlier position, so they may repeat records";

    MirrorState& state_;
    MirrorStore& store_;
    MirrorCluster& target_;
    const SwitchOptions& options_;
    SwitchOutcome outcome_;
    std::map<std::string, Group> own_groups_;  // These are the target's.

    Result<void> enter(Phase phase);
    Result<MirrorState> load_unswitched();
    Result<void> await_stopped_maker();
    Result<void> read_own_groups();
    bool has_own_offsets(const std::string& group) const;
    bool has_other_type(const std::string& group, bool is_share_group) const;
    Result<void> check_groups(const MovedGroups& moved);
    Result<void> check_share_groups(const MirrorSurvey& survey, const MovedGroups& moved,
                                    GroupPositions& positions, TopicProblems& found);
    void count_acknowledged(const MirrorSurvey& survey, const MovedGroups& moved);
    Result<void> check_accepted_topics(const MirrorCluster& source) const;
    bool accepts_loss_in(const std::string& topic) const;
    void judge(const TopicProblems& found);
    Result<GroupPositions> check_promise(MirrorSurvey& survey, const MovedGroups& moved);
    void add_warnings(const MirrorSurvey& survey, const GroupPositions& positions);
    Result<void> check_unchanged(MirrorSurvey& survey, const MovedGroups& moved);
    Result<void> store_last_survey(MirrorSurvey& survey);
    Result<void> switch_groups(MirrorSurvey& survey, const MovedGroups& moved,
                               const GroupPositions& positions);
    Result<PartitionOffsets> read_target_offsets(std::int64_t which);
    Result<void> commit_group(const std::string& name, bool is_share_group,
                              GroupPositions::mapped_type topics, const PartitionOffsets& starts);
    Result<void> finish(Phase phase);
};

}  // namespace ballast::mirror
