// Notices when retention deletes records before a group has read them, when that is about to
// happen, and when a group's offsets are gone. Pure.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/admin/groups/group.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

class LossWatch {
  public:
    // It follows only the partitions in whose older half a group is, and at most this many.
    static constexpr std::size_t kMostPartitions = 100'000;
    static constexpr std::size_t kMostGroups = 20'000;
    static constexpr std::size_t kMostEvents = 10;  // of one reading

    struct Reading {
        SteadyTime now{};
        bool is_complete = true;  // Every group of the cluster is in it.
        // When a broker last answered a fetch with OFFSET_OUT_OF_RANGE.
        std::optional<SteadyTime> out_of_range = {};
    };

    void update(const std::vector<Group>& groups, const Reading& reading);
    // In `expired_early`, the brokers have deleted records for their old timestamps.
    std::vector<Notice> notices(SteadyTime now,
                                const std::set<std::string>& expired_early = {}) const;
    std::vector<std::string> take_events() { return std::exchange(events_, {}); }
    std::size_t followed_partitions() const { return followed_; }

  private:
    using Place = std::pair<std::string, std::int32_t>;
    struct Sample {
        SteadyTime at{};
        std::int64_t lag = 0;
    };
    struct Position {
        std::int64_t committed = 0;
        std::int64_t start = 0;
        bool is_deleting = false;  // The log start has been seen to move.
        Sample older = {};
        Sample newer = {};
    };
    struct Loss {
        std::int64_t records = 0;
        std::set<Place> partitions = {};  // the first 20
        SteadyTime first{};
        SteadyTime last{};
        std::int64_t untold = 0;
        std::optional<SteadyTime> told = {};
    };
    struct Risk {
        Place place;
        std::int64_t headroom = 0;
        std::chrono::seconds left{0};
    };
    struct Watched {
        SteadyTime seen{};
        bool has_members = false;
        bool has_offsets = false;
        std::map<Place, Position> positions = {};
        std::optional<Loss> loss = {};
        std::optional<Risk> risk = {};

        void lose(const Place& place, std::int64_t records, bool is_news, SteadyTime now);
        void weigh_risk(const Place& place, Position& position, std::int64_t end, SteadyTime now);
    };

    std::map<std::string, Watched> groups_;
    std::size_t followed_ = 0;
    std::vector<std::string> events_;

    void follow(const Group& group, Watched& watched, const Reading& reading);
    void tell_loss(const std::string& name, Watched& watched, SteadyTime now);
    void forget_groups(const Reading& reading);
};

}  // namespace ballast::coordinator
