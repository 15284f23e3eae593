// Changes to consumer groups that have no members. All block; errors of all: unreachable, refused
// (the group has members again, or another coordinator), not_found, invalid.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "coordinator/admin/asked_brokers.hpp"
#include "coordinator/admin/groups/group.hpp"
#include "coordinator/admin/groups/offset_reset.hpp"
#include "coordinator/guard/guard.hpp"

namespace ballast {

// Refused while the group has members: they would not notice, and commit their own offsets again.
Result<void> check_without_members(const Group& group, std::string_view deed);

// Of the partitions that these topics name, or, without any, of all that the group has committed.
Result<std::vector<OffsetMove>> plan_reset(AskedBrokers& brokers, const Group& group,
                                           const std::vector<ResetTopic>& topics,
                                           const ResetTarget& target);

// Checks an earlier plan again, and keeps each offset within the log. Refused if the group has
// committed another offset than a move's `from`; a move without one is not compared.
Result<std::vector<OffsetMove>> recheck_reset(AskedBrokers& brokers, const Group& group,
                                              std::vector<OffsetMove> moves);

Result<void> commit_offsets(AskedBrokers& brokers, const Group& group,
                            const guard::Approved<guard::OffsetChange>& offsets);
Result<void> delete_group(AskedBrokers& brokers, const Group& group,
                          const guard::Approved<guard::GroupDeletion>& deletion);

}  // namespace ballast
