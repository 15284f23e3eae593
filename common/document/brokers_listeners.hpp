// Where brokers meet. They have two ports for it, so that a running cluster can change how they do:
// the other port opens, with TLS where the present one is in clear and the other way round; all
// move there; the first one closes.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "common/document/document.hpp"

namespace ballast::document {

struct BrokersListener {
    std::string_view name;  // Kafka's
    std::uint16_t port = 0;
    bool tls = false;
};

// Those that are open; brokers meet at the first one.
std::vector<BrokersListener> brokers_listeners(const Security& security);

// By Kafka's name; REPLICATION's where there is no such one.
std::uint16_t brokers_port(std::string_view listener);

// Whether the listener with that name in Kafka is for brokers, controllers or the agent.
inline bool is_own_listener(std::string_view name) {
    name.remove_suffix(name.ends_with('2') ? 1 : 0);
    return name == "AGENT" || name == "REPLICATION" || name == "CONTROLLER";
}

int other_replication_port(int port);

// One of clients that wants a port where brokers meet; null: there is none.
const Listener* in_brokers_way(const Document& document);

// `wanted` for nodes that start together: they meet where they did.
Document with_meetings_kept(const Document& present, Document wanted);

}  // namespace ballast::document
