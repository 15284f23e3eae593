// One look at the topics that a broker has not been seen to know yet.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>

#include "agent/health/known_topics.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast::agent {

// What is left of `awaited` (at first all topics that ZooKeeper has) after the broker's own
// Metadata: less those that are being deleted or were never led, of which no controller tells
// anybody. Ends within `limit`, and half a second more where ZooKeeper does not answer the
// farewell. Errors: as zookeeper::Session and log_in() have them.
boost::asio::awaitable<Result<AwaitedTopics>> look_at_topics(NodeIdentity node,
                                                             AwaitedTopics awaited,
                                                             std::chrono::milliseconds limit);

}  // namespace ballast::agent
