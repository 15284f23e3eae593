#include "agent/facts/ensemble_facts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/deferred.hpp>
#include <boost/asio/experimental/parallel_group.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "agent/relay/zookeeper_login.hpp"
#include "common/zookeeper/membership.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;

net::awaitable<void> ask(const NodeIdentity& identity, PeerFacts& peer,
                         std::chrono::milliseconds limit) {
    const auto status = co_await ask_server(identity, peer.address, limit);
    if (!status) {
        peer.why_not = status.error().message;
        co_return;
    }
    using zookeeper::Mode;
    const auto mode = status->mode;
    peer.leader = mode == Mode::leader;
    peer.serving = peer.leader || mode == Mode::follower || mode == Mode::observer;
    if (!status->serving) {
        peer.why_not = "running without a quorum";
    } else if (!peer.serving) {
        peer.why_not =
            fmt::format("running in {} mode, not as a member", zookeeper::to_string(mode));
    }
}

// While members come and go, those that the node knows of are not yet, or no more, those who vote.
net::awaitable<void> ask_for_members(const NodeIdentity& identity, EnsembleFacts& facts,
                                     std::chrono::milliseconds limit) {
    const auto serves = std::ranges::find(facts.others, true, &PeerFacts::serving);
    if (serves == facts.others.end()) {
        co_return;
    }
    auto session = co_await open_session_with(identity, serves->address, limit);
    const auto znode = session ? co_await session->get(zookeeper::kMembership, limit)
                               : std::unexpected(session.error());
    if (session) {
        co_await session->close();
    }
    const auto members =
        znode && *znode ? zookeeper::parse_membership((*znode)->data) : std::unexpected(Error{});
    if (!members) {
        co_return;
    }
    facts.members = (*znode)->data;
    facts.voters = static_cast<std::size_t>(members->voters());
    for (auto& peer : facts.others) {
        const auto* member = members->find(peer.id);
        peer.votes = member != nullptr && member->votes;
    }
}

}  // namespace

net::awaitable<EnsembleFacts> gather_ensemble(NodeIdentity identity,
                                              std::chrono::milliseconds limit) {
    EnsembleFacts facts;
    for (const auto& peer : identity.zookeepers) {
        if (peer.id != identity.id) {
            facts.others.push_back({.id = peer.id, .address = peer.address, .why_not = {}});
        }
    }
    const auto executor = co_await net::this_coro::executor;
    std::vector<decltype(net::co_spawn(executor, ask(identity, facts.others.front(), limit),
                                       net::deferred))>
        questions;
    for (auto& peer : facts.others) {
        questions.push_back(net::co_spawn(executor, ask(identity, peer, limit), net::deferred));
    }
    if (!questions.empty()) {
        co_await net::experimental::make_parallel_group(std::move(questions))
            .async_wait(net::experimental::wait_for_all(), net::as_tuple(net::use_awaitable));
    }
    co_await ask_for_members(identity, facts, limit);
    co_return facts;
}

}  // namespace ballast::agent
