// How a broker's wait for ZooKeeper is told, before its start and in it. Pure.
#pragma once

#include <optional>
#include <string>

#include "agent/recovery/finding.hpp"
#include "common/base/clock.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast::agent {

// `since` empty: not known; `why` may be empty.
Finding zookeeper_awaited(const NodeIdentity& identity, std::optional<WallTime> since,
                          const std::string& why);

}  // namespace ballast::agent
