// Whether the cluster still counts on a stopped broker's copy of one partition.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <set>

#include "agent/relay/peer_login.hpp"
#include "common/kafka/describe_topic_partitions.hpp"

namespace ballast::agent {

// Returns why the copy must stay, or an empty text. Pure.
std::string reason_to_keep_replica(const kafka::EligiblePartition& state, std::int32_t self,
                                   const std::set<std::int32_t>& sound_brokers);

// In KRaft mode, this asks a broker whose metadata is up to date. Errors: unreachable, not_found.
boost::asio::awaitable<Result<kafka::EligiblePartition>> ask_brokers_for_partition(
    NodeIdentity identity, PeerLogin login, kafka::TopicCursor partition);
// Errors: not_found, invalid, and those of zookeeper::Session.
boost::asio::awaitable<Result<kafka::EligiblePartition>> ask_zookeeper_for_partition(
    NodeIdentity identity, kafka::TopicCursor partition);

}  // namespace ballast::agent
