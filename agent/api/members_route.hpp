// Who belongs to the ZooKeeper ensemble, as the node's own server has it, and who joins or leaves.
#pragma once

#include <boost/asio/awaitable.hpp>

#include "agent/api/routes.hpp"

namespace ballast::agent {

boost::asio::awaitable<Result<Json::Value>> get_members(ApiParts& parts, http::Request request);
// {"id":4,"votes":true}: asked of that server itself, which knows its addresses. Or "votes":false:
// asked of one that stays.
boost::asio::awaitable<Result<Json::Value>> post_members(ApiParts& parts, http::Request request);

// Errors: refused (code WRONG_ROLE).
Result<void> check_is_zookeeper(const NodeIdentity& identity);

}  // namespace ballast::agent
