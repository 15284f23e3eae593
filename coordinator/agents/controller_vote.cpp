#include "coordinator/agents/controller_vote.hpp"

#include <algorithm>

#include "common/document/controller_listeners.hpp"
#include "common/kafka/raft_voters.hpp"
#include "coordinator/agents/broker_channel.hpp"

namespace ballast::coordinator {

VoteChange next_vote_change(const kafka::QuorumDescription& quorum, int id, bool shall_vote) {
    const auto* const present = kafka::present_replica(quorum, id);
    const auto votes = std::ranges::find(quorum.voters, id, &kafka::QuorumReplica::id);
    if (votes != quorum.voters.end()) {
        return shall_vote && votes->directory == present->directory ? VoteChange{}
                                                                    : VoteChange{.leaves = &*votes};
    }
    const auto leader = std::ranges::find(quorum.voters, quorum.leader, &kafka::QuorumReplica::id);
    const bool follows =
        present != nullptr && leader != quorum.voters.end() && kafka::follows(*present, *leader);
    return {.joins = shall_vote && follows ? present : nullptr};
}

std::vector<kafka::VoterListener> listeners_of_new_voter(const kafka::QuorumDescription& quorum) {
    if (const auto leader = quorum.listeners.find(quorum.leader);
        leader != quorum.listeners.end()) {
        return leader->second;
    }
    const auto original = document::original_controller_listener();
    return {{std::string(original.name), original.port}};
}

VoterPorts update_voter_ports(VoterPorts known, const kafka::QuorumDescription& quorum) {
    std::map<std::int32_t, std::set<int>> ports;
    for (const auto& [id, listeners] : quorum.listeners) {
        for (const auto& listener : listeners) {
            ports[id].insert(listener.port);
        }
    }
    const auto* const leader = kafka::present_replica(quorum, quorum.leader);
    if (leader == nullptr) {
        return known;
    }
    // A new leader may have a shorter log.
    if (ports != known.of_voters || leader->log_end < known.offset) {
        known.of_voters = std::move(ports);
        known.offset = leader->log_end;
    }
    known.fetched_by.clear();
    for (const auto* const replicas : {&quorum.voters, &quorum.observers}) {
        for (const auto& replica : *replicas) {
            if (quorum.high_watermark >= known.offset && replica.log_end >= known.offset &&
                &replica == kafka::present_replica(quorum, replica.id)) {
                known.fetched_by.insert(replica.id);
            }
        }
    }
    return known;
}

boost::asio::awaitable<Result<void>> change_vote(agent_api::Agent& broker, NodeAddress controller,
                                                 bool shall_vote, std::chrono::milliseconds limit) {
    using kafka::ApiKey;
    BrokerChannel channel(broker, BrokerChannel::Use::changes);
    kafka::Exchange exchange(channel, "ballast-coordinator");
    CO_TRY_VOID(co_await exchange.negotiate({.time = limit}));
    CO_TRY(const auto quorum,
           co_await exchange.ask(ApiKey::describe_quorum, kafka::encode_describe_quorum(),
                                 kafka::decode_describe_quorum, {.time = limit}));
    CO_TRY_VOID(kafka::check_error(quorum.error, quorum.message));
    const auto [leaves, joins] = next_vote_change(quorum, controller.id, shall_vote);
    if (leaves == nullptr && joins == nullptr) {
        co_return Result<void>{};
    }
    auto request =
        leaves != nullptr
            ? kafka::encode_remove_raft_voter({.id = controller.id, .directory = leaves->directory})
            : kafka::encode_add_raft_voter(
                  {.voter = {.id = controller.id, .directory = joins->directory},
                   .host = controller.address,
                   .listeners = listeners_of_new_voter(quorum),
                   .timeout = limit});
    CO_TRY(const auto answer,
           co_await exchange.exchange(
               leaves != nullptr ? ApiKey::remove_raft_voter : ApiKey::add_raft_voter, 0,
               std::move(request), {.time = limit}));
    co_return kafka::decode_raft_voter_change(answer);
}

}  // namespace ballast::coordinator
