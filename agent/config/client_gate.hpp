// A ZooKeeper-mode broker accepts clients before the controller has sent it the topics, and tells
// them that their topics do not exist. While a file is present, agent/extensions/ClientGate.java
// makes new client connections wait. The file is on tmpfs, so these functions do not block.
#pragma once

#include "agent/config/listener_security.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

bool has_client_gate(const NodeIdentity& node);

// Adds the gate to each client listener, except where the user has set a principal builder.
void add_client_gate(const document::Document& document, Properties& out);

// Call before the JVM starts. Errors: io.
Result<void> close_client_gate(const NodeIdentity& node);
void open_client_gate(const NodeIdentity& node);
bool is_client_gate_closed(const NodeIdentity& node);

}  // namespace ballast::agent
