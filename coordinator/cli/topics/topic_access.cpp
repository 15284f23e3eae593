#include "coordinator/cli/topics/topic_access.hpp"

#include <utility>

#include "coordinator/cli/client/broker_agents.hpp"

namespace ballast::cli {

Result<TopicClient> open_topic_client(const ClusterChoice& choice) {
    TRY(auto agents, broker_agents(choice));
    return Result<TopicClient>(std::in_place, std::move(agents), TopicClient::Limits{});
}

}  // namespace ballast::cli
