// The cluster's coordinator on this machine: its folder, and its process under a ballast-init of
// its own.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <filesystem>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "coordinator/platform/local/processes.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Makes what is missing or different: coordinator.json, and the token that lets this user's command
// line in. True where one that runs has to read it anew. Durable when it returns. Errors: io.
Result<bool> write_coordinator(const ClusterFolder& folder, const std::string& cluster,
                               const std::string& address, const std::vector<NodeIdentity>& nodes);

// A token of our own in place of the first one of the file: what a stranger may have been sent is
// worth nothing from now on, nor the logins that came from it. Errors: io.
Result<void> renew_token(const ClusterFolder& folder);

// Starts one, from the programs beside `ballast`, unless one runs. True where it did. Errors:
// not_found (the program is missing), io.
Result<bool> start_coordinator(const ClusterFolder& folder, const std::filesystem::path& programs,
                               Processes& processes);

// Until it answers GET /healthz. Errors, at the deadline: of its last try; unreachable where
// another user's program has its port, which is asked nothing.
boost::asio::awaitable<Result<void>> await_coordinator(std::string address, const Clock& clock,
                                                       SteadyTime deadline);

// Tells the ballast-init of this folder to end, in order, and waits for that. `name` is for errors:
// timed_out, io.
Result<void> stop_init(const NodeFolder& folder, const std::string& name, Processes& processes,
                       const Clock& clock, SteadyTime deadline);

// Returns the content of coordinator.json.
std::string coordinator_identity_text(const std::string& cluster, const std::string& address,
                                      const std::vector<NodeIdentity>& nodes);

}  // namespace ballast
