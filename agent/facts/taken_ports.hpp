// The addresses that a node's JVM will listen on, and who is there already.
#pragma once

#include <filesystem>
#include <span>
#include <string>
#include <vector>

#include "agent/recovery/start_facts.hpp"
#include "common/cluster/ports.hpp"

namespace ballast::agent {

// Binds each as Java does (SO_REUSEADDR), without listening, and lets it go at once. An address
// that is not this machine's is not judged: bind itself will say. Without an address nobody looks.
std::vector<TakenPort> find_taken_ports(const std::string& address,
                                        std::span<const ListenPort> ports,
                                        const std::filesystem::path& config_folder);

}  // namespace ballast::agent
