// How the node's broker, as it was started, reaches the other brokers.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "common/base/result.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/tls/context.hpp"

namespace ballast::agent {

struct BrokerAccess {
    std::string listener;  // Kafka's name
    std::uint16_t port = 0;
    std::string password = {};             // empty without SASL
    std::filesystem::path authority = {};  // These two are empty without TLS.
    tls::Context tls = {};
};

// Both block on the disk. Errors: not_found, io, invalid.
std::string listener_in_use(const NodeFolder& folders);
Result<BrokerAccess> read_broker_access(const NodeFolder& folders, const NodeIdentity& identity);

}  // namespace ballast::agent
