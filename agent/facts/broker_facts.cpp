#include "agent/facts/broker_facts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/clock.hpp"
#include "common/kafka/connection.hpp"
#include "common/time_left.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;
using kafka::ApiKey;
using std::chrono::milliseconds;

net::awaitable<Result<ClusterFacts>> ask_broker(KafkaQuorum::Member broker, PeerLogin login,
                                                int self, std::optional<std::set<std::string>> logs,
                                                SteadyTime until) {
    CO_TRY(auto connection, co_await log_in_as_peer(std::move(login), broker.address,
                                                    broker.address, time_left(until)));
    CO_TRY(const auto quorum, co_await connection.exchange().ask(
                                  ApiKey::describe_quorum, kafka::encode_describe_quorum(),
                                  kafka::decode_describe_quorum, {.time = time_left(until)}));
    CO_TRY_VOID(check_up_to_date(quorum, broker.id));
    CO_TRY(const auto metadata,
           co_await connection.metadata({.all = logs.has_value()}, time_left(until)));
    ClusterFacts facts{.known = true, .cluster_id = metadata.cluster_id};
    if (logs) {
        count_lost(metadata, self, *logs, facts);
    }
    co_return facts;
}

}  // namespace

Result<void> check_up_to_date(const kafka::QuorumDescription& quorum, int broker) {
    TRY_VOID(kafka::check_error(quorum.error, quorum.message));
    const auto leader = std::ranges::find(quorum.voters, quorum.leader, &kafka::QuorumReplica::id);
    if (leader == quorum.voters.end()) {
        return fail(ErrorKind::refused, "the controllers have no leader");
    }
    const auto* const present = kafka::present_replica(quorum, broker);
    if (present != nullptr && kafka::follows(*present, *leader)) {
        return {};
    }
    return fail(
        ErrorKind::refused,
        fmt::format("what broker {} knows is older than the controllers' metadata", broker));
}

void count_lost(const kafka::Metadata& metadata, int broker, const std::set<std::string>& logs,
                ClusterFacts& facts) {
    for (const auto& topic : metadata.topics) {
        for (const auto& partition : topic.partitions) {
            const auto has = [broker](const std::vector<std::int32_t>& ids) {
                return std::ranges::find(ids, broker) != ids.end();
            };
            facts.replicas += has(partition.replicas) ? 1 : 0;
            const auto name = fmt::format("{}-{}", topic.name, partition.index);
            // From Kafka 4.1 on the ISR is empty once its last member ends: any may have been it.
            const bool is_needed =
                has(partition.isr) || (partition.isr.empty() && has(partition.replicas));
            if (is_needed && !logs.contains(name)) {
                ++facts.lost_in_sync;
                constexpr std::size_t kMost = 20;
                if (facts.lost_names.size() < kMost) {
                    facts.lost_names.push_back(name);
                }
            }
        }
    }
    facts.replicas_known = true;
}

net::awaitable<ClusterFacts> ask_brokers(NodeIdentity identity, PeerLogin login,
                                         std::optional<std::set<std::string>> logs,
                                         milliseconds limit) {
    const auto until = SystemClock().steady() + limit;
    ClusterFacts unknown{.unknown_because = "there is no other broker to ask"};

    for (const auto& broker : identity.quorum.brokers) {
        if (broker.id == identity.id || time_left(until) <= milliseconds{0}) {
            continue;
        }
        auto told = co_await ask_broker(broker, login, identity.id, logs, until);
        if (told) {
            co_return *std::move(told);
        }
        unknown.unknown_because =
            fmt::format("broker {}: {}", broker.id, std::move(told).error().message);
    }
    co_return unknown;
}

}  // namespace ballast::agent
