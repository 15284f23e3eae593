// Where things are in a node's folder: the layout that `ballast up` makes and the agent keeps.
#pragma once

#include <filesystem>

#include "common/cluster/file_name.hpp"

namespace ballast {

struct NodeFolder {
    std::filesystem::path root;

    std::filesystem::path identity() const { return root / file_name::kNode; }
    // Who is who in the cluster (cluster_nodes.hpp); missing on a laptop.
    std::filesystem::path nodes() const { return root / file_name::kNodes; }
    // The variables that its JVM was started with (common/jvm_options/variables.hpp); may hold
    // secrets.
    std::filesystem::path variables() const { return root / file_name::kEnvironment; }
    // A broker's rack, where its machine says it (agent/node/machine_rack.hpp).
    std::filesystem::path machine_rack() const { return root / file_name::kRack; }

    std::filesystem::path pki() const { return root / "pki"; }
    std::filesystem::path ca_certificate() const { return pki() / file_name::kCaCertificate; }
    std::filesystem::path certificate() const { return pki() / file_name::kNodeCertificate; }
    std::filesystem::path key() const { return pki() / file_name::kNodeKey; }

    std::filesystem::path run() const { return root / "run"; }
    std::filesystem::path init_identity() const { return run() / "init.json"; }
    // Held by ballast-init for its whole life.
    std::filesystem::path init_lock() const { return run() / "init.lock"; }
    std::filesystem::path init_log() const { return run() / "init.log"; }
    // What the agent, or the coordinator, writes before it has a log of its own.
    std::filesystem::path agent_log() const { return run() / "agent.log"; }

    // A person makes it to let a broker start that has lost records; gone once the broker serves.
    std::filesystem::path accepted_loss() const { return run() / "accept-data-loss"; }

    std::filesystem::path config() const { return root / "config"; }
    std::filesystem::path log() const { return root / "log"; }
    std::filesystem::path volume() const { return root / "volume"; }

    // The agent's own durable state, on the node's volume.
    std::filesystem::path state() const { return volume() / "state"; }
    std::filesystem::path accepted() const { return state() / "accepted.yaml"; }
    std::filesystem::path journal() const { return state() / "journal.json"; }
};

}  // namespace ballast
