// The members of the node's ZooKeeper ensemble, and their change, one at a time.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <string>

#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/zookeeper/membership.hpp"

namespace ballast::agent {

struct MemberChange {
    zookeeper::MemberStep step;
    std::string line;       // "server.4=...", of one that joins
    std::int64_t seen = 0;  // the version of the members that it is for; 0: of any
};

// As the node's own server has them, no older than this call. Errors: as zookeeper::Session.
boost::asio::awaitable<Result<zookeeper::Membership>> read_members(NodeIdentity identity,
                                                                   std::chrono::milliseconds limit);

// Done, and proven by a write that a majority of the new members took. Where they are as wanted,
// nothing is changed. Errors: as above; refused (BAD_VERSION, and SUPER_UNKNOWN: the server was
// started without the password that its agent would need).
boost::asio::awaitable<Result<zookeeper::Membership>> change_members(
    NodeIdentity identity, MemberChange change, std::chrono::milliseconds limit);

}  // namespace ballast::agent
