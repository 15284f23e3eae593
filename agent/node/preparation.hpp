// Everything between the decision to start and the start: the accepted document becomes files, the
// secrets are made anew, the command line is built. Blocks on the disk: not on the event loop.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "agent/config/node_paths.hpp"
#include "agent/config/render_node.hpp"
#include "agent/node/node.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

struct PreparationInputs {
    NodeFolder folders;
    NodeIdentity identity;
    std::map<std::string, std::string> environment;  // the agent's, with what the node had before
    std::string variables_unknown;                   // why that cannot be told; empty: it can
    std::vector<std::string> more_options;           // for the JVM
    // To look whether the node could start by it; empty: the accepted one.
    std::optional<document::Document> document = {};
    std::string members = {};  // of the ensemble: see PresentFiles
    bool use_archive = true;
    bool has_its_ports = false;  // as a broker that runs
};

NodePaths paths_of(const NodeFolder& folders, const NodeIdentity& identity);
// Adds what depends on the node's stored state.
NodePaths paths_for_start(const PreparationInputs& inputs);
// Where its JVM keeps records: a broker's log dirs, a ZooKeeper server's data dir.
std::vector<std::filesystem::path> data_dirs(const document::Document& document, Role role,
                                             const NodePaths& paths);

// That the start goes by. Errors: those of load_accepted().
Result<document::Document> document_of(const PreparationInputs& inputs);

// Errors carry the code that the node is HELD with: NO_DOCUMENT, BAD_DOCUMENT, KAFKA_MISSING,
// JAVA_MISSING, PLUGINS_MISSING, MYID_MISMATCH, SECRETS_..., BAD_OPTIONS, LOG_DIR_DROPPED, and
// PREPARATION_FAILED for what the disk refused.
Result<Prepared> prepare_start(const PreparationInputs& inputs);
// As far as that can be told without changing anything: with document, Java and options.
Result<void> check_start(const PreparationInputs& inputs);
// The command line, environment and working directory for a JVM that uses the files of the last
// start as they are. It writes only Ballast's Java classes. Errors: as prepare_start().
Result<Prepared> jvm_of_last_start(const PreparationInputs& inputs);

// With these arguments on top of its server.properties, a combined node runs only its controller.
// Errors: refused (it is not a combined node), io.
Result<std::vector<std::string>> controller_overrides(const NodeFolder& folders);

// How the node and its agent reach ZooKeeper from now on: the secrets that this takes, or none.
// Errors: refused, with the code that the node is HELD with; io.
Result<void> prepare_zookeeper_login(const document::Document& document,
                                     const PreparationInputs& inputs);

// What is on the node's disk and counts when its files are rendered.
PresentFiles present_files(const NodeFolder& folders, const NodeIdentity& identity);

// What each role needs on its volume before a start. Errors: refused (MYID_MISMATCH,
// NOT_FORMATTED), io.
Result<void> prepare_kafka_volume(const document::Document& document, const NodeIdentity& identity,
                                  const NodeFolder& folders);
Result<void> prepare_zookeeper_volume(const document::Document& document,
                                      const NodeIdentity& identity, const NodePaths& paths);

// As the other brokers expect it.
ReplicationSecurity present_replication(const NodeFolder& folders);

// With the peers that a start by this document uses.
NodeIdentity identity_by(const document::Document& document, const NodeIdentity& identity);

}  // namespace ballast::agent
