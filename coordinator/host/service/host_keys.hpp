// The keys of a joined host and of its nodes. They are made here and never leave the host.
#pragma once

#include <json/value.h>

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// Sends a request in this host's name.
using AskAsHost = std::function<Result<Json::Value>(const std::string& path, Json::Value body)>;

struct HostTrust {
    std::string trusted;  // all CA certificates
    std::string signing;  // the one that signs new certificates
    std::optional<std::string> replication_password = {};
};

// Pure. `pem` has the certificate and its key.
bool needs_certificate(const std::string& pem, const std::string& signing_ca,
                       const std::vector<std::string>& names, WallTime now);

// Stores the trusted CAs, and renews the host's own certificate if necessary.
Result<void> keep_host_key(const ClusterFolder& folder, const HostTrust& trust,
                           const AskAsHost& ask);

// Returns a short-lived certificate for the key that this host had last.
using FetchRenewed = std::function<Result<std::string>()>;

// Replaces the host's own certificate if it has expired, and returns whether it did. With the new
// one, keep_host_key() can ask for a new key.
Result<bool> revive_host_key(const ClusterFolder& folder, const FetchRenewed& fetch, WallTime now);

// How often the certificates must be looked at.
std::chrono::seconds certificate_review_period(const ClusterFolder& folder);

// As keep_host_key(), for a node. A running agent reloads the files by itself. True if the key is
// new.
Result<bool> keep_node_key(const ClusterFolder& folder, const std::string& node,
                           const std::vector<std::string>& names, bool renew,
                           const HostTrust& trust, const AskAsHost& ask);

// Completes a renewal that a crash interrupted between the key and the certificate. Errors: io.
Result<void> finish_renewal(const ClusterFolder& folder, const std::string& node);

}  // namespace ballast
