#include "coordinator/agents/controller_vote.hpp"

#include <algorithm>

#include "common/cluster/ports.hpp"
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
                   .listener = "CONTROLLER",
                   .host = controller.address,
                   .port = ports::kController,
                   .timeout = limit});
    CO_TRY(const auto answer,
           co_await exchange.exchange(
               leaves != nullptr ? ApiKey::remove_raft_voter : ApiKey::add_raft_voter, 0,
               std::move(request), {.time = limit}));
    co_return kafka::decode_raft_voter_change(answer);
}

}  // namespace ballast::coordinator
