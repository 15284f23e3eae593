// Gathers what is known of a node for people who were not there.
#pragma once

#include <chrono>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "coordinator/admin/support/bundle.hpp"
#include "coordinator/admin/support/log_source.hpp"
#include "coordinator/platform/local/processes.hpp"

namespace ballast {

constexpr int kBundleEntries = 20'000;

// What it needs; all outlive it.
struct SupportSources {
    NodeFolder folder;
    NodeIdentity node;
    const agent_api::Agents& agents;
    LogSource& log;  // of the agent
    Processes& processes;
    const Clock& clock;
    std::function<bool(std::chrono::milliseconds)> pause;  // true when the user broke it off
    LogSource* events = nullptr;   // the agent's events, for a node whose files are on another host
    int entries = kBundleEntries;  // of each log that is read through the agent
};

// Blocks for some seconds. What cannot be had is in the bundle as missing, never an error.
// Returns false if the agent is unreachable.
bool collect_support(const SupportSources& sources, Bundle& bundle);

// For a log whose files are on another host. The entries are JSON lines.
void add_remote_log(LogSource& source, const NodeIdentity& node, const std::string& name,
                    int entries, Bundle& bundle);

// The secrets in the files of a folder: each "key=value" line's value, else the line. A folder that
// is not there holds none.
std::vector<std::string> read_secrets(const std::filesystem::path& folder);

}  // namespace ballast
