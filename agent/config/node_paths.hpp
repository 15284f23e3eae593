// Paths that the rendered files name.
#pragma once

#include <filesystem>

namespace ballast::agent {

constexpr const char* kKrb5Conf = "krb5.conf";

struct NodePaths {
    std::filesystem::path config;   // where the rendered files go
    std::filesystem::path volume;   // relative storage directories are under it
    std::filesystem::path log;      // GC log, hs_err files; the JVM runs in it
    std::filesystem::path secrets;  // on tmpfs: agent.jaas, replication.jaas
    int id = -1;  // of the node; the pool that it is in decides its log directories
    bool has_rotated_password = false;  // If so, replication.jaas may have two passwords.
    bool may_gate_clients = false;      // See client_gate.hpp.
};

}  // namespace ballast::agent
