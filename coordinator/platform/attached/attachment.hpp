// What `ballast attach` has stored about a cluster (attached.json). It has no credentials.
#pragma once

#include "coordinator/direct/direct_cluster.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::coordinator {

struct Attachment {
    DirectCluster::Options connection;
    std::vector<std::string> restart_command = {};
    bool reads_lag = true;
};

// These block. Errors: not_found, invalid, io.
Result<Attachment> read_attachment(const ClusterFolder& folder);
Result<void> write_attachment(const ClusterFolder& folder, const Attachment& attachment);
// It is invalid for a cluster that is not attached.
Result<void> set_restart_command(const ClusterFolder& folder, std::string_view text);

// Splits the text into arguments by the shell's quoting rules. Errors: invalid.
Result<std::vector<std::string>> parse_restart_command(std::string_view text);
// Fills in {host}, {port} and {id}. Errors: refused, if the host name from Kafka is not a plain
// one.
Result<std::vector<std::string>> restart_arguments(std::vector<std::string> command,
                                                   const kafka::Broker& broker);

// Explains, for each broker that gets the same command as another one, why it must not run.
std::map<std::string, std::string> ambiguous_restarts(const std::vector<std::string>& command,
                                                      const std::vector<NodeIdentity>& members);

// The brokers as members for coordinator.json, with Kafka's port in place of an agent's.
std::vector<NodeIdentity> attached_members(const DirectCluster& cluster);

// Leaves out the brokers that were removed from the cluster. Blocks.
std::vector<NodeIdentity> present_members(const ClusterFolder& folder,
                                          const DirectCluster& cluster);

}  // namespace ballast::coordinator
