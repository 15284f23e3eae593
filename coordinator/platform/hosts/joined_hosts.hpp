// The hosts that have joined: what the coordinator asks of each, and what each reports.
#pragma once

#include <json/forwards.h>

#include <chrono>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/cluster/desired_state.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/state/file_lock.hpp"

namespace ballast {

// In a cluster directory. The coordinator has changed the members, so no bundle may change them.
inline constexpr const char* kMembersChanged = "members-changed";
// In a cluster directory. It holds the files of the host service, and exists once the host joins.
inline constexpr const char* kHostServiceFolder = "host-service";

inline constexpr const char* kWantRunning = "running";
inline constexpr const char* kWantStopped = "stopped";
inline constexpr const char* kWantRemoved = "removed";

// A host carries out each request once and then reports its random ID. It therefore never fights an
// administrator who stops or starts a unit by hand. Empty members request nothing.
struct NodeRequests {
    std::string state = {};
    std::string state_id = {};
    bool purge = false;           // with kWantRemoved
    std::string loss_id = {};     // to accept the loss of partitions that have no other replica
    std::string renewal_id = {};  // to make a new key
    // Names that the certificate needs for a configuration that is being applied.
    std::vector<std::string> new_names = {};
};
using RequestsByNode = std::map<std::string, NodeRequests>;

Json::Value to_json_value(RequestsByNode requests);
// Reads an array that the function above wrote. Errors: invalid.
Result<RequestsByNode> requests_in(const Json::Value& object, const char* key);

struct HostPrograms {
    std::string running = {};    // the version of the host service
    std::string installed = {};  // the version of the programs on the disk
    std::string agent = {};      // the path of the installed agent
    std::string agent_sha256 = {};
    bool is_service_outdated = false;     // Its program differs from the installed one.
    std::string coordinator_sha256 = {};  // of the installed coordinator
};

struct HostReport {
    std::vector<std::string> kafka_versions = {};
    int java_version = 0;  // 0: the host has no Java
    RequestsByNode done = {};
    std::vector<std::string> running = {};
    std::string problem = {};
    HostPrograms ballast = {};
};
Json::Value to_json_value(const HostReport& report);
// Errors: invalid.
Result<HostReport> parse_host_report(const Json::Value& json);

struct JoinedHost {
    std::string name;
    std::string address;
    std::string rack = {};
    std::string subject = {};  // the CN of its certificate; each join makes a new one
    std::string issuer = {};   // the digest of the CA certificate that signed it
    RequestsByNode requests = {};
    std::string certificate = {};  // The newest one that it was given. Release 0.4.0 kept none.
    bool is_unused = false;  // It has never had a node, so it lacks the inter-broker password.

    // Only add_report() fills these, and save_host() does not store them.
    HostReport report = {};
    std::optional<WallTime> last_contact = {};

    // Whether the host has carried out the last request for the state of this node.
    bool has_done(const std::string& node) const;
    bool is_responding(WallTime now) const;
};

// The content of hosts/NAME.json. Errors: invalid.
Result<JoinedHost> parse_joined_host(const std::string& name, const std::string& text);
std::string to_json(const JoinedHost& host);

// Held while a host's record is read and written back. It may be taken after lock_state().
Result<FileLock> lock_hosts(const ClusterFolder& folder);

// Errors: not_found, invalid, io.
Result<JoinedHost> read_host(const ClusterFolder& folder, const std::string& name);
void add_report(const ClusterFolder& folder, JoinedHost& host);
// Sorted by name, with their reports. Errors: invalid, io.
Result<std::vector<JoinedHost>> read_joined_hosts(const ClusterFolder& folder);
// Both are durable when they return. Errors: io.
Result<void> save_host(const ClusterFolder& folder, const JoinedHost& host);
Result<void> forget_host(const ClusterFolder& folder, const std::string& name);
// Records the contact, and writes the report only if it has changed. Errors: io.
Result<void> save_report(const ClusterFolder& folder, const std::string& name,
                         const HostReport& report);

// Of the nodes.json in a host's cluster directory. Errors: not_found, invalid, io.
Result<ClusterNodes> read_members(const ClusterFolder& folder);
std::vector<std::string> members_at(const ClusterNodes& members, const std::string& address);
// Whether both have the same nodes at the same addresses.
bool has_same_placement(const ClusterNodes& one, const ClusterNodes& other);

// From the imported secrets, or else from the keys of a node on this host. Errors: refused.
Result<std::string> find_replication_password(const ClusterFolder& folder);

// Remembers that this host knows the present inter-broker passwords. Errors: io.
Result<void> note_password_holder(const ClusterFolder& folder, const std::string& host);
// Returns the noted hosts that know a password which has not been replaced.
std::vector<std::string> read_password_holders(const ClusterFolder& folder);
// Call it when every node has loaded the present passwords. Errors: io.
Result<void> forget_replaced_passwords(const ClusterFolder& folder);

// A new value for an ID of NodeRequests.
std::string new_request_id();

// Returns a value for JoinedHost::subject.
std::string new_host_subject();

std::string coordinator_url(const std::string& address);
// Puts the address into the nodes.json of the directory and into that of each node. Errors: io.
Result<void> point_to_coordinator(const ClusterFolder& folder, const std::string& address);
// Returns the highest placement that the directory or one of its nodes has stored.
CoordinatorPlacement newest_placement(const ClusterFolder& folder);

}  // namespace ballast
