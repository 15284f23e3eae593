// How commands come to a cluster's topics.
#pragma once

#include <string>

#include "coordinator/admin/topics/topic_client.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// Errors: as broker_agents().
Result<TopicClient> open_topic_client(const ClusterChoice& choice);

}  // namespace ballast::cli
