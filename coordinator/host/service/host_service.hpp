// The host service: it pulls this host's assignment, carries it out, and reports what it observes.
// It acts only on an assignment, so a silent coordinator changes nothing here.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "coordinator/host/service/host_keys.hpp"
#include "coordinator/host/service/host_node_control.hpp"
#include "coordinator/host/service/host_programs.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"

namespace ballast {

class HostService {
  public:
    using Log = std::function<void(const std::string&)>;

    HostService(ClusterFolder folder, HostNodeControl& nodes, AskAsHost ask, Log log);

    // Does at boot what systemd would: starts all but the nodes that the coordinator has stopped.
    void start_installed();
    // Pulls once and does what can be done now. Returns the pause before the next call.
    std::chrono::milliseconds step();
    // Restarts the services if the last pull asked for the installed version.
    void follow_update(const JoinOutcome& site);

  private:
    struct Assignment {
        HostTrust trust;
        std::map<std::string, std::vector<std::string>> nodes;  // with their certificates' names
        RequestsByNode requests;
        std::string members;  // this and the next are empty for a host without nodes
        std::string configuration;
        bool members_changed = false;
    };

    ClusterFolder folder_;
    HostNodeControl& nodes_;
    AskAsHost ask_;
    Log log_;
    MachineRecord record_;
    Assignment assignment_;
    std::string version_;
    bool has_work_ = false;
    RequestsByNode done_;
    // Starts that failed. They are reported as done, so that the operation halts, but are retried.
    std::map<std::string, std::string> failed_starts_;
    std::vector<std::string> just_started_;
    HostReport report_;
    OwnPrograms programs_;
    UpdateOrder update_;
    std::string logged_;
    SteadyTime next_scan_;
    SteadyTime next_review_;

    static Result<Assignment> parse_assignment(const Json::Value& json);
    Result<void> follow_coordinator();
    Result<std::chrono::milliseconds> pull();
    Result<void> work();
    Result<void> store_members();
    Result<void> work_on(const std::string& node);
    Result<bool> reach_state(const std::string& node, const NodeRequests& wanted);
    Result<void> save_done();
    void log_problem(const std::string& problem);
};

// Asks with the files that `ballast join` wrote, which are read again for each request.
AskAsHost ask_as_host(const ClusterFolder& folder);

}  // namespace ballast
