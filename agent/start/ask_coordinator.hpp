// A question to the cluster's coordinator, which knows the node by its certificate.
#pragma once

#include <json/value.h>

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <string>

#include "common/base/result.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/http/client.hpp"

namespace ballast::agent {

// Its address, as nodes.json says it now: it may have moved since `known` was read.
std::string coordinator_address(const NodeFolder& folders, const std::string& known);

// What it answers with 200. Errors: as http::request(), and what it refuses with.
boost::asio::awaitable<Result<Json::Value>> ask_coordinator(NodeFolder folders, std::string address,
                                                            http::ClientRequest question,
                                                            std::chrono::milliseconds limit);

}  // namespace ballast::agent
