// The password with which a cluster's brokers log in to one another, on their REPLICATION listener.
// The file is the written choice, too: where it is empty or missing that listener is PLAINTEXT.
#pragma once

#include <filesystem>

#include <cstdint>
#include <string>
#include <string_view>
#include "common/cluster/node_folder.hpp"

namespace ballast {

constexpr const char* kReplicationPassword = "replication.password";
// Whose it is: the user of all brokers among themselves, a super user.
constexpr const char* kBrokerUser = "ballast-broker";

inline std::filesystem::path replication_password(const NodeFolder& node) {
    return node.pki() / kReplicationPassword;
}

// The content of that file. The password is its first line, and a rotation adds "KEY VALUE" lines.
struct ReplicationPasswords {
    std::string current = {};
    // During a rotation, nodes accept one of these two as well.
    std::string next = {};
    std::string previous = {};
    // ZooKeeper's password and the key of the state in Kubernetes are derived from this one.
    std::string first = {};
    std::int64_t serial = 0;  // Each change raises it, so that an older copy never wins.

    const std::string& also_accepted() const { return next.empty() ? previous : next; }
};

ReplicationPasswords parse_replication_passwords(std::string_view text);
std::string to_text(const ReplicationPasswords& passwords);
// Returns the file as it was before its first rotation.
std::string first_password_file(const std::string& text);

// Returns 0 if the file cannot be read.
std::int64_t password_serial(const std::filesystem::path& file);

}  // namespace ballast
