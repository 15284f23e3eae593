// GET /v1/partition-logs: the partitions that have a log on the node's disks. It reads the disks,
// so it also answers while the broker is down.
#pragma once

#include "agent/api/routes.hpp"

namespace ballast::agent {

boost::asio::awaitable<Result<Json::Value>> get_partition_logs(ApiParts& parts,
                                                               http::Request request);

}  // namespace ballast::agent
