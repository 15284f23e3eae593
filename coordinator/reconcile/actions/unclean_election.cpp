#include "coordinator/reconcile/actions/unclean_election.hpp"

#include <fmt/format.h>

#include "common/kafka/api.hpp"

namespace ballast {
namespace {

constexpr std::chrono::seconds kElection{15};
// Kafka responds at this timeout if it missed the result, so it must end before our deadline.
constexpr std::chrono::seconds kElectionInKafka{8};

boost::asio::awaitable<Result<void>> ask_unclean_election(
    kafka::Exchange& exchange, kafka::CallLimit limit,
    std::vector<kafka::TopicPartitions> partitions) {
    auto request = kafka::encode_elect_leaders({.type = kafka::ElectionType::unclean,
                                                .topics = std::move(partitions),
                                                .timeout = kElectionInKafka});
    CO_TRY(const auto results,
           co_await exchange.ask(kafka::ApiKey::elect_leaders, std::move(request),
                                 kafka::decode_elect_leaders, limit));
    co_return check_elected(results);
}

}  // namespace

Result<void> check_elected(const kafka::ElectionResults& results) {
    if (results.error != 0) {
        const auto name = kafka::error_name(results.error);
        return fail(ErrorKind::refused, "Kafka refused the leader election: " + name, name);
    }
    for (const auto& partition : results.partitions) {
        const auto name = kafka::error_name(partition.error);
        if (partition.error != 0 && name != "ELECTION_NOT_NEEDED") {
            return fail(ErrorKind::refused,
                        fmt::format("the leader election for {}-{} failed: {}{}{}", partition.topic,
                                    partition.partition, name,
                                    partition.message.empty() ? "" : ": ", partition.message),
                        name);
        }
    }
    return {};
}

Result<void> elect_unclean(const AdminCluster& cluster,
                           const std::vector<kafka::TopicPartitions>& partitions) {
    return ask_any_broker<void>(
        broker_agents(cluster),
        [&](kafka::Exchange& exchange, kafka::CallLimit limit) {
            return ask_unclean_election(exchange, limit, partitions);
        },
        kElection);
}

}  // namespace ballast
