// What the other brokers say of a broker and its cluster while it is down, where there is no
// ZooKeeper to ask.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <filesystem>
#include <optional>
#include <set>
#include <string>

#include "agent/recovery/start_facts.hpp"
#include "agent/relay/peer_login.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/kafka/describe_quorum.hpp"
#include "common/kafka/metadata.hpp"
#include "common/kafka/missing_replicas.hpp"

namespace ballast::agent {

// As gather_cluster(), by the brokers' own login. Only one counts that the controllers' leader
// calls up to date: another one's word on who is in sync may be old.
boost::asio::awaitable<ClusterFacts> ask_brokers(NodeIdentity identity, PeerLogin login,
                                                 std::optional<std::set<std::string>> logs,
                                                 std::chrono::milliseconds limit);

// Pure. Errors: refused, with the reason.
Result<void> check_up_to_date(const kafka::QuorumDescription& quorum, int broker);
void count_lost(const kafka::Metadata& metadata, int broker, const std::set<std::string>& logs,
                ClusterFacts& facts, const kafka::EligibleLeaders& eligible = {});

}  // namespace ballast::agent
