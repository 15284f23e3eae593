// The steps of `up`, in their order. Each leaves only whole files behind, and finds what an earlier
// run of it made: that is why a kill between or inside them costs nothing.
#pragma once

#include <boost/asio/io_context.hpp>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/up/options.hpp"
#include "coordinator/cli/up/readiness_wait.hpp"
#include "coordinator/cli/up/start_plan.hpp"
#include "coordinator/cli/up/variable_changes.hpp"
#include "coordinator/cli/up/wanted_cluster.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/platform/local/addresses.hpp"
#include "coordinator/platform/local/machine.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "coordinator/platform/local/option_checks.hpp"
#include "coordinator/platform/local/preflight.hpp"
#include "coordinator/platform/local/processes.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/file_lock.hpp"

namespace ballast::cli {

// A node whose JVM runs without a ballast-init.
struct LostNode {
    NodeIdentity identity;
    Orphan jvm;
};

// Made and used by run_up() alone, one step after the other. Errors of each step as said there.
class ClusterStart {
  public:
    ClusterStart(const UpOptions& options, UserFolders folders, Processes& processes,
                 const Clock& clock);

    // Reads the file, finds the cluster, makes and locks its folder. Errors: invalid, refused.
    Result<void> open();
    // Claims addresses, asks the running nodes and decides. Blockers are in plan(). Errors: refused
    // (addresses), io.
    Result<void> decide();
    // The differences that plan() accepts, with their risks. Errors: those of
    // check_base_revision(), io.
    Result<coordinator::DocumentChange> change() const;
    // What the file changes in the declarations of an existing cluster.
    std::vector<document::DeclarationChange> declaration_changes() const;
    // All that keeps this machine from running the nodes that are to be started; empty when there
    // are none to start.
    std::vector<Finding> preflight();
    // What stays with the nodes of the environment's variables: a line for each that it concerns.
    std::vector<std::string> variable_changes() const;
    // Takes back what open() and decide() made for a cluster that does not come to be.
    void abandon();
    // Writes documents, record, index, certificates and node.json. Gives the number of new
    // certificates. Errors: io, refused (name taken).
    Result<int> write_files();
    // Signs what is missing or ends soon, also for nodes that run. The number. Errors: io, invalid.
    Result<int> renew_certificates();
    // Makes the archives that are missing; a warning for each that could not be made.
    std::vector<std::string> make_archives(const std::function<bool()>& broken_off);
    // Hands the document to every node that is down. Errors: refused, with the agent's words.
    Result<void> accept_document(const std::function<bool()>& broken_off);
    // Starts what is down, but no node whose JVM runs without a ballast-init. Errors: io.
    // Brokers beyond `places` are queued instead.
    Result<void> start_nodes(std::size_t places);
    const std::set<std::string>& queued() const { return queued_; }
    // Those are started one by one (takeover.hpp): a new init's agent ends the JVM at once.
    std::vector<LostNode> lost_nodes() const;
    // Errors: io.
    Result<void> start_node(const std::string& name);
    // Starts the coordinator where none runs, or anew where its nodes are others now. Errors:
    // not_found (the program is missing), timed_out, io.
    Result<void> start_coordinator();
    // Waits until it answers. Errors: unreachable, timed_out.
    Result<void> await_coordinator();
    // What start_coordinator() started, for one who breaks off.
    Result<void> stop_coordinator();
    // The ensemble serves: no other may ever be born. Controllers that only join it may have theirs
    // still before them. Errors: io.
    Result<void> record_birth(bool without_controllers = false);

    const StartPlan& plan() const { return plan_; }
    const std::vector<std::string>& notes() const { return notes_; }
    const document::Document& document() const { return wanted_; }
    const ClusterFolder& folder() const { return place_.folder; }
    const std::string& name() const { return place_.name; }
    const ClusterIndex& index() const { return index_; }
    const std::vector<NodeIdentity>& nodes() const { return nodes_; }
    bool is_new() const { return is_new_; }
    std::size_t starts() const;
    // What to wait for, after start_nodes(): all but the lost ones.
    std::vector<WaitedNode> waited() const;
    WaitedNode waited_node(const std::string& name) const;
    // Talks to the agents; after decide() for a cluster that exists, else after write_files().
    const agent_api::Agents& agents() const { return agents_; }
    // False until there are certificates to ask them with.
    bool has_agents() const { return static_cast<bool>(agents_); }
    boost::asio::io_context& io() { return io_; }
    std::filesystem::path agent_binary() const { return binaries_ / "ballast-agent"; }

  private:
    UpOptions options_;
    UserFolders folders_;
    Processes& processes_;
    const Clock& clock_;
    std::filesystem::path binaries_;  // where this program lies, and the others beside it
    ClusterIndex index_;
    AddressClaims claims_;
    boost::asio::io_context io_{1};
    agent_api::Agents agents_;
    std::optional<FileLock> lock_;

    WantedPlace place_;
    bool is_new_ = true;
    ClusterRecord record_;
    std::optional<document::Document> present_;  // what the cluster runs by
    document::Document wanted_;
    int file_revision_ = 0;  // from the first line of the file
    std::vector<std::string> notes_;
    StartPlan plan_;
    QuorumLayout quorum_;
    std::vector<NodeIdentity> nodes_;
    std::vector<NodeVariables> variables_;  // of the same, in their order
    std::vector<std::pair<std::string, ProcessIdentity>> started_;
    std::set<std::string> queued_;
    bool started_coordinator_ = false;
    std::optional<coordinator::NodeState> newer_;  // If it is set, present_ is its configuration.
    std::optional<Error> conflict_;
    coordinator::NodeStates overruled_;  // No confirmed change leads from these to present_.

    // These are in node_states.cpp.
    Result<void> compare_with_nodes();
    void plan_with_node_states();
    Result<void> overtake_nodes();
    Result<void> store_state_on_nodes();

    const NodePlan* plan_of(const std::string& name) const;
    NodeAction action_of(const std::string& name) const;
    const NodeIdentity& node(const std::string& name) const;
    bool starts_node(const NodeIdentity& node) const {
        return action_of(node.name) == NodeAction::start;
    }
    std::vector<NodeIdentity> layout(const LayoutInput& input) const;
    std::vector<PlannedNode> planned_nodes() const;
    Result<int> claim_addresses();
    Result<void> read_variables();
    std::vector<NodeOptions> options_now() const;
    std::vector<NodeOptions> options_before(const std::vector<NodeOptions>& now) const;
    std::vector<BusyPort> busy_option_ports(const std::vector<NodeOptions>& nodes) const;
    Result<void> write_nodes();
};

}  // namespace ballast::cli
