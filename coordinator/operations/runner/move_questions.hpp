// What brokers are asked between two steps of an operation. Brokers that do not
// serve or do not answer are left out.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "coordinator/model/disk_use.hpp"
#include "coordinator/operations/leaders/handover.hpp"
#include "coordinator/operations/runner/send_order.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

struct BrokerQuestions {
    const std::function<agent_api::Agent*(const std::string& node)>& agent;
    const std::function<const ClusterView&()>& view;
    std::chrono::milliseconds limit;  // for each answer
};

boost::asio::awaitable<std::map<std::int32_t, DiskUse>> read_disks(BrokerQuestions brokers,
                                                                   Step::Asked asked);

// It asks no further broker after ten seconds, because a handover has only a minute.
boost::asio::awaitable<BusyTopics> read_traffic(BrokerQuestions brokers,
                                                std::vector<std::string> nodes);

// Waits up to five seconds until the leaders serve what they were elected for. The metadata shows a
// new leader well before that, and further elections would only queue up in front of its clients.
boost::asio::awaitable<void> await_new_leaders(BrokerQuestions brokers, Step::Asked leaders,
                                               ElectedPartitions elected);

// What they have logged within `since` about the replicas that they copy.
boost::asio::awaitable<std::vector<Blocker>> read_replica_failures(BrokerQuestions brokers,
                                                                   Step::Asked copying,
                                                                   std::chrono::seconds since);

}  // namespace ballast::coordinator
