#include "agent/start/peer_revocations.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/collect.hpp"
#include "common/base/files.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/cluster/revocations.hpp"
#include "common/http/client.hpp"
#include "common/net/answers_within.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "common/tls/context.hpp"
#include "common/tls/node_files.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::seconds kPeerRevocationsLimit{2};
constexpr std::chrono::seconds kRevocationsPeriod{5};

struct RevocationPeers {
    std::vector<http::Endpoint> agents;
    tls::Context context;
};

// Blocks on the disk. A cluster on one host has no nodes.json.
RevocationPeers find_revocation_peers(const NodeFolder& folders, const NodeIdentity& own) {
    std::map<std::string, std::uint16_t> ports;
    for (const auto* const known :
         {&own.zookeepers, &own.quorum.controllers, &own.quorum.brokers}) {
        for (const auto& node : *known) {
            ports[node.address] = own.ports.control;
        }
    }
    std::vector<http::Endpoint> agents;
    if (const auto cluster = parse_cluster_nodes(read_file(folders.nodes()).value_or(""))) {
        for (const auto& node : cluster->nodes) {
            ports.erase(node.address);
            if (node.name != own.name) {
                agents.push_back({.address = node.address, .port = node.ports.control});
            }
        }
    }
    ports.erase(own.address);
    for (const auto& [address, port] : ports) {
        agents.push_back({.address = address, .port = port});
    }
    const auto context = tls::client_context(tls::files_of(folders));
    return context ? RevocationPeers{std::move(agents), *context} : RevocationPeers{};
}

boost::asio::awaitable<std::optional<Revocations>> ask_for_revocations(http::Endpoint agent,
                                                                       tls::Context context) {
    const auto response = co_await http::request(agent, context, {.target = "/v1/revocations"},
                                                 kPeerRevocationsLimit);
    auto list = parse_revocations(response ? response->body : "");
    if (!list) {
        co_return std::nullopt;
    }
    co_return *std::move(list);
}

// The result has no value if no node has a list.
boost::asio::awaitable<std::optional<Revocations>> gather_revocations(RevocationPeers peers) {
    auto questions = to_vector(peers.agents, [&](const http::Endpoint& agent) {
        return ask_for_revocations(agent, peers.context);
    });
    const auto answers = co_await answers_within(std::move(questions),
                                                 SystemClock().steady() + kPeerRevocationsLimit);
    std::optional<Revocations> merged;
    for (const auto& answer : answers) {
        if (answer && *answer) {
            merge_revocations(merged ? *merged : merged.emplace(), **answer);
        }
    }
    co_return merged;
}

}  // namespace

boost::asio::awaitable<Result<void>> bring_revocations(const StartSequence& sequence) {
    const auto& inputs = sequence.inputs;
    auto& copy = sequence.revocations;
    CO_TRY(const auto document,
           co_await run_blocking(sequence.disk, [&inputs] { return document_of(inputs); }));
    copy.expect(document);
    if (!copy.is_needed()) {
        co_return Result<void>{};
    }
    auto peers = co_await run_blocking(sequence.disk, [&inputs] {
        return find_revocation_peers(inputs.folders, inputs.identity);
    });
    if (auto list = co_await gather_revocations(std::move(peers))) {
        // A full disk does not hold the start. follow_revocations() stores the list later.
        (void)co_await copy.take(*std::move(list), {});
    }
    co_return copy.give_to_jvm();
}

boost::asio::awaitable<void> follow_revocations(ApiParts& api,
                                                std::function<void(const std::string&)> log) {
    auto& copy = api.revocations;
    std::string told;
    for (std::size_t turn = 0;; ++turn) {
        co_await async_pause(kRevocationsPeriod);
        std::optional<Revocations> list;
        if (!std::exchange(copy.has_coordinator, false) && copy.is_needed()) {
            const auto own = api.node.identity();
            const auto peers = co_await run_blocking(
                api.log_readers, [&] { return find_revocation_peers(api.folders, own); });
            if (!peers.agents.empty()) {
                list = co_await ask_for_revocations(peers.agents[turn % peers.agents.size()],
                                                    peers.context);
            }
        }
        auto next = list ? copy.take(*std::move(list), {}) : copy.repair();
        const auto kept = co_await std::move(next);
        const auto problem = kept ? std::string() : kept.error().message;
        if (std::exchange(told, problem) != problem && !kept) {
            log("cannot write the list of revoked users: " + problem);
        }
    }
}

}  // namespace ballast::agent
