// Ends a mirror's copying, and gives the consumer groups their positions on the target. It blocks.
#pragma once

#include "coordinator/admin/topics/topic_client.hpp"
#include "coordinator/mirror/mirror_survey.hpp"

namespace ballast::mirror {

struct SwitchOptions {
    bool accepts_loss = false;
    bool overwrites_offsets = false;
    bool is_dry_run = false;
    std::chrono::milliseconds quiet = {};  // The source must not be written for so long.
};

struct SwitchOutcome {
    std::vector<Problem> refusals = {};  // If there is any, the mirror goes on copying.
    std::vector<Problem> warnings = {};
    std::vector<std::string> groups = {};  // These have got their positions.
};

class Switchover {
  public:
    // All arguments outlive it.
    Switchover(MirrorState& state, MirrorStore& store, MirrorCluster& target, TopicClient& client,
               const SwitchOptions& options)
        : state_(state), store_(store), target_(target), client_(client), options_(options) {}

    // Both can be repeated after an error.
    Result<SwitchOutcome> cut_over(MirrorCluster& source);
    Result<SwitchOutcome> fail_over();

  private:
    MirrorState& state_;
    MirrorStore& store_;
    MirrorCluster& target_;
    TopicClient& client_;
    const SwitchOptions& options_;
    SwitchOutcome outcome_;
    std::map<std::string, Group> own_groups_;  // These are the target's.

    Result<void> enter(Phase phase);
    Result<void> await_stopped_maker();
    Result<void> read_own_groups();
    bool has_own_offsets(const std::string& group) const;
    Result<void> check_groups(const std::vector<Group>& groups);
    Result<void> check_records(MirrorSurvey& survey);
    Result<std::vector<std::string>> watch_source(MirrorCluster& source, const MirrorSurvey& before,
                                                  std::chrono::milliseconds time);
    Result<void> switch_groups(MirrorCluster& source, MirrorSurvey& survey,
                               const std::vector<Group>& groups);
    Result<void> commit(GroupPositions positions);
};

}  // namespace ballast::mirror
