#include "agent/stop/own_check.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <algorithm>
#include <chrono>
#include <map>
#include <set>
#include <utility>
#include <vector>
#include "agent/node/accepted_document.hpp"
#include "agent/node/next_document.hpp"
#include "agent/relay/broker_login.hpp"
#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/document/pools.hpp"
#include "common/http/client.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "common/net/answers_within.hpp"
#include "common/tls/node_files.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::seconds kOwnCheckLimit{2};

boost::asio::awaitable<StopPeer::State> ask_stop_peer(http::Endpoint peer, tls::Context context) {
    using enum StopPeer::State;
    const auto response =
        co_await http::request(peer, context, {.target = "/v1/departure"}, kOwnCheckLimit);
    if (!response) {
        co_return response.error().kind == ErrorKind::timed_out ? starts : down;
    }
    if (response->status != 200) {
        co_return starts;  // An agent runs, but it does not say whether its node serves.
    }
    const auto body = parse_json(response->body).value_or(Json::Value());
    const bool is_ready = JsonView(body).boolean_or("ready", false).value_or(false);
    if (JsonView(body).boolean_or("terminating", false).value_or(false)) {
        co_return is_ready ? waits : stops;
    }
    co_return is_ready ? serves : starts;
}

bool is_stop_voter(const NodeIdentity& own, int id) {
    return own.role != Role::kafka || own.quorum.has_controller(id);
}

// A pod's identity lacks the brokers that were added after its start, but Kafka lists them.
std::map<int, std::string> find_stop_peers(const NodeIdentity& own, const ClusterNodes& cluster,
                                           const document::Kafka& configured,
                                           const kafka::Metadata& metadata) {
    std::map<int, std::string> addresses;
    const auto pod = host_of(own.address);
    for (const auto& broker : metadata.brokers) {
        addresses[broker.id] =
            broker_pod(own.cluster, configured, broker.id) + own.address.substr(pod.size());
    }
    const auto& quorum = own.role == Role::zookeeper ? own.zookeepers : own.quorum.controllers;
    for (const auto& node : own.role == Role::kafka ? cluster.of_role(Role::kafka) : quorum) {
        addresses[node.id] = node.address;
    }
    addresses.erase(own.id);
    return addresses;
}

boost::asio::awaitable<std::vector<StopPeer>> ask_stop_peers(std::map<int, std::string> addresses,
                                                             NodeIdentity own,
                                                             tls::Context context) {
    std::vector<StopPeer> peers;
    std::vector<boost::asio::awaitable<StopPeer::State>> questions;
    for (const auto& [id, address] : addresses) {
        peers.push_back({.name = fmt::format("{}-{}", to_string(own.role), id),
                         .id = id,
                         .votes = is_stop_voter(own, id)});
        questions.push_back(ask_stop_peer({address, own.ports.control}, context));
    }
    const auto states =
        co_await answers_within(std::move(questions), SystemClock().steady() + kOwnCheckLimit);
    for (std::size_t i = 0; i < peers.size(); ++i) {
        peers[i].state = states[i].value_or(peers[i].state);
    }
    co_return peers;
}

boost::asio::awaitable<Result<kafka::Metadata>> read_own_metadata(NodeIdentity identity) {
    if (identity.role != Role::kafka) {
        co_return kafka::Metadata{};
    }
    CO_TRY(auto connection,
           co_await log_in(BrokerLogin::of(identity), "ballast-agent", kOwnCheckLimit));
    co_return co_await connection.metadata({.all = true, .names = {}}, kOwnCheckLimit);
}

}  // namespace

bool does_any_peer_remain(const std::vector<StopPeer>& peers) {
    return std::ranges::any_of(peers, [](const StopPeer& peer) {
        return peer.state == StopPeer::State::starts || peer.state == StopPeer::State::serves;
    });
}

std::string reason_to_stay(const OwnCheckFacts& facts) {
    using enum StopPeer::State;
    if (!does_any_peer_remain(facts.peers)) {
        return {};
    }
    int voters = 1;
    int remaining = 0;
    for (const auto& peer : facts.peers) {
        // The highest ID goes first, because the lowest brokers may be the controllers.
        if (peer.state == stops || (peer.state == waits && peer.id > facts.id)) {
            return peer.name + " is terminating too, and stops first";
        }
        voters += peer.votes ? 1 : 0;
        remaining += peer.votes && (peer.state == serves || peer.state == waits) ? 1 : 0;
    }
    if (facts.votes && voters > 2 && 2 * remaining <= voters) {
        return fmt::format("only {} of {} voters would remain", remaining, voters);
    }
    return facts.partition_problem;
}

std::string find_needing_partition(const kafka::Metadata& metadata, const OwnCheckFacts& facts) {
    // A broker that has just died stays in the ISR until its session expires.
    std::set<int> serving{facts.id};
    for (const auto& peer : facts.peers) {
        if (peer.state == StopPeer::State::serves || peer.state == StopPeer::State::waits) {
            serving.insert(peer.id);
        }
    }
    for (const auto& topic : metadata.topics) {
        for (const auto& partition : topic.partitions) {
            const auto in_sync =
                std::ranges::count_if(partition.isr, [&](int id) { return serving.contains(id); });
            if (in_sync < std::ssize(partition.replicas) && topic.name != kafka::kCanaryTopic &&
                std::ranges::count(partition.isr, facts.id) > 0) {
                return fmt::format("{}-{} has only {} of {} replicas in sync", topic.name,
                                   partition.index, in_sync, partition.replicas.size());
            }
        }
    }
    return {};
}

boost::asio::awaitable<OwnCheckFacts> gather_stop_facts(NodeFolder folders, NodeIdentity identity) {
    const auto cluster = parse_cluster_nodes(read_file(folders.nodes()).value_or(""));
    const auto context = tls::client_context(tls::files_of(folders));
    if (!cluster || !context) {
        co_return OwnCheckFacts{};
    }
    const auto metadata = co_await read_own_metadata(identity);
    const auto offer = load_offer(folders);  // It has the pools that were added since the start.
    const auto configured =
        offer ? offer->document : load_accepted(folders).value_or(document::Document{});
    const kafka::Metadata unknown;
    OwnCheckFacts facts{
        .id = identity.id,
        .votes = is_stop_voter(identity, identity.id),
        .peers = co_await ask_stop_peers(
            find_stop_peers(identity, *cluster, configured.kafka, metadata ? *metadata : unknown),
            identity, *context)};
    facts.partition_problem =
        metadata ? find_needing_partition(*metadata, facts)
                 : "the state of its partitions is not known: " + metadata.error().message;
    co_return facts;
}

}  // namespace ballast::agent
