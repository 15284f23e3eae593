// Stops Helm, Argo CD and Flux from deleting what the cluster still needs. The annotations are set
// on the live objects and not in the chart: that way they hold for any revision that Helm rolls
// back to, while `helm uninstall` still removes everything. Errors: as KubernetesApi::ask().
#pragma once

#include <boost/asio/awaitable.hpp>
#include <set>
#include <string>
#include <vector>

#include "coordinator/platform/kubernetes/cluster_files.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

namespace ballast::coordinator {

// The names of the StatefulSets and Services that the nodes need in this phase of a migration.
std::set<std::string> objects_needed_by(const ClusterFiles& files, std::string_view phase);

// Returns the TLSRoute of a Service, or null.
boost::asio::awaitable<Result<Json::Value>> find_route(KubernetesApi api, std::string service);
KubernetesResource resource_of_route(const Json::Value& route);

// An entry of ownerReferences.
Json::Value reference_to(const Json::Value& service);

// Creates a needed object from its copy, and sets the annotations in a second request, so that the
// coordinator owns them. A server-side apply without annotations removes those that nobody owns.
boost::asio::awaitable<Result<Json::Value>> restore_and_keep(KubernetesApi api,
                                                             KubernetesResource resource,
                                                             Json::Value copy);

// Marks the TLSRoute of a Service that is marked already, which keep_needed_objects() skips.
boost::asio::awaitable<Result<void>> keep_route_with_service(KubernetesApi api, Json::Value route,
                                                             Json::Value service);

// Marks the StatefulSets and Services that `present` needs. One that it no longer needs is deleted
// if the chart has dropped it; without `chart`, nothing is. Returns what was deleted.
boost::asio::awaitable<Result<std::vector<std::string>>> keep_needed_objects(
    KubernetesApi api, const ClusterFiles& present, const ClusterFiles* chart);

// For the hook that runs after `helm uninstall`, which deletes only what its last revision has.
// Deletes the other StatefulSets and Services that Helm has created for this release, and returns
// them. Their volume claims stay, and so do Services that the values tell Helm to keep. Errors:
// also refused, while the cluster is installed.
boost::asio::awaitable<Result<std::vector<std::string>>> remove_leftovers(KubernetesApi api,
                                                                          std::string cluster,
                                                                          std::string release);

// Adds the annotations of state_annotations() to an object that was read, unless it has them.
boost::asio::awaitable<Result<void>> protect_object(KubernetesApi api, KubernetesResource resource,
                                                    Json::Value object);

}  // namespace ballast::coordinator
