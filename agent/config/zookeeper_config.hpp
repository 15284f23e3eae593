// zoo.cfg and the first dynamic file of a ZooKeeper server. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "agent/config/node_paths.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

std::filesystem::path zookeeper_data_dir(const NodePaths& paths);

// server.N lines of all members, with the client's port in them (ZooKeeper 3.5 reconfiguration).
std::string render_dynamic_config(const document::Document& document, const NodeIdentity& identity);

// Of a server that is no member (yet): those who are, as they say it, and itself without a vote. So
// it follows them, and could never be an ensemble together with others that come.
std::string render_joining_config(std::string_view members, std::string_view wanted, int id);

// "server.4=...", of render_dynamic_config(); empty: it is not there.
std::string_view line_of_server(std::string_view members, int id);

// The dynamic file is ZooKeeper's own once it served: it alone adds and removes members, and a
// reconfiguration may have moved one. So a member takes its line of `wanted` only where it still
// stands as we gave it (`given`, what render_dynamic_config() made before): then nobody but the
// node's identity has moved it. All else stays as it is.
std::string follow_moves(std::string_view members, std::string_view given, std::string_view wanted);

// `dynamic_file`: the file that holds the members now. ZooKeeper renames it at each
// reconfiguration (zoo.cfg.dynamic.<version>) and writes the new name into zoo.cfg, so the caller
// passes what current_dynamic_file() finds, else the first name. `super_digest`: super_digest().
std::string render_zoo_cfg(const document::Document& document, const NodeIdentity& identity,
                           const NodePaths& paths, const std::filesystem::path& dynamic_file,
                           const std::string& super_digest = {});

// The dynamicConfigFile that an existing zoo.cfg names.
std::optional<std::filesystem::path> current_dynamic_file(const std::string& zoo_cfg);

}  // namespace ballast::agent
