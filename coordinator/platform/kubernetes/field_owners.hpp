// Helm 4 and Flux use server-side apply, which fails if it changes a field that another field
// manager has written. So the coordinator writes the chart's fields under a temporary manager, and
// then gives them back in `metadata.managedFields`. It cannot apply them under the chart's manager
// at once: a restored StatefulSet needs `replicas`, which Helm would then own and remove.
// Errors: as KubernetesApi::ask().
#pragma once

#include <boost/asio/awaitable.hpp>
#include <string>

#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

namespace ballast::coordinator {

// Notes in the copy of an object who owns its fields.
void record_field_owners(const Json::Value& object, Json::Value& copy);

// Whether the chart had set this annotation of such a copy.
bool chart_owned_annotation(const Json::Value& copy, const std::string& key);

// Creates an object from such a copy, and returns it.
boost::asio::awaitable<Result<Json::Value>> create_from_copy(KubernetesApi api,
                                                             KubernetesResource resource,
                                                             Json::Value copy);

boost::asio::awaitable<Result<void>> patch_chart_fields(KubernetesApi api,
                                                        KubernetesResource resource,
                                                        std::string name, Json::Value change);

// Finishes what one of the two functions above has left undone. It does nothing to other objects.
boost::asio::awaitable<Result<void>> give_fields_back(KubernetesApi api,
                                                      KubernetesResource resource,
                                                      Json::Value object);

// The patch that does it, or null. Pure.
Json::Value field_owners_patch(const Json::Value& object);

}  // namespace ballast::coordinator
