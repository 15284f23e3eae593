// What `ballast init` and `ballast join` check before they change anything.
#pragma once

#include <optional>
#include <string>
#include <vector>
#include "common/base/clock.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"

namespace ballast {

struct HostToCheck {
    std::string address;
    HostReport software;
    bool is_new = true;  // Otherwise its own nodes may have the ports.
    bool gets_coordinator = false;
    std::chrono::milliseconds clock_ahead{0};  // of the coordinator's
};

// Returns the IP address. Errors: refused, if the name does not resolve to an address of this host.
Result<std::string> resolve_own_address(const std::string& address);

// Checks name resolution, ports, clock and Java. Errors: refused (HOST_CHECK_FAILED), with every
// problem.
Result<void> check_host(const HostToCheck& host);

}  // namespace ballast
