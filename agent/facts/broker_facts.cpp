#include "agent/facts/broker_facts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/base/clock.hpp"
#include "common/base/time_left.hpp"
#include "common/kafka/connection.hpp"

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
        CO_TRY(const auto eligible,
               co_await kafka::ask_eligible_leaders(connection.exchange(), metadata,
                                                    {.time = time_left(until)}));
        count_lost(metadata, self, *logs, facts, eligible);
    }
    co_return facts;
}

}  // namespace

Result<void> check_up_to_date(const kafka::QuorumDescription& quorum, int broker) {
    TRY_VOID(kafka::check_error(quorum.error, quorum.message));
    const auto leader = std::ranges::find(quorum.voters, quorum.leader, &kafka::QuorumReplica::id);
    if (leader == quorum.voters.end()) {
        return fail(ErrorKind::refused, "the controller quorum has no leader");
    }
    const auto* const present = kafka::present_replica(quorum, broker);
    if (present != nullptr && kafka::follows(*present, *leader)) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("the metadata of broker {} lags behind the controllers", broker));
}

void count_lost(const kafka::Metadata& metadata, int broker, const std::set<std::string>& logs,
                ClusterFacts& facts, const kafka::EligibleLeaders& eligible) {
    constexpr std::size_t kMost = 20;
    for (const auto& topic : metadata.topics) {
        for (const auto& partition : topic.partitions) {
            facts.replicas +=
                static_cast<std::uint64_t>(std::ranges::count(partition.replicas, broker));
        }
    }
    for (auto& missing : kafka::find_missing_replicas(metadata, eligible, broker, logs)) {
        ++facts.lost_in_sync;
        if (facts.lost_names.size() < kMost) {
            facts.lost_names.push_back(std::move(missing.name));
        }
    }
    facts.replicas_known = true;
}

net::awaitable<ClusterFacts> ask_brokers(NodeIdentity identity, PeerLogin login,
                                         std::optional<std::set<std::string>> logs,
                                         milliseconds limit) {
    const auto until = SystemClock().steady() + limit;
    ClusterFacts unknown{.unknown_because = "there is no other broker to query"};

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
