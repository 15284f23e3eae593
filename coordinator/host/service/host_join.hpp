// `ballast join`: proves the coordinator's identity, gets the host's certificate, starts the
// service.
#pragma once

#include <filesystem>
#include <string>

#include <optional>
#include "common/base/result.hpp"
#include "coordinator/host/install/install_checks.hpp"

namespace ballast {

// Empty members were not given.
struct JoinOptions {
    std::string url;
    std::string token;
    std::string host = {};
    std::string address = {};
    std::string rack = {};
    std::string user = {};
    std::filesystem::path kafka_home = {};
    std::filesystem::path java_home = {};
    std::filesystem::path dir = {};
    bool creates_user = false;
    bool skips_checks = false;
};

struct JoinOutcome {
    std::string cluster;
    std::string host;
    std::string address;
    std::filesystem::path home;
    bool with_systemd = false;
    HostUser user = {};
    std::optional<int> missing_hosts = {};  // until the nodes of a new cluster start
};

// It changes no node. Errors: invalid, not_found, refused, unreachable, io.
Result<JoinOutcome> join_cluster(const JoinOptions& options);

// `ballast init` shares the following steps.
// Creates the cluster directory, and continues as the nodes' user.
Result<JoinOutcome> enter_home(const std::string& cluster, const JoinOptions& options);
std::string own_host_name();
Result<SoftwareHomes> homes_for(const JoinOptions& options, const std::filesystem::path& home);
Result<void> start_host_service(const JoinOutcome& joined);

}  // namespace ballast
