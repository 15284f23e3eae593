// All rendered files of a node, whichever role it has. Pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "agent/config/node_paths.hpp"
#include "agent/config/rendered_file.hpp"
#include "agent/config/server_properties.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

// What is on disk and must be respected.
struct PresentFiles {
    // The file that zoo.cfg names as the members' now and that exists; empty: none yet.
    std::filesystem::path dynamic_file;
    // What super_digest() makes of the server's password; empty: it has none.
    std::string super_digest = {};
    // The ensemble's members, as one who serves has them; empty: nobody could be asked.
    std::string members = {};
    // As the cluster's brokers meet: another one would be alone.
    ReplicationSecurity replication = ReplicationSecurity::plaintext;
    // As the broker's machine says it; none: the document does.
    std::optional<std::string> rack = {};
    // The log directory with the KRaft metadata log; empty: not known, so Kafka takes the first.
    std::filesystem::path metadata_dir = {};
};

std::vector<RenderedFile> render_node(const document::Document& document,
                                      const NodeIdentity& identity, const NodePaths& paths,
                                      const PresentFiles& present);

}  // namespace ballast::agent
