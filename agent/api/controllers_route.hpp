// What controllers that are gone left in ZooKeeper, asked of the agent of one of its servers.
#pragma once

#include "agent/api/routes.hpp"

namespace ballast::agent {

// {"ids":[100,101,102]} -> {"deleted":["/controller","/migration"]}
boost::asio::awaitable<Result<Json::Value>> delete_controllers(ApiParts& parts,
                                                               http::Request request);

// {"partitions":[["orders",0,17]]}, each with its epoch -> {"raised":1}
boost::asio::awaitable<Result<Json::Value>> post_partition_versions(ApiParts& parts,
                                                                    http::Request request);

// POST /v1/retirement, of a controller that was stopped: it never starts again. Answers with the
// epochs of its partitions, {"topics":{"orders":[3,0,5]}}.
boost::asio::awaitable<Result<Json::Value>> post_retirement(ApiParts& parts, http::Request request);

}  // namespace ballast::agent
