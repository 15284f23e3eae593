// How a platform runs the nodes of a cluster. The reconciler decides what should run; a platform
// only observes, stores the members, and starts, stops or removes single nodes.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/document/document.hpp"
#include "coordinator/model/instances.hpp"
#include "coordinator/model/revision.hpp"

namespace ballast::coordinator {

struct MemberChange {
    document::Document document;               // the cluster configuration with the new members
    std::map<std::string, std::string> hosts;  // of new nodes, where the operator chose them
    std::string cluster_id;                    // as Kafka reports it; empty if it is not known
    RevisionNote note = {};
};

// An error with this code passes by itself, for example because `ballast up` holds the lock.
inline constexpr const char* kPlatformBusy = "PLATFORM_BUSY";

// All calls block for a few seconds at most, and may come from several threads. They are idempotent
// and do not wait for a node to start or stop; observe() reports that. The reconciler changes
// nothing through a platform whose NodeControl is `bundles`.
class NodePlatform {
  public:
    virtual ~NodePlatform() = default;

    virtual Result<Instances> observe() = 0;

    // Changes nothing. Errors: refused or invalid, with what the operator must change.
    virtual Result<void> check_members(const MemberChange& change) = 0;
    // Returns the configuration that set_members() would store. Errors: as check_members().
    virtual Result<document::Document> planned_document(const MemberChange& change) {
        return change.document;
    }
    // Returns the brokers and pools that the Helm chart asks for. Errors: not_found, invalid.
    virtual Result<document::Kafka> brokers_of_chart() {
        return fail(ErrorKind::not_found, "this cluster has no Helm chart");
    }

    // Makes the configuration the cluster's, gives new nodes their identities and certificates, and
    // rewrites coordinator.json last. It starts and stops nothing. Durable when it returns.
    virtual Result<void> set_members(const MemberChange& change) = 0;

    // Starts a member unless it runs.
    virtual Result<void> ensure_node(const std::string& name) = 0;
    // Begins a controlled shutdown of the node and its agent. It remains a member.
    virtual Result<void> stop_node(const std::string& name) = 0;
    // Stops a former member if necessary. Once it has stopped, its data is moved aside or deleted.
    virtual Result<void> remove_node(const std::string& name, bool purge) = 0;
    // These new nodes have served, so they must never bootstrap a quorum again.
    virtual Result<void> confirm_started(const std::vector<std::string>& names) = 0;
    // Allows a broker to start although it has lost the only replica of some partitions.
    virtual Result<void> accept_loss(const std::string& name) = 0;
    // Prepares for the node's restart with this configuration. Errors: timed_out (call it again),
    // refused.
    virtual Result<void> prepare_restart(const std::string& /*name*/,
                                         const document::Document& /*next*/) {
        return {};
    }
};

}  // namespace ballast::coordinator
