// Makes this host the coordinator's host: of a new cluster, or in place of a lost coordinator.
#pragma once

#include "common/document/document.hpp"
#include "coordinator/host/service/host_join.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/platform/hosts/machine_files.hpp"

namespace ballast {

// Creates the CA and a coordinator without nodes, which waits for that many hosts. It can be
// repeated until another host has joined. Errors: refused, invalid, not_found, io.
Result<JoinOutcome> init_cluster(const document::Document& document, const JoinOptions& options,
                                 int hosts);

// The cluster directory already has the CA, the configuration and the members. This gives the
// coordinator and the host their certificates, starts both services, and lets the calling user
// operate the cluster.
Result<void> start_as_coordinator(const JoinOutcome& site, JoinedHost host, MachineRecord record);

// Returns the cluster directories in the default place, by name. Only root gets any.
std::vector<std::filesystem::path> installed_homes();

// Returns the cluster directory of this host from --dir or --name, or the only one. Errors:
// not_found, invalid.
Result<std::filesystem::path> find_home(const std::string& cluster,
                                        const std::filesystem::path& dir);

// Stops a node, "coordinator" or "host", waits for it, and removes its unit. Errors: timed_out,
// refused, io.
Result<void> stop_service(const JoinOutcome& site, const std::string& name);

}  // namespace ballast
