// Reads some topics again between two snapshots, from the broker that gave the last one.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <string>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "coordinator/agents/partition_visitors.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

class TopicReader {
  public:
    // The agent outlives this, and `limit` applies to each request.
    TopicReader(agent_api::Agent& agent, std::int32_t broker, std::chrono::milliseconds limit)
        : channel_(agent),
          exchange_(channel_, "ballast-coordinator"),
          broker_(broker),
          limit_(limit) {}

    // It fails if the broker's metadata may be outdated.
    boost::asio::awaitable<Result<PartitionTable>> read(std::vector<std::string> topics,
                                                        bool is_agentless);

  private:
    BrokerChannel channel_;
    kafka::Exchange exchange_;
    std::int32_t broker_;
    std::chrono::milliseconds limit_;
    bool has_negotiated_ = false;

    boost::asio::awaitable<Result<void>> check_follows_quorum();
    boost::asio::awaitable<Result<void>> list_reassignments(TableFiller::Moves& into);
};

}  // namespace ballast::coordinator
