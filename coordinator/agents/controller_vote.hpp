// A controller's vote belongs to its disk: one with a new disk gives up the old vote first.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>

#include "common/agent_api/agent.hpp"
#include "common/kafka/describe_quorum.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

// At most one of them; both refer to the description.
struct VoteChange {
    const kafka::QuorumReplica* leaves = nullptr;
    const kafka::QuorumReplica* joins = nullptr;
};
// Only one that follows closely joins: Kafka would take one that did an hour ago. Pure.
VoteChange next_vote_change(const kafka::QuorumDescription& quorum, int id, bool shall_vote);

// These are the leader's listeners. A voter that has others corrects its entry by itself. Pure.
std::vector<kafka::VoterListener> listeners_of_new_voter(const kafka::QuorumDescription& quorum);

// `known` is the result for the leader's previous answer. Pure.
VoterPorts update_voter_ports(VoterPorts known, const kafka::QuorumDescription& quorum);

// Makes the next change, if there is one. Errors: as Exchange::ask(); refused, with Kafka's words.
boost::asio::awaitable<Result<void>> change_vote(agent_api::Agent& broker, NodeAddress controller,
                                                 bool shall_vote, std::chrono::milliseconds limit);

}  // namespace ballast::coordinator
