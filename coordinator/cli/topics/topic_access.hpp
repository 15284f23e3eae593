// How commands come to a cluster's topics.
#pragma once

#include <string>

#include "coordinator/admin/topics/topic_client.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/cli/topics/topic_change.hpp"

namespace ballast::cli {

// Errors: as broker_agents().
Result<TopicClient> open_topic_client(const ClusterChoice& choice);

// With `only_check` nothing is changed. Errors: as TopicClient::configure() and add_partitions().
Result<void> alter_topic(TopicClient& client, const std::string& topic, const TopicChange& change,
                         bool only_check);

}  // namespace ballast::cli
