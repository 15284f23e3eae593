#include "coordinator/cli/topics/topic_access.hpp"

#include <utility>

#include "coordinator/cli/client/broker_agents.hpp"

namespace ballast::cli {

Result<TopicClient> open_topic_client(const ClusterChoice& choice) {
    TRY(auto agents, broker_agents(choice));
    return Result<TopicClient>(std::in_place, std::move(agents), TopicClient::Limits{});
}

Result<void> alter_topic(TopicClient& client, const std::string& topic, const TopicChange& change,
                         bool only_check) {
    if (!change.settings.empty()) {
        TRY_VOID(client.configure(topic, to_request(change.settings), only_check));
    }
    if (change.adds_partitions()) {
        TRY_VOID(client.add_partitions(topic, change.partitions_to, only_check));
    }
    return {};
}

}  // namespace ballast::cli
