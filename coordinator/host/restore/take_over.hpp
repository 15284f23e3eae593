// `ballast restore --take-over`: a joined host becomes the coordinator's host.
#pragma once

#include "common/cluster/cluster_nodes.hpp"
#include "coordinator/host/service/host_join.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/platform/hosts/machine_files.hpp"
#include "coordinator/state/backup_file.hpp"

namespace ballast {

struct TakeOverPlan {
    MachineRecord record;
    JoinedHost host;
    StateFiles owned;              // the CA, users, tokens and hosts
    coordinator::NodeState state;  // Its generation is 0 if it is the backup's.
    ClusterNodes members;
    CoordinatorPlacement placement;
    std::string journal;
    std::vector<std::string> notes;
};

// Changes nothing. Errors: refused, if the host has not joined, or the backup lacks the key of the
// cluster's CA.
Result<TakeOverPlan> plan_take_over(const Backup& backup, const ClusterFolder& home, WallTime now);

// Whether the coordinator that this host knows still acts as one.
bool old_coordinator_answers(const ClusterFolder& home);

// Writes the coordinator's state while none runs here. It can be repeated after a crash. Errors:
// io.
Result<void> write_taken_over_state(const TakeOverPlan& plan, const Backup& backup,
                                    const ClusterFolder& home, WallTime now);

}  // namespace ballast
