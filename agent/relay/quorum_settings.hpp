// Reads and writes dynamic broker settings in the metadata quorum itself. A broker changes only its
// own overrides, so no other broker can take back a value that has killed one.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>

#include "common/agent_api/dynamic_settings.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast::agent {

// Sends the changes to the active controller, or writes them to ZooKeeper. Nothing validates the
// values. Errors: unreachable, timed_out, refused, invalid, io.
boost::asio::awaitable<Result<void>> write_quorum_settings(NodeFolder folders,
                                                           NodeIdentity identity,
                                                           agent_api::DynamicSettings changes,
                                                           boost::asio::thread_pool& disk);

// The values may be secrets. Errors: those of zookeeper::Session.
boost::asio::awaitable<Result<agent_api::DynamicSettings>> read_zookeeper_settings(
    NodeIdentity identity);

}  // namespace ballast::agent
