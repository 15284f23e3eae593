// Derives lag in seconds, stalls and trends from successive readings of the consumer groups. Pure.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>
#include "common/base/clock.hpp"
#include "coordinator/admin/groups/group.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

struct LagPoint {
    SteadyTime at;
    std::int64_t records = 0;
};

struct GroupLag {
    std::string name;
    std::string state;
    std::size_t members = 0;
    std::vector<std::string> topics = {};
    std::optional<std::int64_t> records =
        {};  // This is empty if it is unknown, or nothing was committed.
    // The oldest unread record is at least this old.
    std::chrono::seconds age{0};
    // The longest time for which a member has not advanced in a partition that has unread records.
    std::chrono::seconds stalled{0};
    std::vector<LagPoint> trend = {};  // one point for each minute of the last hour, and the latest
    // `records` does not include these partitions, in which a member has not committed yet.
    std::int64_t uncommitted_partitions = 0;
    std::vector<Lag> topic_lags = {};  // These are in the order of `topics`.
};

// What lies between a group's position and the log end. An unchecked tail is asked for again.
enum class LogTail : std::uint8_t { unchecked, records, markers, unreadable };
using TailReader = std::function<LogTail(const GroupPartition& partition, std::int64_t position)>;

class LagTracker {
  public:
    // Returns one entry for each group, in the same order. A lag that could consist of transaction
    // markers counts for the age and the stall only if `read_tail` finds a record in it.
    std::vector<GroupLag> update(const std::vector<Group>& groups, SteadyTime now,
                                 const TailReader& read_tail = {});

  private:
    struct EndOffset {
        SteadyTime first_seen;
        std::int64_t offset = 0;
    };
    // What is known of a partition in which a group is behind.
    struct Backlog {
        std::int64_t committed = -1;
        SteadyTime unchanged_since;
        std::vector<EndOffset> ends;  // ascending, and all beyond the group's position
        LogTail tail = LogTail::unchecked;
        std::int64_t tail_end = -1;  // the log end to which `tail` applies

        bool has_records(const GroupPartition& partition, std::int64_t position,
                         const TailReader& read_tail);
        void advance(std::int64_t position, EndOffset end);
    };
    struct Tracked {
        SteadyTime seen;
        std::map<std::pair<std::string, std::int32_t>, Backlog> backlogs;
        std::vector<LagPoint> trend;

        void measure_backlogs(const Group& group, GroupLag& lag, const TailReader& read_tail);
    };

    std::map<std::string, Tracked> groups_;
};

// Returns one note for all groups that have been stalled for five minutes, or none.
std::vector<Notice> stalled_group_notices(const std::vector<GroupLag>& groups);

}  // namespace ballast::coordinator
