// What brokers are asked between two steps of an operation that moves replicas. Brokers that do not
// serve or do not answer are left out.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "coordinator/operations/advance.hpp"

namespace ballast::coordinator {

struct BrokerQuestions {
    const std::function<agent_api::Agent*(const std::string& node)>& agent;
    const std::function<const ClusterView&()>& view;
    std::chrono::milliseconds limit;  // for each answer
};

boost::asio::awaitable<std::map<std::int32_t, DiskUse>> read_disks(BrokerQuestions brokers,
                                                                   Step::Asked asked);

// What they have logged within `since` about the replicas that they copy.
boost::asio::awaitable<std::vector<Blocker>> read_replica_failures(BrokerQuestions brokers,
                                                                   Step::Asked copying,
                                                                   std::chrono::seconds since);

}  // namespace ballast::coordinator
