// How a broker reaches __remote_log_metadata, the index of tiered storage. Kafka's metadata manager
// connects to that topic as a client, and gets none of the broker's credentials from Kafka. Pure.
#pragma once

#include "agent/config/listener_security.hpp"
#include "agent/config/node_paths.hpp"
#include "agent/config/server_properties.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

// Whether the manager uses the inter-broker listener and its login. It does not if `kafka.config`
// gives it another class, a connection of its own, or a listener that needs no settings.
bool index_logs_in_as_broker(const document::Document& document);

// Adds those settings, which take precedence over `kafka.config`.
void add_remote_index_login(const document::Document& document, const NodePaths& paths,
                            ReplicationSecurity replication, Properties& out);

}  // namespace ballast::agent
