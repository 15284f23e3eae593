// Restarts the coordinator and the host service of this host with the installed programs. No node
// depends on either of them.
#pragma once

#include <filesystem>
#include <string>

#include "coordinator/host/service/host_join.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"

namespace ballast {

// The host's cluster directory, entered as the nodes' user. Errors: not_found, refused, io.
Result<JoinOutcome> enter_installed_host(const std::filesystem::path& home);

// Errors: io, timed_out.
Result<void> restart_coordinator(const JoinOutcome& site);
Result<void> restart_host_service(const JoinOutcome& site);

// What the answer to a pull says about an update. Without a request, it has no ID.
struct UpdateOrder {
    std::string id = {};
    std::string version = {};
    bool allows_downgrade = false;
    std::string coordinator_sha256 = {};  // of the coordinator that runs
};

// Returns whether the host should now restart what differs from its installed programs, and records
// that it has obeyed. Errors: refused (a downgrade), io.
Result<bool> take_update_order(const UpdateOrder& order, const std::string& installed,
                               const ClusterFolder& home);

// The host service's view of its own programs.
class OwnPrograms {
  public:
    // Looks at the installed programs again if one of their files has changed.
    const HostPrograms& look();
    // Acts on the answer to a pull. It does not return if it restarts the service without systemd.
    // Errors: as above.
    Result<void> follow(const UpdateOrder& order, const JoinOutcome& site);

  private:
    HostPrograms programs_;
    std::string files_;   // what identified the files at the last look
    std::string failed_;  // the ID of an order whose failure was reported
};

}  // namespace ballast
