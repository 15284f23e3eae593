// When Kafka's metadata is read: all of it, or only the topics that a move follows. Pure.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>

#include "common/base/clock.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

// From one snapshot to the next: so that what it costs is at most a tenth of the time.
std::chrono::milliseconds snapshot_period(std::chrono::milliseconds cost,
                                          std::chrono::milliseconds least);

class ReadSchedule {
  public:
    struct Read {
        SteadyTime at;
        bool is_snapshot = true;
    };

    // `least` is the period of a small cluster that is not at rest.
    explicit ReadSchedule(std::chrono::milliseconds least) : least_(least), period_(least) {}

    // A cheap snapshot is then taken before its turn.
    void want_snapshot(SteadyTime now);
    void want_topics(SteadyTime now);
    // It ends the rest, as the two calls above do.
    void note_change(SteadyTime now);
    void never_rest() { may_rest_ = false; }
    // `view` has the result, and `cost` is as in MetadataReader.
    void note_snapshot(const ClusterView& view, std::chrono::milliseconds cost, SteadyTime began,
                       SteadyTime ended);
    void note_topics(SteadyTime began, SteadyTime ended);

    Read next() const;
    std::chrono::milliseconds period() const { return period_ * rest_factor_; }
    // A healthy cluster in which nothing has changed for ten periods is read less often.
    bool is_at_rest() const { return rest_factor_ > 1; }

  private:
    struct Reading {
        SteadyTime wanted;
        SteadyTime began;
        SteadyTime ended;
    };

    std::chrono::milliseconds least_;
    std::chrono::milliseconds period_;
    bool may_rest_ = true;
    int rest_factor_ = 1;
    SteadyTime changed_;
    std::optional<std::size_t> digest_;
    Reading snapshot_;
    Reading topics_;
};

}  // namespace ballast::coordinator
