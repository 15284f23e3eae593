// What the readings say against a change: new errors, and writes that have not come back. Pure.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/operations/clients/client_check_state.hpp"
#include "coordinator/plan/changes/client_effects.hpp"

namespace ballast::coordinator {

// How long a suspicion must stand. It is short if the change can be taken back as an experiment.
struct ProofTimes {
    std::chrono::seconds error;    // for the same error to show on an unchanged broker
    std::chrono::seconds silence;  // for an application to be redeployed
};

struct ClientEvidence {
    ErrorKeys blamed = {};
    std::vector<std::string> failures = {};
    std::vector<std::string> remarks = {};  // New errors that do not count against the change.
    bool is_undecided = false;              // Another reading could prove a failure.
    bool is_pending = false;                // One is proven unless it ends or shows elsewhere.
};

ClientEvidence weigh_clients(const ClientCheck& check, const ClientWatch& watch,
                             const ClusterView& view, SteadyTime now, ProofTimes times);

// Adds the errors that the unchanged brokers have had lately to those that are no news.
void note_earlier_errors(ErrorCounts& earlier, const ClientWatch& watch, const ClusterView& view);

}  // namespace ballast::coordinator
