// The replication factors of topics. While a partition is being reassigned, Metadata lists its old
// and its new replicas together, so the length of that list is not its replication factor.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <cstdint>
#include <map>
#include <span>
#include <string>

#include "common/kafka/exchange.hpp"
#include "common/kafka/metadata.hpp"

namespace ballast::kafka {

using ReplicationFactors = std::map<std::string, std::int32_t>;

// Returns the number of replicas of the partition with the lowest index, or 0 without partitions.
std::int32_t replica_count(const Topic& topic);

// A reassignment ends as soon as all replicas are in sync, so only an under-replicated topic has
// one.
bool may_be_reassigned(const Topic& topic);

// Returns the target replication factor of each topic that may be reassigned, and sends no request
// if there is none. `topics` must outlive the call. Errors: as Exchange::ask(); refused with the
// code NOT_CONTROLLER by a ZooKeeper-mode broker that is not the controller.
boost::asio::awaitable<Result<ReplicationFactors>> ask_target_factors(Exchange& exchange,
                                                                      std::span<const Topic> topics,
                                                                      CallLimit limit);

// Returns the topic's entry in `targets`, or else its replica count.
std::int32_t replication_factor(const Topic& topic, const ReplicationFactors& targets);

}  // namespace ballast::kafka
