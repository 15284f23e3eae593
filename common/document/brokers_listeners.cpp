#include "common/document/brokers_listeners.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "common/cluster/ports.hpp"
#include "common/document/listener_pairs.hpp"

namespace ballast::document {
namespace {

constexpr std::array<std::pair<std::string_view, std::uint16_t>, 2> kNames{
    {{"REPLICATION", ports::kReplication}, {"REPLICATION2", ports::kReplicationMoved}}};

BrokersListener listener_on(int port, bool tls) {
    const auto& [name, number] = kNames.at(port == ports::kReplication ? 0 : 1);
    return {.name = name, .port = number, .tls = tls};
}

}  // namespace

std::vector<BrokersListener> brokers_listeners(const Security& security) {
    std::vector<BrokersListener> out{
        listener_on(security.replication_port, security.replication_tls)};
    if (security.replication_moves) {
        out.push_back(listener_on(other_replication_port(security.replication_port),
                                  !security.replication_tls));
    }
    return out;
}

std::uint16_t brokers_port(std::string_view listener) {
    return listener == kNames.back().first ? kNames.back().second : kNames.front().second;
}

int other_replication_port(int port) {
    return port == ports::kReplication ? ports::kReplicationMoved : ports::kReplication;
}

const Listener* in_brokers_way(const Document& document) {
    const auto& all = document.kafka.listeners;
    const auto open = brokers_listeners(document.security);
    const auto found = std::ranges::find_if(all, [&](const Listener& listener) {
        return std::ranges::find(open, listener.port, &BrokersListener::port) != open.end();
    });
    return found == all.end() ? nullptr : &*found;
}

Document with_meetings_kept(const Document& present, Document wanted) {
    const auto& before = present.security;
    auto& after = wanted.security;
    after.replication_port = before.replication_port;
    after.controller_port = before.controller_port;
    after.replication_moves =
        before.replication_moves && before.replication_tls == after.replication_tls;
    after.zookeeper_moves = before.zookeeper_moves && before.zookeeper_tls == after.zookeeper_tls;
    after.shares_listener_settings = shares_listener_settings_after(present, wanted);
    return wanted;
}

}  // namespace ballast::document
