#include "coordinator/admin/admin_cluster.hpp"

namespace ballast {
namespace {

boost::asio::awaitable<Result<std::int16_t>> metadata_version_of(kafka::Exchange& exchange,
                                                                 kafka::CallLimit /*limit*/) {
    co_return kafka::level_of(exchange.api_versions().features, kafka::kMetadataVersion);
}

}  // namespace

std::vector<BrokerAgent> broker_agents(const AdminCluster& cluster) {
    std::vector<BrokerAgent> agents;
    for (const auto& node : cluster.nodes) {
        if (node.role == Role::kafka) {
            agents.push_back({.name = node.name, .id = node.id, .api = cluster.agents(node)});
        }
    }
    return agents;
}

AskedBrokers::List responsive_first(AskedBrokers& brokers, std::chrono::milliseconds limit) {
    auto order = brokers.all();
    std::chrono::milliseconds patience{1000};
    for (auto next = order.begin(); order.size() > 1 && next != order.end() && patience < limit;
         ++next) {
        const auto answers =
            brokers.ask_each<void>({*next}, [&](AskedBroker& one, kafka::CallLimit) {
                return one.exchange.negotiate({.time = patience});
            });
        if (answers.front()) {
            std::ranges::rotate(order, next);
            break;
        }
        (*next)->silence.reset();  // It may only be slow, so it remains a candidate.
        if (answers.front().error().kind == ErrorKind::timed_out) {
            patience *= 2;
        }
    }
    return order;
}

Result<std::int16_t> read_metadata_version(const AdminCluster& cluster) {
    return ask_any_broker<std::int16_t>(broker_agents(cluster), metadata_version_of);
}

Result<FileLock> lock_state(const ClusterFolder& folder) {
    return FileLock::wait(folder.state_lock());
}

}  // namespace ballast
