// Keeps literal secrets of the cluster configuration out of the coordinator's ConfigMaps, which
// more people may read than Secrets. A text that has one is encrypted with the replication
// password from the Secret NAME-nodes. Errors: as KubernetesApi::ask().
#pragma once

#include <json/value.h>

#include <boost/asio/awaitable.hpp>
#include <string>

#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

namespace ballast::coordinator {

// Empty if the Secret does not exist.
boost::asio::awaitable<Result<std::string>> fetch_sealing_key(KubernetesApi api,
                                                              std::string cluster);

// Whether any text in it is a cluster configuration with a literal secret. Pure.
bool has_literal_secret(const Json::Value& value);

// For the data of the ConfigMap NAME-born, or a change of it. The chart looks up cluster.yaml
// there, so that key stays readable, with its secrets masked.
boost::asio::awaitable<Result<Json::Value>> seal_mark(KubernetesApi api, std::string cluster,
                                                      Json::Value data);
// The secrets stay masked if the key is lost; the chart's values then bring them back.
boost::asio::awaitable<Result<Json::Value>> unseal_mark(KubernetesApi api, std::string cluster,
                                                        Json::Value data);

}  // namespace ballast::coordinator
