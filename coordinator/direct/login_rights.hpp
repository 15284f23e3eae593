// Finds the ACLs that a login lacks. Kafka's metadata silently omits the topics that it may not
// describe, so a safety check on the rest could give a false yes.
#pragma once

#include <set>
#include "common/agent_api/agent.hpp"
#include "coordinator/model/disk_use.hpp"

namespace ballast::coordinator {

// Returns what is on the broker's disks, if the login may describe all of it. `visible` are topics
// that need no check. Errors: refused (code ACL_MISSING), and those of the agent.
boost::asio::awaitable<Result<DiskUse>> read_visible_disks(agent_api::Agent& broker,
                                                           const std::set<std::string>& visible,
                                                           std::chrono::milliseconds limit);

// Names the ACL that operations need, and the command that grants it to the user, whose name may be
// empty. The result is empty if the login has that ACL. Errors: those of the agent.
boost::asio::awaitable<Result<std::string>> find_missing_acl(agent_api::Agent& broker,
                                                             std::string user,
                                                             std::chrono::milliseconds limit);

}  // namespace ballast::coordinator
