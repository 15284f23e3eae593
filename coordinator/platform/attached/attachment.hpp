// What `ballast attach` has stored about a cluster (attached.json). It has no credentials.
#pragma once

#include "coordinator/direct/direct_cluster.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::coordinator {

struct Attachment {
    DirectCluster::Options connection;
    std::vector<std::string> restart_command = {};
    bool reads_lag = true;
    // The command of an upgrade is kept apart, so that a roll never switches the version.
    std::string upgrade_version = {};
    std::vector<std::string> upgrade_command = {};
    std::string metrics_address = {};  // If it is empty, only this host can read the metrics.

    // Fills in {version}, which is empty for a roll.
    std::vector<std::string> command_for(const std::string& version) const;
};

// These block. Errors: not_found, invalid, io.
Result<Attachment> read_attachment(const ClusterFolder& folder);
Result<void> write_attachment(const ClusterFolder& folder, const Attachment& attachment);
// It is invalid for a cluster that is not attached.
Result<void> set_restart_command(const ClusterFolder& folder, std::string_view text);

// Splits the text into arguments by the shell's quoting rules. Only the command of an upgrade may
// have {version}. Errors: invalid.
Result<std::vector<std::string>> parse_restart_command(std::string_view text,
                                                       bool is_upgrade = false);
// Fills in {host}, {port}, {id} and {role}. Errors: refused, if the host name from Kafka is not a
// plain one.
Result<std::vector<std::string>> restart_arguments(std::vector<std::string> command,
                                                   const NodeIdentity& node);

// Explains, for each node that gets the same command as another one, why it must not run.
std::map<std::string, std::string> ambiguous_restarts(const std::vector<std::string>& command,
                                                      const std::vector<NodeIdentity>& members);

// The nodes as members for coordinator.json, with Kafka's port in place of an agent's.
std::vector<NodeIdentity> attached_members(const DirectCluster& cluster);
// The reverse, for the members that an earlier coordinator has stored.
void remember_members(const std::vector<NodeIdentity>& members, DirectCluster& cluster);

// Leaves out the brokers that were removed from the cluster. Blocks.
std::vector<NodeIdentity> present_members(const ClusterFolder& folder,
                                          const DirectCluster& cluster);

}  // namespace ballast::coordinator
