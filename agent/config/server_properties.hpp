// server.properties of a broker. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "agent/config/node_paths.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

// The user of the AGENT listener, a super user.
constexpr const char* kAgentUser = "ballast-agent";

// How brokers meet on their REPLICATION listener: all in the same way, or none reaches another.
enum class ReplicationSecurity : std::uint8_t { plaintext, sasl };

// The AGENT listener is loopback everywhere, and brokers refuse an endpoint that another one has
// registered: so it is advertised under a name of this node. Nobody has to resolve it.
std::string agent_listener_name(const NodeIdentity& identity);

// The log directories that the broker uses, absolute, in the document's order. Not always those
// that were meant: Kafka splits the list at every comma, also at one within a path.
std::vector<std::filesystem::path> log_dirs(const document::Document& document,
                                            const NodePaths& paths);

// The broker's rack: what its machine says, else the document; empty: none.
std::string rack_of(const document::Document& document, const NodeIdentity& identity,
                    const std::optional<std::string>& of_machine = {});

// The same inputs give the same text.
std::string render_server_properties(const document::Document& document,
                                     const NodeIdentity& identity, const NodePaths& paths,
                                     ReplicationSecurity replication = {},
                                     const std::optional<std::string>& rack_of_machine = {});

// How a broker with these server.properties meets the others; empty: they do not say it.
std::optional<ReplicationSecurity> replication_in(std::string_view server_properties);

}  // namespace ballast::agent
