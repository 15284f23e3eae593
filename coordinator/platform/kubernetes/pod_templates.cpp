#include "coordinator/platform/kubernetes/pod_templates.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <map>

#include "common/cluster/roles.hpp"
#include "coordinator/platform/kubernetes/node_sets.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

bool is_outdated(const Json::Value& stateful_set, const Json::Value& pod) {
    const auto& status = stateful_set["status"];
    const auto revision = status["updateRevision"].asString();
    const bool is_looked_at =
        status["observedGeneration"].asInt64() >= stateful_set["metadata"]["generation"].asInt64();
    return is_looked_at && !revision.empty() &&
           pod["metadata"]["labels"]["controller-revision-hash"].asString() != revision;
}

net::awaitable<Result<std::vector<OutdatedNode>>> outdated_nodes(const KubernetesApi& api,
                                                                 const ClusterNodes& cluster) {
    std::map<std::string, Json::Value> pods;
    const auto selector = fmt::format("{}={}", kInstanceLabel, cluster.cluster);
    CO_TRY(const auto list, co_await api.ask({.verb = KubernetesVerb::list,
                                              .resource = kPods,
                                              .query = {{"labelSelector", selector}}}));
    for (const auto& pod : list["items"]) {
        pods.emplace(pod["metadata"]["name"].asString(), pod);
    }
    std::vector<OutdatedNode> nodes;
    for (const auto role : kAllRoles) {
        if (cluster.of_role(role).empty()) {
            continue;
        }
        CO_TRY(const auto set, co_await api.ask({.resource = kStatefulSets,
                                                 .name = set_name(cluster.cluster, role)}));
        for (const auto& node : cluster.nodes) {
            const auto pod = pods.find(host_of(node.address));
            if (node.role == role && pod != pods.end() && is_outdated(set, pod->second)) {
                nodes.push_back({node.name, pod->second["status"]["phase"] == "Pending"});
            }
        }
    }
    co_return nodes;
}

net::awaitable<Result<bool>> replace_outdated(const KubernetesApi& api, const std::string& cluster,
                                              const ClusterNode& node,
                                              std::function<net::awaitable<void>()> first,
                                              WallTime not_before) {
    const auto name = host_of(node.address);
    CO_TRY(const auto set,
           co_await api.ask({.resource = kStatefulSets, .name = set_name(cluster, node.role)}));
    const auto pod = co_await api.ask({.resource = kPods, .name = name});
    if (!pod && pod.error().kind == ErrorKind::not_found) {
        co_return true;  // the new one is under way
    }
    if (!pod) {
        co_return std::unexpected(pod.error());
    }
    const auto created = parse_rfc3339((*pod)["metadata"]["creationTimestamp"].asString());
    if (!is_outdated(set, *pod) && created.value_or(not_before) >= not_before) {
        co_return false;
    }
    if (first) {
        co_await first();
    }
    // This pod and not the next one, which has its name.
    Json::Value options;
    options["preconditions"]["uid"] = (*pod)["metadata"]["uid"];
    const auto deleted = co_await api.ask({.verb = KubernetesVerb::remove,
                                           .resource = kPods,
                                           .name = name,
                                           .body = std::move(options)});
    if (!deleted && deleted.error().code != kConflict &&
        deleted.error().kind != ErrorKind::not_found) {
        co_return std::unexpected(deleted.error());
    }
    co_return true;
}

}  // namespace ballast::coordinator
