// Nodes come and go: on this machine at once, on several by archives, in Kubernetes by the chart.
#pragma once

#include <functional>

#include "common/document/members.hpp"
#include "coordinator/cli/client/cluster_choice.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/cli/scaling/scale_command.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::cli {

struct NodeCount {
    Role role = Role::kafka;
    int count = 0;
    bool purge = false;                   // with the data of those that go
    std::filesystem::path hosts = {};     // as in ScaleOptions
    std::filesystem::path archives = {};  // likewise

    std::vector<std::string> named = {};  // brokers that go before the last ones do
    Deadline deadline = {};

    static NodeCount of(Role role, const ScaleOptions& options) {
        return {role,           options.count,   options.purge, options.hosts, options.archives,
                options.remove, options.deadline};
    }
    document::Document applied_to(const document::Document& present) const {
        return with_replicas(present, role, count, named);
    }
    std::vector<std::string> leaving(const document::Document& present) const {
        return nodes_only_in(present, applied_to(present), role);
    }
    std::vector<std::string> joining(const document::Document& present) const {
        return nodes_only_in(applied_to(present), present, role);
    }
};

// Nodes must not join or leave while an operation restarts others or changes their configuration.
// Brokers can be added beside a rebalance, which may need them. Errors: refused.
Result<void> check_members_may_change(Role role, const ClusterChoice& choice);

// Until all of them serve. Broken off, the same call goes on. The exit code.
int add_nodes(const NodeCount& wanted, const ClusterFolder& folder, Terminal& terminal);
// Those that nobody needs any more. Likewise. `once_stopped` is as in part_with().
int remove_nodes(const NodeCount& wanted, const ClusterFolder& folder, Terminal& terminal,
                 const std::function<Result<void>()>& once_stopped = {});

// Of a cluster on machines, by the document in force; prints them. Errors: as prepare_machines().
Result<void> write_archives(const NodeCount& wanted, const ClusterFolder& folder,
                            Terminal& terminal);

// Each agent learns which ZooKeeper servers the folder has. Errors: those of the first that fails.
Result<void> tell_zookeepers(const ClusterFolder& folder);

}  // namespace ballast::cli
