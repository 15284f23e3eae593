// `ballast join`: proves the coordinator's identity, gets the host's certificate, starts the
// service.
#pragma once

#include <filesystem>
#include <string>

#include "common/base/result.hpp"

namespace ballast::cli {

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
};

struct JoinOutcome {
    std::string cluster;
    std::string host;
    std::string address;
    std::filesystem::path home;
    bool with_systemd = false;
};

// It changes no node. Errors: invalid, not_found, refused, unreachable, io.
Result<JoinOutcome> join_cluster(const JoinOptions& options);

}  // namespace ballast::cli
