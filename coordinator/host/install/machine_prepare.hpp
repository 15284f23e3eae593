// Makes what the machines of a cluster need, where its authority is and its operator sits.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include <optional>
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/platform/hosts/machine_files.hpp"

namespace ballast {

struct PrepareInputs {
    std::filesystem::path document;  // empty: the cluster configuration stays as it is
    std::filesystem::path hosts;
    std::filesystem::path output;  // for the archives; empty: here
    std::string name;              // of the cluster; empty: the document's, else demo
    std::filesystem::path dir;     // its folder; empty: the default one of the name
    // The machine that shall have the coordinator, in `hosts` too from then on; empty: as it says.
    std::string coordinator;
    bool without_journal = false;  // the machine that had the coordinator is lost
    // In place of the file: the one in force, with a change that its caller has made safe.
    std::optional<document::Document> decided = {};
    std::string cluster_id = {};  // of a cluster that runs
    // Whether the brokers that it has not hold no partition, so that they may go. Errors: refused.
    std::function<Result<void>(const ClusterFolder&, const document::Document&)> check_empty = {};
    // Asks the coordinator of an existing cluster for the configuration in force. The error
    // timed_out means that it is there but busy or slow, so no older copy may be used.
    std::function<Result<document::Document>(const ClusterFolder&)> in_force = {};
    // Confirms what the bundles change in that configuration. Errors: refused.
    std::function<Result<void>(const ballast::coordinator::DocumentChange&)> confirm = {};
    std::int64_t generation = 0;  // 0: the next one
    // Asks for the members if the coordinator has changed them. Bundles must keep those.
    std::function<std::optional<ClusterNodes>(const ClusterFolder&)> changed_members = {};
    bool fetches_ca_key = false;
};

struct PreparedMachines {
    ClusterFolder folder;
    MachineLayout layout;                         // also with machines that have no part any more
    std::vector<std::filesystem::path> archives;  // the operator's last
    std::int64_t generation = 0;
    std::vector<std::string> delivered = {};  // the differences that the bundles carry
    std::vector<std::string> pending = {};    // the differences that need `ballast apply`
    std::string warning = {};                 // set if the coordinator did not answer
};

// Keeps all keys that are there. Errors: invalid (a file, with its lines), refused (a cluster of
// this machine has the name; a change that would lose data), io.
Result<PreparedMachines> prepare_machines(const PrepareInputs& inputs);

// Takes the keys of a cluster from its operator's archive. Errors: invalid, refused (the name is
// another cluster's), io.
Result<void> add_cluster_of(const std::filesystem::path& archive, const std::string& name);

// The same for the files of such an archive.
Result<void> add_cluster_from(const MachineFiles& files);

}  // namespace ballast
