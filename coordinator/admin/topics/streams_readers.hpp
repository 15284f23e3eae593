// Finds the Kafka Streams applications that more partitions of a topic would break.
#pragma once

#include <string>
#include <vector>

#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/groups/group.hpp"

namespace ballast {

// Returns the groups that read the topic, and that have a changelog or a repartition topic. Pure.
std::vector<std::string> stateful_readers(const std::string& topic,
                                          const std::vector<Group>& groups,
                                          const std::vector<std::string>& all_topics);

// Returns the first few of their names as a list, or an empty text. Blocks.
std::string find_stateful_readers(const AdminCluster& cluster, const std::string& topic);

}  // namespace ballast
