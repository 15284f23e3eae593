// What the coordinator asks before the Kafka version changes. Neither route needs a running JVM.
//   GET /v1/kafka-versions/{version}  404 with code KAFKA_MISSING unless the node has that version
//   GET /v1/stored-features           the feature levels in the node's copy of the metadata log
#pragma once

#include "agent/api/routes.hpp"

namespace ballast::agent {

http::Route kafka_version_route(ApiParts& parts);
http::Route stored_features_route(ApiParts& parts);

}  // namespace ballast::agent
