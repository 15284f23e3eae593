// What the coordinator asks before the Kafka version changes. Neither route needs a running JVM.
//   GET /v1/kafka-versions/{version}  404 with code KAFKA_MISSING unless the node has that version
//   GET /v1/stored-features           the feature levels in the node's copy of the metadata log
#pragma once

#include "agent/api/routes.hpp"

namespace ballast::agent {

boost::asio::awaitable<Result<Json::Value>> get_kafka_version(ApiParts& parts,
                                                              http::Request request);
boost::asio::awaitable<Result<Json::Value>> get_stored_features(ApiParts& parts,
                                                                http::Request request);

}  // namespace ballast::agent
