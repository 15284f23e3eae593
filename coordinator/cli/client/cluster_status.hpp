// What is known of a cluster's nodes: put together from their folders and their agents' answers.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast::cli {

// One row of `status`; the names are those of its JSON contract.
struct NodeStatus {
    std::string name;
    Role role = Role::kafka;
    int id = 0;
    std::string state;  // upper case; "UNKNOWN" when the agent did not answer
    bool ready = false;
    std::string code;    // empty when all is well
    std::string reason;  // in words
    std::string since;   // RFC 3339; empty when unknown
    std::int64_t pid = 0;
    std::int64_t agent_pid = 0;
    std::string address;
    std::int64_t restarts = 0;
    std::int64_t heap_bytes = 0;
    std::int64_t rss_bytes = 0;
    std::string config_revision;
    // Not in the JSON contract, where only the first one's code is.
    std::vector<agent_api::ActiveCondition> warnings;
    bool drained = false;
    std::string agent_version;  // empty when unknown

    bool operator==(const NodeStatus&) const = default;
    // By the word of its agent.
    bool known() const { return state != node_state::kUnknown && code != "NODE_DOWN"; }
};

struct ClusterStatus {
    std::string cluster;
    std::string bootstrap;  // "127.10.2.1:9092,127.10.2.2:9092"
    std::vector<NodeStatus> nodes;
    // For people, not in the JSON contract: where the coordinator answers and what it says, and
    // what the cluster itself needs soon.
    std::string stopped;  // by `ballast down`, in a sentence; empty: it is not
    std::string coordinator;
    std::vector<std::string> notes;

    bool operator==(const ClusterStatus&) const = default;
};

// What this machine shows of a node whose agent does not answer.
struct InitSighting {
    bool lives = false;         // its ballast-init does
    std::int64_t lost_jvm = 0;  // pid of the JVM that runs without one; 0: none
    std::string stopped;        // when `ballast down` stopped it; empty: it did not
};

class InitProbe {
  public:
    virtual ~InitProbe() = default;
    virtual InitSighting look(const NodeIdentity& node) const = 0;
};

// One row from one answer. An answer that is not this node's, or makes no sense, is UNKNOWN with
// code BAD_ANSWER; no answer is UNKNOWN with AGENT_UNREACHABLE, or, where no ballast-init lives,
// INIT_LOST (its JVM runs: `pid` names it) or NODE_DOWN; what `ballast down` stopped is STOPPED,
// with that code.
NodeStatus node_status(const NodeIdentity& node, const Result<agent_api::NodeReport>& report,
                       const InitSighting& init);

// Asks all agents at once and blocks.
ClusterStatus cluster_status(const std::string& cluster, const std::vector<NodeIdentity>& nodes,
                             const agent_api::Agents& agents, const InitProbe& inits);

// A warning that names the agents whose version differs from the coordinator's, or nothing.
std::string version_difference(const ClusterStatus& status, const std::string& coordinator_version);

// 0 all ready, 1 not all ready, 3 no agent answered (also where there are no nodes).
int exit_code(const ClusterStatus& status);

}  // namespace ballast::cli
