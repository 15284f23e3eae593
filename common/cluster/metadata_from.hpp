// Where a Kafka JVM has the cluster's metadata from. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "common/cluster/node_identity.hpp"

namespace ballast {

// `both`, in a migration: a broker registers with ZooKeeper and with the controllers; a controller
// writes each change to ZooKeeper, too.
enum class MetadataFrom : std::uint8_t { zookeeper, both, controllers };
std::string_view to_string(MetadataFrom from);
std::optional<MetadataFrom> parse_metadata_from(std::string_view word);

// By the peers that it knows.
MetadataFrom metadata_from(const NodeIdentity& node);
// By the server.properties that it read.
MetadataFrom metadata_from(std::string_view server_properties);

// A node that knows ZooKeeper servers and controllers, without those that it does not use.
NodeIdentity using_only(std::optional<MetadataFrom> from, NodeIdentity node);

}  // namespace ballast
