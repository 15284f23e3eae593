// What `mirror run` stores and checks after each measurement. It blocks.
#pragma once

#include "coordinator/mirror/group_translation.hpp"
#include "coordinator/mirror/loss_checks.hpp"

namespace ballast::mirror {

class MirrorMonitor {
  public:
    // The store outlives the monitor.
    explicit MirrorMonitor(MirrorStore& store) : store_(store) {}

    // Stores the progress, and puts the lag and the problems into the state's reading.
    Result<void> record(MirrorSurvey& survey);
    // Stores the groups' positions, and adds the problems that need records or groups. The lag
    // matters more, so this takes at most a third of the time, and its failure is only noted.
    void review(MirrorSurvey& survey);
    // This is why the last review has not been complete.
    const std::string& failure() const { return failure_; }

  private:
    MirrorStore& store_;
    TranslationPass pass_{.scan_bytes = 16 << 20};
    ExpiryMemory expiry_{.most_partitions = 200};
    Millis pass_began_ = 0;
    SteadyTime next_review_;
    TopicProblems missed_;
    TopicProblems expired_;
    std::string failure_;

    Result<void> store_positions(MirrorSurvey& survey);
    Result<void> check_copies(MirrorSurvey& survey);
};

}  // namespace ballast::mirror
