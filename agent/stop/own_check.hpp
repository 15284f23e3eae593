// What a terminating pod checks for itself when the coordinator does not answer.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>
#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/kafka/metadata.hpp"

namespace ballast::agent {

// Another node of the same role.
struct StopPeer {
    // A node that `waits` has received a stop signal, and still serves. One that is `down` has no
    // address or refuses connections, and any other that is not known to serve `starts`.
    enum class State : std::uint8_t { down, starts, serves, waits, stops };
    std::string name;
    int id = 0;
    bool votes = false;
    State state = State::starts;
};

struct OwnCheckFacts {
    int id = 0;
    bool votes = false;
    std::vector<StopPeer> peers;
    std::string partition_problem = {};
};

// If not, all nodes of the role stop together, as after `helm uninstall`. Pure.
bool does_any_peer_remain(const std::vector<StopPeer>& peers);
// Returns why the node should wait, or nothing. Pure.
std::string reason_to_stay(const OwnCheckFacts& facts);
// Names an under-replicated partition that has this broker in its ISR, or returns nothing. That is
// stricter than min ISR, and needs no topic's configuration. Pure.
std::string find_needing_partition(const kafka::Metadata& metadata, const OwnCheckFacts& facts);

// Asks the other agents and the own broker, which takes at most a few seconds.
boost::asio::awaitable<OwnCheckFacts> gather_stop_facts(NodeFolder folders, NodeIdentity identity);

}  // namespace ballast::agent
