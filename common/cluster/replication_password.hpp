// The password with which a cluster's brokers log in to one another, on their REPLICATION listener.
// The file is the written choice, too: where it is empty or missing that listener is PLAINTEXT.
#pragma once

#include <filesystem>

#include "common/cluster/node_folder.hpp"

namespace ballast {

constexpr const char* kReplicationPassword = "replication.password";
// Whose it is: the user of all brokers among themselves, a super user.
constexpr const char* kBrokerUser = "ballast-broker";

inline std::filesystem::path replication_password(const NodeFolder& node) {
    return node.pki() / kReplicationPassword;
}

}  // namespace ballast
