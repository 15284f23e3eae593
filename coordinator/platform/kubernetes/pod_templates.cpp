#include "coordinator/platform/kubernetes/pod_templates.hpp"

#include <json/value.h>

#include "coordinator/platform/kubernetes/node_sets.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

std::string revision_of(const Json::Value& pod) {
    return pod["metadata"]["labels"][kRevisionLabel].asString();
}

bool is_observed(const Json::Value& stateful_set) {
    return stateful_set["status"]["observedGeneration"].asInt64() >=
           stateful_set["metadata"]["generation"].asInt64();
}

bool is_outdated(const Json::Value& stateful_set, const Json::Value& pod) {
    const auto revision = stateful_set["status"]["updateRevision"].asString();
    return is_observed(stateful_set) && !revision.empty() && revision_of(pod) != revision;
}

bool joined_before(const Json::Value& pod, WallTime time) {
    auto joined = pod["metadata"]["creationTimestamp"].asString();
    for (const auto& container : pod["status"]["initContainerStatuses"]) {
        if (container["name"] == "join") {
            joined = container["state"]["terminated"]["startedAt"].asString();
        }
    }
    return parse_rfc3339(joined).value_or(time) < time;
}

net::awaitable<Result<bool>> replace_outdated(const KubernetesApi& api, const std::string& cluster,
                                              const ClusterNode& node,
                                              std::function<net::awaitable<void>()> first,
                                              WallTime not_before) {
    const auto name = host_of(node.address);
    CO_TRY(const auto set,
           co_await api.ask({.resource = kStatefulSets, .name = set_name(cluster, set_of(node))}));
    const auto pod = co_await api.ask({.resource = kPods, .name = name});
    if (!pod && pod.error().kind == ErrorKind::not_found) {
        co_return true;  // the new one is under way
    }
    CO_TRY_VOID(pod);
    if (!is_outdated(set, *pod) && !joined_before(*pod, not_before)) {
        co_return false;
    }
    if (first) {
        co_await first();
    }
    CO_TRY_VOID(co_await api.remove(kPods, *pod));
    co_return true;
}

}  // namespace ballast::coordinator
