// Kafka's metadata silently omits the topics that a login may not describe. A safety check on the
// rest could give a false yes, so this finds out whether any are omitted.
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

}  // namespace ballast::coordinator
