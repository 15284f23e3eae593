// The listeners of the KRaft controllers. Like the brokers (brokers_listeners.hpp), they have two
// ports, and a running cluster moves to the other one when it switches TLS on or off.
#pragma once

#include <string_view>
#include <vector>

#include "common/document/brokers_listeners.hpp"

namespace ballast::document {

// The listener of a cluster that has never moved.
BrokersListener original_controller_listener();

// Those that are open. Controllers accept requests on all of them, and nodes send on the first.
std::vector<BrokersListener> controller_listeners(const Security& security);

// The same, as a node's server.properties has them. It is empty for a node without a KRaft quorum.
std::vector<BrokersListener> controller_listeners_in(std::string_view server_properties);

int other_controller_port(int port);

// The client listener that has the port or the name of a controller listener, or null.
const Listener* in_controllers_way(const Document& document);

}  // namespace ballast::document
