// Chooses joined hosts for new nodes. Pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/platform/hosts/machine_layout.hpp"
#include "coordinator/platform/node_platform.hpp"

namespace ballast {

struct HostsNow {
    document::Document document;  // in force
    ClusterNodes members;
    std::vector<JoinedHost> hosts;  // every member's host is among them
    WallTime now;
    bool needs_contact = true;  // otherwise, a silent host is only the last choice
};

// Existing nodes keep their hosts and racks. Errors: refused, with the reason for each host.
Result<MachineLayout> place_members(const HostsNow& present,
                                    const coordinator::MemberChange& change);

// Empty if the host can run this version of Kafka. Otherwise, it begins with the host's name.
std::string missing_software(const JoinedHost& host, const std::string& kafka_version);

}  // namespace ballast
