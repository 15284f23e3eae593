// Notices records that Kafka gives up for a share group after their last delivery. Kafka counts
// neither those nor the acknowledgments of a single group. So this compares how far all share
// groups advance with how many records all brokers have had accepted or rejected. Pure.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "coordinator/admin/groups/group.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

// The sums over the brokers. They can be compared only while `jvms` stays the same.
struct ShareAcknowledgments {
    std::string jvms = {};
    std::int64_t finished = 0;  // accepted or rejected
    std::int64_t released = 0;
};

class ShareWatch {
  public:
    // The counts are read after the offsets. Returns an event when a loss begins.
    std::optional<std::string> update(const std::vector<Group>& groups,
                                      const std::optional<ShareAcknowledgments>& counts,
                                      SteadyTime now);
    std::vector<Notice> notices(SteadyTime now) const;

  private:
    struct Interval {
        ShareAcknowledgments counts;  // at its end
        std::map<std::string, std::int64_t> advances = {};
    };
    struct Loss {
        std::vector<std::string> groups;
        SteadyTime seen;
    };
    std::map<std::tuple<std::string, std::string, std::int32_t>, std::int64_t> offsets_;
    std::deque<Interval> intervals_;
    std::optional<Loss> loss_;
};

}  // namespace ballast::coordinator
