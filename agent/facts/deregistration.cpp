#include "agent/facts/deregistration.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <optional>

#include "agent/facts/partition_states.hpp"
#include "agent/relay/zookeeper_login.hpp"
#include "common/base/process_identity.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/base/time_left.hpp"
#include "common/net/pause.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;
using std::chrono::milliseconds;

constexpr milliseconds kDefaultSessionTimeout{18'000};
constexpr milliseconds kTry{1500};
constexpr milliseconds kAgain{200};

// What one broker's session holds, over several tries.
class Remains {
  public:
    Remains(DeadBroker broker, SteadyTime until) : broker_(std::move(broker)), until_(until) {}

    net::awaitable<Result<bool>> remove() {
        CO_TRY(auto session, co_await open_session(broker_.identity, kTry));
        const auto removed = co_await remove_by(session);
        co_await session.close();
        co_return removed;
    }

  private:
    DeadBroker broker_;
    SteadyTime until_;
    std::optional<std::uint64_t> session_;  // the broker's

    net::awaitable<Result<bool>> remove_by(zookeeper::Session& session) {
        const auto registration = fmt::format("/brokers/ids/{}", broker_.identity.id);
        CO_TRY_VOID(co_await session.sync(kTry));
        if (!session_) {
            CO_TRY(const auto znode, co_await session.get(registration, kTry));
            if (!znode) {
                co_return false;
            }
            CO_TRY(auto endpoints, parse_endpoints(znode->data));
            std::ranges::sort(endpoints);
            if (endpoints != broker_.endpoints) {
                co_return false;  // of another broker that was given the same id
            }
            session_ = znode->stat.owner_session;
        }
        // A new controller gives the partitions of brokers away that it does not find.
        CO_TRY_VOID(co_await remove_znode(session, registration));
        CO_TRY_VOID(co_await remove_znode(session, "/controller"));
        co_return true;
    }

    // Every registration begins with version 0. Ours is given a higher one while the dead session
    // lives on for certain: a removal that a slow server carries out late meets no other.
    net::awaitable<Result<void>> remove_znode(zookeeper::Session& session, std::string path) {
        CO_TRY(const auto znode, co_await session.get(path, kTry));
        if (!znode || znode->stat.owner_session != session_) {
            co_return Result<void>{};
        }
        const auto version = znode->stat.version;
        CO_TRY(const bool marked, co_await session.set_data(path, znode->data, version,
                                                            std::min(kTry, time_left(until_))));
        if (marked) {
            CO_TRY_VOID(co_await session.remove(path, version + 1, kTry));
        }
        co_return Result<void>{};
    }
};

}  // namespace

DeadBroker dead_broker(NodeIdentity identity, std::string_view server_properties,
                       SteadyTime ended) {
    const auto properties = parse_properties(server_properties);
    const auto value = [&properties](const char* key) {
        const auto at = properties.find(key);
        return at == properties.end() ? std::string_view() : trim(at->second);
    };
    DeadBroker broker{
        .identity = std::move(identity), .session_timeout = kDefaultSessionTimeout, .ended = ended};
    for (const auto endpoint : split(value("advertised.listeners"), ',')) {
        broker.endpoints.emplace_back(trim(endpoint));
    }
    std::ranges::sort(broker.endpoints);
    if (const auto set = parse_integer(value("zookeeper.session.timeout.ms")); set && *set > 0) {
        broker.session_timeout = milliseconds{std::min<std::int64_t>(*set, INT32_MAX)};
    }
    return broker;
}

bool has_ended_here(std::string_view incarnation) {
    const auto parts = split(incarnation, ':');
    const auto pid = parts.size() == 3 ? parse_integer(parts[0]) : std::nullopt;
    const auto ticks = pid ? parse_integer(parts[1]) : std::nullopt;
    if (!ticks || *pid <= 0 || *pid > INT32_MAX || parts[2].empty() || parts[2] != boot_id()) {
        return false;
    }
    const auto now = identify_process(static_cast<pid_t>(*pid));
    return !now || now->start_ticks != static_cast<std::uint64_t>(*ticks);
}

// A client that says nothing for a third of its timeout sends a ping (ClientCnxn), so its session
// outlives it by two thirds.
net::awaitable<Result<bool>> deregister(DeadBroker broker) {
    const auto until = broker.ended + broker.session_timeout / 2;
    Remains remains(std::move(broker), until);
    for (;;) {
        const auto removed = co_await remains.remove();
        if (removed || removed.error().kind == ErrorKind::refused || time_left(until) <= kAgain) {
            co_return removed;
        }
        co_await async_pause(kAgain);
    }
}

}  // namespace ballast::agent
