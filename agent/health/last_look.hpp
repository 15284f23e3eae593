// The agent's own look at what its node would leave behind, at the last moment before it obeys a
// coordinator: what the coordinator knows is a second old or more, and from elsewhere.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/awaitable.hpp>

#include "agent/health/jvm_figures.hpp"
#include "agent/jmx/jmx_client.hpp"
#include "agent/recovery/start_facts.hpp"
#include "common/base/result.hpp"

namespace ballast::agent {

// Refused (code NO_REPLICA_TO_SPARE) where the broker leads partitions that would fall under their
// min ISR without it. What is not known forbids nothing: the coordinator has judged already, and a
// broker that answers nobody may need its restart. Pure.
Result<void> may_leave(const BrokerFigures& broker);

// Refused (code NO_MAJORITY_WITHOUT_IT) where the other servers of its ensemble that serve are no
// majority. One that does not answer counts as down. Pure.
Result<void> may_leave(const EnsembleFacts& ensemble);

// Asks the broker, for about 3 s at most. The canary's partitions count only while a replica is out
// of sync. After the handover of the leaders, they may be the only sign that another broker has
// failed. Errors: of may_leave().
boost::asio::awaitable<Result<void>> last_look(boost::asio::any_io_executor executor,
                                               jmx::JmxTarget jvm);

}  // namespace ballast::agent
