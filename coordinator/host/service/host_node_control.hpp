// Starts, stops and removes the nodes of this host, with or without systemd.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "coordinator/host/install/install_checks.hpp"
#include "coordinator/platform/hosts/machine_services.hpp"
#include "coordinator/platform/local/processes.hpp"

namespace ballast {

class HostNodeControl {
  public:
    HostNodeControl(ClusterFolder folder, HostUser user, bool with_systemd, Processes& processes)
        : folder_(std::move(folder)),
          user_(std::move(user)),
          with_systemd_(with_systemd),
          processes_(processes) {}

    // Also if only its JVM is left.
    bool is_running(const std::string& node);

    // Starts those services of `part` that do not run, and creates new nodes.
    Result<void> start(const MachineRecord& part);
    // These two do not wait. They return true once they are finished; call them until then.
    Result<bool> stop(const std::string& cluster, const std::string& node);
    // Errors: also refused, while a broker has partitions on its disks.
    Result<bool> remove(const std::string& cluster, const std::string& node, bool purge);

  private:
    ClusterFolder folder_;
    HostUser user_;
    bool with_systemd_;
    Processes& processes_;
    std::map<std::string, pid_t> told_to_stop_;

    Result<document::Document> document_for(const std::string& node) const;
    Result<MachinePrograms> programs_for(const document::Document& document, Role role) const;
};

}  // namespace ballast
