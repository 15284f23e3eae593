// Restarts the coordinator and the host service of this host with the installed programs. No node
// depends on either of them.
#pragma once

#include <filesystem>
#include <string>

#include "coordinator/cli/hosts/host_join.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"

namespace ballast::cli {

// The host's cluster directory, entered as the nodes' user. Errors: not_found, refused, io.
Result<JoinOutcome> enter_installed_host(const std::filesystem::path& home);

// Errors: io, timed_out.
Result<void> restart_coordinator(const JoinOutcome& site);
Result<void> restart_host_service(const JoinOutcome& site);

// The host service's view of its own programs.
class OwnPrograms {
  public:
    // Looks at the installed agent again if its file has changed.
    const HostPrograms& look();
    // Acts on the answer to a pull. It does not return if it restarts the service without systemd.
    // Errors: as above.
    Result<void> follow(const std::string& update_to, const std::string& coordinator_version,
                        const JoinOutcome& site);

  private:
    HostPrograms programs_;
    std::filesystem::file_time_type changed_{};
    std::uintmax_t size_ = 0;
    std::string restarted_for_;  // A unit may start other programs, which must not cause a loop.
};

}  // namespace ballast::cli
