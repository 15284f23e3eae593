// Derives lag in seconds, stalls and trends from successive readings of the consumer groups. Pure.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>
#include "common/agent_api/client_errors.hpp"
#include "common/base/clock.hpp"
#include "coordinator/admin/groups/group.hpp"

namespace ballast::coordinator {

struct LagPoint {
    SteadyTime at;
    std::int64_t records = 0;
};

// A group counts as stalled after this long.
inline constexpr std::chrono::minutes kStalledAfter{5};

struct StalledPartition {
    std::string topic;
    std::int32_t partition = 0;
    std::optional<std::int64_t> offset;  // the committed one
    std::chrono::seconds stalled{0};
    // A transaction is open at that position. This is its ID, or empty if that is not known.
    std::optional<std::string> transaction = {};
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
    std::vector<Lag> topic_lags = {};           // These are in the order of `topics`.
    std::vector<StalledPartition> stalls = {};  // the longest first, and at most kMostStalls
    // Why the group keeps rebalancing; it is empty if it does not.
    std::string rebalances = {};
    // For a minute, no member has had these, although members read their topics and records wait.
    std::vector<StalledPartition> unassigned = {};
};

// What lies between a group's position and the log end. An unchecked tail is asked for again.
enum class LogTail : std::uint8_t { unchecked, records, markers, unreadable };
using TailReader = std::function<LogTail(const GroupPartition& partition, std::int64_t position)>;

using Rebalances = std::map<std::string, agent_api::Rebalancing>;  // by group

class LagTracker {
  public:
    static constexpr std::size_t kMostStalls = 20;

    // Returns one entry for each group, in the same order. A lag that could consist of transaction
    // markers counts for the age and the stall only if `read_tail` finds a record in it.
    std::vector<GroupLag> update(const std::vector<Group>& groups, SteadyTime now,
                                 const TailReader& read_tail = {},
                                 const Rebalances& rebalances = {});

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
        // The readings since the last commit in which members had joined or left, and the first.
        int churns = 0;
        SteadyTime first_churn{};
        bool was_assigned = false;
        std::optional<SteadyTime> unassigned_since = {};

        bool has_records(const GroupPartition& partition, std::int64_t position,
                         const TailReader& read_tail);
        void advance(std::int64_t position, EndOffset end);
    };
    struct Tracked {
        SteadyTime seen;
        std::map<std::pair<std::string, std::int32_t>, Backlog> backlogs;
        std::vector<LagPoint> trend;

        std::size_t members = 0;  // a hash of their IDs when the group last had any
        std::size_t offsets = 0;  // a hash of all that it has committed
        SteadyTime advanced{};    // when that last changed
        std::int64_t logged_rebalances = 0;
        SteadyTime churned{};
        int churns = 0;  // readings with new members or rebalances, without a long pause
        std::string reason;

        void note_churn(const Group& group, const agent_api::Rebalancing* logged);
        std::chrono::seconds crash_loop(const Backlog& backlog) const;
        void count_backlog(const std::pair<std::string, std::int32_t>& place, Backlog& backlog,
                           GroupLag& lag) const;
        void measure_backlogs(const Group& group, GroupLag& lag, const TailReader& read_tail);
    };

    std::map<std::string, Tracked> groups_;
};

}  // namespace ballast::coordinator
