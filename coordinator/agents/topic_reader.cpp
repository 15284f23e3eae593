#include "coordinator/agents/topic_reader.hpp"

#include <algorithm>
#include <utility>

#include "common/kafka/describe_quorum.hpp"

namespace ballast::coordinator {

using boost::asio::awaitable;
using kafka::ApiKey;

awaitable<Result<void>> TopicReader::check_follows_quorum() {
    CO_TRY(const auto quorum,
           co_await exchange_.ask(ApiKey::describe_quorum, kafka::encode_describe_quorum(),
                                  kafka::decode_any_describe_quorum, {.time = limit_}));
    const auto leader = std::ranges::find(quorum.voters, quorum.leader, &kafka::QuorumReplica::id);
    const auto* const self = kafka::present_replica(quorum, broker_);
    if (quorum.error != 0 || leader == quorum.voters.end() ||
        (self != nullptr && !kafka::follows(*self, *leader))) {
        co_return fail(ErrorKind::refused, "the broker does not follow the controller quorum");
    }
    co_return Result<void>();
}

// With ZooKeeper, only the controller answers this without an error.
awaitable<Result<void>> TopicReader::list_reassignments(TableFiller::Moves& into) {
    CO_TRY(const auto ongoing,
           co_await exchange_.ask(ApiKey::list_partition_reassignments,
                                  kafka::encode_list_partition_reassignments({.timeout = limit_}),
                                  kafka::decode_list_partition_reassignments, {.time = limit_}));
    CO_TRY_VOID(kafka::check_error(ongoing.error, ""));
    add_reassignments(ongoing.partitions, into);
    co_return Result<void>();
}

awaitable<Result<PartitionTable>> TopicReader::read(std::vector<std::string> topics,
                                                    bool is_agentless) {
    if (!has_negotiated_) {
        CO_TRY_VOID(co_await exchange_.negotiate({.time = limit_}));
        has_negotiated_ = true;
    }
    CO_TRY(const auto version, exchange_.version(ApiKey::metadata));
    if (exchange_.version(ApiKey::describe_quorum)) {
        CO_TRY_VOID(co_await check_follows_quorum());
    }
    // As for a snapshot, the two lists name every reassignment that the broker's copy may show.
    TableFiller::Moves moves;
    CO_TRY_VOID(co_await list_reassignments(moves));
    const auto request = kafka::encode_metadata(version, {.names = std::move(topics)});
    CO_TRY(const auto body, co_await exchange_.exchange(
                                ApiKey::metadata, version, request,
                                {.time = limit_, .response_bytes = kafka::kMaxMetadataFrame}));
    CO_TRY_VOID(co_await list_reassignments(moves));
    PartitionTableBuilder builder;
    MinIsrCache unknown({});
    TableFiller filler(builder, unknown, moves, {});
    if (is_agentless) {
        TopicNames names(unknown);
        CO_TRY(const auto metadata, kafka::decode_metadata_topics(version, body, names));
        filler.find_unlisted(metadata.brokers);
    }
    CO_TRY_VOID(kafka::decode_metadata_topics(version, body, filler));
    co_return std::move(builder).build();
}

}  // namespace ballast::coordinator
