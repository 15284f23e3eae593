#include "agent/facts/cluster_facts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "agent/facts/partition_states.hpp"
#include "agent/relay/zookeeper_login.hpp"
#include "common/base/clock.hpp"
#include "common/base/collect.hpp"
#include "common/base/time_left.hpp"
#include "common/kafka/canary_topic_name.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;
using std::chrono::milliseconds;

constexpr std::size_t kMostNames = 20;

struct NamedPartition {
    std::string topic;
    int partition = 0;
};

std::string name_of(const NamedPartition& one) {
    return fmt::format("{}-{}", one.topic, one.partition);
}

net::awaitable<Result<void>> ask_identity(zookeeper::Session& session, int broker, SteadyTime until,
                                          ClusterFacts& facts) {
    CO_TRY(const auto cluster, co_await session.get("/cluster/id", time_left(until)));
    if (cluster) {
        CO_TRY(facts.cluster_id, parse_cluster_id(cluster->data));
    }
    CO_TRY(const auto broker_znode,
           co_await session.get(fmt::format("/brokers/ids/{}", broker), time_left(until)));
    if (broker_znode) {
        CO_TRY(auto endpoint, parse_endpoint(broker_znode->data));
        facts.registration = {.owner_session = broker_znode->stat.owner_session,
                              .endpoint = std::move(endpoint)};
    }
    co_return Result<void>{};
}

// The partitions of all topics that have the broker among their replicas.
net::awaitable<Result<std::vector<NamedPartition>>> partitions_of(zookeeper::Session& session,
                                                                  int broker, SteadyTime until) {
    std::vector<NamedPartition> found;
    CO_TRY(const auto topics, co_await session.children("/brokers/topics", time_left(until)));
    if (!topics) {
        co_return found;
    }
    CO_TRY(const auto deleted, co_await session.children("/admin/delete_topics", time_left(until)));
    auto paths = to_vector(*topics, [&](const auto& topic) { return "/brokers/topics/" + topic; });
    CO_TRY(const auto assignments, co_await session.get_all(std::move(paths), time_left(until)));
    for (std::size_t i = 0; i < assignments.size(); ++i) {
        if (!assignments[i] ||
            (deleted && std::ranges::find(*deleted, (*topics)[i]) != deleted->end())) {
            continue;
        }
        CO_TRY(const auto partitions, parse_partitions_of(assignments[i]->data, broker));
        for (const int partition : partitions) {
            found.push_back({(*topics)[i], partition});
        }
    }
    co_return found;
}

std::string path_of(const NamedPartition& one) {
    return fmt::format("/brokers/topics/{}/partitions/{}", one.topic, one.partition);
}

// A partition that was never led has no records yet. One whose state is gone looks the same: what
// is not proven is not taken for good.
net::awaitable<Result<void>> check_never_led(zookeeper::Session& session,
                                             std::vector<NamedPartition> partitions,
                                             SteadyTime until) {
    constexpr std::size_t kAbove = 3;
    std::vector<std::string> paths;
    for (const auto& one : partitions) {
        const auto topic = "/brokers/topics/" + one.topic;
        paths.insert(paths.end(), {path_of(one), topic + "/partitions", topic});
    }
    CO_TRY(const auto znodes, co_await session.get_all(std::move(paths), time_left(until)));
    for (std::size_t i = 0; i < partitions.size(); ++i) {
        if (!was_never_written(std::span(znodes).subspan(i * kAbove, kAbove))) {
            co_return fail(ErrorKind::not_found,
                           fmt::format("ZooKeeper has no state for partition {}, and Ballast "
                                       "cannot confirm that it never had one",
                                       name_of(partitions[i])));
        }
    }
    co_return Result<void>{};
}

// A live controller takes a broker that is down out of every ISR that has another member
// (kafka.controller.ReplicaStateMachine). So one that is still in an ISR may be elected there.
net::awaitable<Result<void>> ask_replicas(zookeeper::Session& session, int broker,
                                          const std::set<std::string>& logs, SteadyTime until,
                                          ClusterFacts& facts) {
    CO_TRY(auto partitions, co_await partitions_of(session, broker, until));
    std::erase_if(partitions,
                  [](const auto& one) { return kafka::is_canary_partition(name_of(one)); });
    facts.replicas = partitions.size();
    std::erase_if(partitions, [&](const auto& one) { return logs.contains(name_of(one)); });
    auto paths = to_vector(partitions, [&](const auto& one) { return path_of(one) + "/state"; });
    CO_TRY(const auto states, co_await session.get_all(std::move(paths), time_left(until)));
    std::uint64_t in_sync = 0;
    std::vector<std::string> names;
    std::vector<NamedPartition> without_state;
    for (std::size_t i = 0; i < states.size(); ++i) {
        if (!states[i]) {
            without_state.push_back(partitions[i]);
            continue;
        }
        CO_TRY(const auto isr, parse_isr(states[i]->data));
        if (std::ranges::find(isr, broker) != isr.end()) {
            ++in_sync;
            if (names.size() < kMostNames) {
                names.push_back(name_of(partitions[i]));
            }
        }
    }
    CO_TRY_VOID(co_await check_never_led(session, std::move(without_state), until));
    facts.lost_in_sync = in_sync;
    facts.lost_names = std::move(names);
    facts.replicas_known = true;
    co_return Result<void>{};
}

net::awaitable<Result<void>> ask(zookeeper::Session& session, int broker, SteadyTime until,
                                 const std::optional<std::set<std::string>>& logs,
                                 ClusterFacts& facts) {
    CO_TRY_VOID(co_await session.sync(time_left(until)));
    CO_TRY_VOID(co_await ask_identity(session, broker, until, facts));
    facts.known = true;
    if (logs) {
        CO_TRY_VOID(co_await ask_replicas(session, broker, *logs, until, facts));
    }
    co_return Result<void>{};
}

}  // namespace

net::awaitable<ClusterFacts> gather_cluster(NodeIdentity identity,
                                            std::optional<std::set<std::string>> logs,
                                            milliseconds limit) {
    const auto until = SystemClock().steady() + limit;
    ClusterFacts facts;
    auto session = co_await open_session(identity, limit);
    if (!session) {
        facts.unknown_because = session.error().message;
        co_return facts;
    }
    const auto asked = co_await ask(*session, identity.id, until, logs, facts);
    if (!asked) {
        facts.unknown_because = asked.error().message;
    }
    co_await session->close();
    co_return facts;
}

net::awaitable<Result<std::vector<std::string>>> broker_addresses(NodeIdentity identity,
                                                                  std::string listener,
                                                                  milliseconds limit) {
    CO_TRY(auto session, co_await open_session(identity, limit));
    CO_TRY(auto ids, co_await session.children("/brokers/ids", limit));
    auto paths = to_vector(ids.value_or(std::vector<std::string>()),
                           [&](const auto& id) { return "/brokers/ids/" + id; });
    CO_TRY(const auto registrations, co_await session.get_all(std::move(paths), limit));
    std::vector<std::string> addresses;
    for (const auto& registration : registrations) {
        if (registration) {
            CO_TRY(auto address, parse_endpoint(registration->data, listener));
            addresses.push_back(std::move(address));
        }
    }
    co_await session.close();
    co_return addresses;
}

}  // namespace ballast::agent
