// The parts of the cluster configuration that the agent itself uses. It reads them again at each
// start of the JVM, so a rolling restart changes them.
#pragma once

#include "agent/logs/log_store.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

struct AgentSettings {
    LogFormat log_format = LogFormat::text;
    std::filesystem::path rules = {};  // It is empty for the built-in rules.
    std::filesystem::path web = {};
    std::filesystem::path java_home = {};
    std::string java_version = {};
    std::string revision = {};
};

// Blocks.
AgentSettings agent_settings(const NodeFolder& folders, const NodeIdentity& identity,
                             const document::Document& document);

// Checks the metrics files that only `next` names. Blocks. Errors: not_found, io, invalid.
Result<void> check_new_metrics_files(const AgentSettings& present, const AgentSettings& next);

}  // namespace ballast::agent
