#include "agent/facts/replica_state.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>

#include "agent/facts/broker_facts.hpp"
#include "agent/facts/partition_states.hpp"
#include "agent/relay/zookeeper_login.hpp"
#include "common/base/json.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::seconds kPartitionAnswer{2};

boost::asio::awaitable<Result<kafka::EligiblePartition>> ask_one_for_partition(
    KafkaQuorum::Member broker, PeerLogin login, kafka::TopicCursor partition) {
    const kafka::CallLimit limit{.time = kPartitionAnswer};
    CO_TRY(auto connection, co_await log_in_as_peer(std::move(login), broker.address,
                                                    broker.address, kPartitionAnswer));
    CO_TRY(const auto quorum, co_await connection.exchange().ask(
                                  kafka::ApiKey::describe_quorum, kafka::encode_describe_quorum(),
                                  kafka::decode_describe_quorum, limit));
    CO_TRY_VOID(check_up_to_date(quorum, broker.id));
    const kafka::DescribeTopicPartitions request{
        .topics = {partition.topic}, .partition_limit = 1, .cursor = partition};
    CO_TRY(const auto page,
           co_await connection.exchange().ask(kafka::ApiKey::describe_topic_partitions,
                                              encode_describe_topic_partitions(request),
                                              kafka::decode_describe_topic_partitions, limit));
    for (const auto& topic : page.topics) {
        for (const auto& one : topic.partitions) {
            if (topic.name == partition.topic && one.partition.index == partition.partition) {
                co_return one;
            }
        }
    }
    co_return fail(ErrorKind::not_found, "the partition no longer exists");
}

}  // namespace

std::string reason_to_keep_replica(const kafka::EligiblePartition& state, std::int32_t self,
                                   const std::set<std::int32_t>& sound_brokers) {
    const auto leader = state.partition.leader;
    if (leader < 0 || leader == self) {
        return "no other broker leads the partition";
    }
    if (std::ranges::count(state.partition.isr, self) > 0) {
        return "this broker is still an in-sync replica";
    }
    if (std::ranges::count(state.eligible_leaders, self) > 0 ||
        std::ranges::count(state.last_known_eligible_leaders, self) > 0) {
        return "this broker is an eligible leader replica, because fewer others are in sync than "
               "min.insync.replicas";
    }
    return sound_brokers.contains(leader)
               ? ""
               : fmt::format("broker {} leads, and its copy was not read without an error", leader);
}

boost::asio::awaitable<Result<kafka::EligiblePartition>> ask_brokers_for_partition(
    NodeIdentity identity, PeerLogin login, kafka::TopicCursor partition) {
    Result<kafka::EligiblePartition> state =
        fail(ErrorKind::unreachable, "no other broker responds");
    const auto until = SystemClock().steady() + 5 * kPartitionAnswer;
    for (const auto& broker : identity.quorum.brokers) {
        if (!state && broker.id != identity.id && SystemClock().steady() < until) {
            state = co_await ask_one_for_partition(broker, login, partition);
        }
    }
    co_return state;
}

boost::asio::awaitable<Result<kafka::EligiblePartition>> ask_zookeeper_for_partition(
    NodeIdentity identity, kafka::TopicCursor partition) {
    CO_TRY(auto session, co_await open_session(std::move(identity), kPartitionAnswer));
    CO_TRY_VOID(co_await session.sync(kPartitionAnswer));
    const auto path =
        fmt::format("/brokers/topics/{}/partitions/{}/state", partition.topic, partition.partition);
    CO_TRY(const auto znode, co_await session.get(path, kPartitionAnswer));
    co_await session.close();
    if (!znode) {
        co_return fail(ErrorKind::not_found, "the partition no longer exists");
    }
    kafka::EligiblePartition state;
    CO_TRY(state.partition.isr, parse_isr(znode->data));
    CO_TRY(const auto root, parse_json(znode->data));
    CO_TRY(const auto leader, JsonView(root).integer("leader"));
    state.partition.leader = static_cast<std::int32_t>(leader);
    co_return state;
}

}  // namespace ballast::agent
