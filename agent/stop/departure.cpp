#include "agent/stop/departure.hpp"

#include <algorithm>
#include <boost/asio/co_spawn.hpp>

#include "agent/relay/broker_login.hpp"
#include "agent/relay/zookeeper_login.hpp"
#include "agent/start/ask_coordinator.hpp"
#include "agent/stop/own_check.hpp"
#include "common/net/pause.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;
using std::chrono::seconds;

// A pod has 300 s; a clean stop of a large broker takes up to two minutes of them.
constexpr seconds kLongest{180};
constexpr seconds kLongestSilence{20};
// Brokers end first, since they need ZooKeeper to end in order.
constexpr seconds kLongestForBrokers{120};
constexpr seconds kNoBroker{5};  // one look may fail, or fall into an election
constexpr seconds kAnswer{5};
constexpr seconds kAskAgain{1};

// Empty: it may end. Errors: as ask_coordinator().
net::awaitable<Result<std::string>> ask_to_end(const Departure& departure) {
    CO_TRY(const auto answer,
           co_await ask_coordinator(departure.folders, departure.coordinator,
                                    {.method = "POST", .target = "/v1/departures"}, kAnswer));
    if (answer["answer"] == "yes") {
        co_return std::string();
    }
    const auto& blockers = answer["blockers"];
    co_return blockers.empty() ? "the coordinator gave no reason"
                               : blockers[0]["message"].asString();
}

// For a combined node: whether its own broker still lists brokers that are not controllers.
net::awaitable<bool> has_broker_only_nodes(const NodeIdentity& identity) {
    auto connection = co_await log_in(BrokerLogin::of(identity), "ballast-agent", kAskAgain);
    if (!connection) {
        co_return false;
    }
    const auto metadata = co_await connection->metadata({}, kAskAgain);
    co_return metadata&& std::ranges::any_of(metadata->brokers, [&](const kafka::Broker& broker) {
        return !identity.quorum.has_controller(broker.id);
    });
}

// As its own server tells; one without a quorum is of no use to a broker.
net::awaitable<bool> has_brokers(const NodeIdentity& identity) {
    if (identity.role == Role::kafka && identity.quorum.has_controller(identity.id)) {
        co_return co_await has_broker_only_nodes(identity);
    }
    if (identity.role != Role::zookeeper) {
        co_return false;
    }
    auto session = co_await open_own_session(identity, kAskAgain);
    if (!session) {
        co_return false;
    }
    const auto ids = co_await session->children("/brokers/ids", kAskAgain);
    co_await session->close();
    co_return ids && *ids && !(*ids)->empty();
}

net::awaitable<void> wait(Departure departure) {
    const auto since = [&](SteadyTime start) {
        return std::chrono::duration_cast<seconds>(departure.clock.steady() - start);
    };
    const auto begin = departure.clock.steady();
    auto heard = begin;
    auto needed = begin;
    std::string told;
    std::string objected;
    for (;;) {
        const auto answer = co_await ask_to_end(departure);
        if (answer && answer->empty()) {
            co_return;
        }
        if (answer) {
            heard = departure.clock.steady();
        }
        const auto& reason = answer ? *answer : answer.error().message;
        if (std::exchange(told, reason) != reason) {
            departure.log("received a stop signal; waiting until the node can stop safely: " +
                          reason);
        }
        if (!answer && (departure.leads_brokers() || co_await has_brokers(departure.identity))) {
            needed = departure.clock.steady();
        }
        OwnCheckFacts own;
        if (departure.identity.deployment == Deployment::kubernetes &&
            since(heard) >= kLongestSilence && since(begin) < kLongest) {
            own = co_await gather_stop_facts(departure.folders, departure.identity);
        }
        if (const auto objection = reason_to_stay(own); !objection.empty()) {
            if (std::exchange(objected, objection) != objection) {
                departure.log("the coordinator does not answer, and stopping now is not safe: " +
                              objection);
            }
        } else if (does_any_peer_remain(own.peers)) {
            departure.log(
                "stopping without the coordinator's approval: the other nodes can spare this one");
            co_return;
        } else if (is_departure_due({.waited = since(begin),
                                     .silent = since(heard),
                                     .unneeded = since(needed)})) {
            departure.log("stopping without the coordinator's approval: the wait timed out");
            co_return;
        }
        co_await async_pause(kAskAgain);
    }
}

}  // namespace

bool is_departure_due(const DepartureFacts& facts) {
    if (facts.waited >= kLongest) {
        return true;
    }
    return facts.silent >= kLongestSilence &&
           (facts.unneeded >= kNoBroker || facts.waited >= kLongestForBrokers);
}

void await_departure(const net::any_io_executor& executor, Departure departure,
                     std::function<void()> then) {
    // Whatever went wrong: who was told to stop stops.
    net::co_spawn(executor, wait(std::move(departure)),
                  [then = std::move(then)](const std::exception_ptr& /*failure*/) { then(); });
}

}  // namespace ballast::agent
