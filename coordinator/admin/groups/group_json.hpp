// Consumer groups as the HTTP API returns them. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/admin/groups/group.hpp"
#include "coordinator/admin/groups/offset_reset.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast {

api::GroupListGroup group_entry(const Group& group);

struct GroupPartitionPage {
    std::optional<std::int64_t> lag_above;  // only partitions whose lag may be higher
    std::string after_topic;                // empty: from the first partition
    std::int32_t after_partition = 0;
    std::size_t most = 10'000;
};
// The member `next` is "TOPIC:PARTITION" if more partitions follow, and null otherwise.
api::GroupDescription group_message(const Group& group, const GroupPartitionPage& page);

api::GroupReset reset_message(const std::string& group, const std::vector<OffsetMove>& moves,
                              bool done);
// Errors: invalid.
Result<std::vector<OffsetMove>> requested_moves(const api::GroupResetRequest& request);

}  // namespace ballast
