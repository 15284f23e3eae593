#include "coordinator/cli/scaling/broker_removal.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <vector>

#include "common/document/members.hpp"
#include "common/kafka/broker_registrations.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/cli/client/any_broker.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/topics/topic_access.hpp"
#include "coordinator/platform/local/node_layout.hpp"

namespace ballast::cli {
namespace {

// The canary's records are disposable, and its agents add partitions until their brokers stop.
Result<void> check_no_replicas(const std::vector<int>& brokers, const ClusterChoice& choice) {
    auto client = open_topic_client(choice);
    if (!client) {
        return std::unexpected(client.error());
    }
    TRY(const auto topics, client->list());
    for (const auto& topic : topics) {
        for (const auto& partition : topic.partitions) {
            const auto held = std::ranges::find_first_of(partition.replicas, brokers);
            if (topic.name != kafka::kCanaryTopic && held != partition.replicas.end()) {
                return fail(ErrorKind::refused,
                            fmt::format("kafka-{} received a replica of {}-{} after it was "
                                        "drained, so no broker has been removed yet",
                                        *held, topic.name, partition.index),
                            kBrokerNotEmpty);
            }
        }
    }
    return {};
}

}  // namespace

Result<std::vector<std::string>> unused_brokers(const document::Document& present,
                                                const ClusterChoice& choice) {
    auto client = open_topic_client(choice);
    if (!client) {
        return std::unexpected(client.error());
    }
    TRY(const auto topics, client->list());
    std::set<int> used;
    for (const auto& topic : topics) {
        if (topic.name == kafka::kCanaryTopic) {
            continue;
        }
        for (const auto& partition : topic.partitions) {
            used.insert(partition.replicas.begin(), partition.replicas.end());
        }
    }
    std::vector<std::string> unused;
    for (const int id : ids_of(present, Role::kafka)) {
        if (!used.empty() && !used.contains(id)) {
            unused.push_back(node_name(Role::kafka, id));
        }
    }
    return unused;
}

Result<void> release_stopped_brokers(const document::Document& present,
                                     const document::Document& after, const ClusterChoice& choice,
                                     Terminal& terminal) {
    auto brokers = ids_of(present, Role::kafka);
    std::erase_if(brokers, [&](int id) { return has_node(after, Role::kafka, id); });
    TRY_VOID(check_no_replicas(brokers, choice));
    if (has_zookeeper(present)) {
        return {};
    }
    // The coordinator would do this within seconds, but a topic created meanwhile could use them.
    for (const int id : brokers) {
        const auto unregistered =
            ask_any_broker<bool>(choice, [id](kafka::Exchange& exchange, kafka::CallLimit limit) {
                return kafka::unregister_broker(exchange, id, limit);
            });
        if (!unregistered) {
            print_warning(
                terminal,
                fmt::format(
                    "kafka-{} is still registered in Kafka ({}); the coordinator keeps trying to "
                    "unregister it. If the agents are outdated, run `ballast agent upgrade`",
                    id, unregistered.error().message));
        }
    }
    return check_no_replicas(brokers, choice);
}

}  // namespace ballast::cli
