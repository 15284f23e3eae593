// The probe of a controller on a node of its own: it serves while it knows who leads.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>

#include "agent/health/readiness.hpp"
#include "common/kafka/describe_cluster.hpp"

namespace ballast::agent {

// Pure. `leads_quorum`: DescribeQuorum names this controller as the leader.
Readiness judge_controller(const kafka::ClusterDescription& controllers, bool leads_quorum,
                           const ProbeTarget& target);

boost::asio::awaitable<Readiness> probe_controller(ProbeTarget target,
                                                   std::chrono::milliseconds limit);

}  // namespace ballast::agent
