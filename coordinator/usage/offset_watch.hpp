// Notices committed offsets that lie beyond the end of their logs. Pure.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/admin/groups/group.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

class OffsetWatch {
  public:
    // Returns the events to tell.
    std::vector<std::string> update(const std::vector<Group>& groups, SteadyTime now);
    std::vector<Notice> notices() const;

  private:
    // It stays until the group commits another offset, also once the log has grown past it.
    struct Excess {
        std::int64_t committed = 0;
        std::int64_t end = 0;  // when it was first seen
        int readings = 0;      // in which the log ended before that offset
    };
    struct Watched {
        std::map<std::pair<std::string, std::int32_t>, Excess> partitions = {};
        SteadyTime seen{};
        bool is_told = false;
    };
    std::map<std::string, Watched> groups_;

    static std::optional<Notice> notice_of(const std::string& group, const Watched& watched);
};

}  // namespace ballast::coordinator
