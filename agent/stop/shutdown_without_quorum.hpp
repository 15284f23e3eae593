// A KRaft broker waits five minutes for the quorum to approve its controlled shutdown. When all
// pods or hosts stop together, the quorum can go first, and the broker would be killed in that
// wait. The agent ends the wait instead, so that the broker closes its logs.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>

#include "common/base/clock.hpp"
#include "common/base/process_identity.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast::agent {

// Returns true once a majority of the controllers has been unreachable for 10 s, and false once
// the JVM has exited. The clock outlives the call.
boost::asio::awaitable<bool> wait_for_lost_quorum(KafkaQuorum quorum, NodeFolder folders,
                                                  ProcessIdentity jvm, const Clock& clock,
                                                  boost::asio::thread_pool& disk);

// Loads agent/extensions/ShutdownWithoutQuorum.java into the JVM with jcmd. Errors: io, timed_out,
// refused (this Java has no jcmd, or the JVM does not allow attaching).
boost::asio::awaitable<Result<void>> end_wait_for_quorum(NodeIdentity node, ProcessIdentity jvm,
                                                         boost::asio::thread_pool& disk);

}  // namespace ballast::agent
