#include "coordinator/platform/kubernetes/pod_nodes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <mutex>
#include <optional>
#include <utility>

#include "common/cluster/roles.hpp"
#include "common/document/members.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/platform/kubernetes/pod_keeper.hpp"

namespace ballast::coordinator {
namespace {

// A pod's ordinal is its node ID, and the controllers' IDs follow those of 100 brokers.
constexpr int kMostBrokerPods = 100;

std::unexpected<Error> refuse_in_pods(const std::string& why, const char* code = "") {
    return fail(ErrorKind::refused, "in Kubernetes, " + why, code);
}

// The role whose members differ. An operation changes only one.
std::optional<Role> resized_role(const document::Document& present,
                                 const document::Document& wanted) {
    for (const auto role : kAllRoles) {
        if (ids_of(present, role) != ids_of(wanted, role)) {
            return role;
        }
    }
    return std::nullopt;
}

Result<void> check_broker_pods(const document::Document& wanted, int in_chart) {
    if (wanted.kafka.replicas > kMostBrokerPods) {
        return refuse_in_pods(
            fmt::format("a cluster can have at most {} brokers", kMostBrokerPods));
    }
    if (!wanted.kafka.removed.empty()) {
        return refuse_in_pods("only the brokers with the highest IDs can be removed");
    }
    for (const auto& listener : wanted.kafka.listeners) {
        if (wanted.kafka.replicas > in_chart &&
            (listener.type == "nodeport" || listener.type == "loadbalancer" ||
             listener.type == "tlsroute")) {
            return refuse_in_pods(
                fmt::format("the listener {} needs a Service for each broker, and the Helm chart "
                            "has created {}; set kafka.replicas={} in your values and run `helm "
                            "upgrade` with -f",
                            listener.name, in_chart, wanted.kafka.replicas),
                "KEPT_BY_CHART");
        }
    }
    return {};
}

// A new pod has the domain of the other pods of its StatefulSet.
ClusterNodes with_pods_of(Role role, const ClusterNodes& present,
                          const document::Document& wanted) {
    const auto first = *std::ranges::find(present.nodes, role, &ClusterNode::role);
    const auto domain = first.address.substr(host_of(first.address).size());
    ClusterNodes pods;
    for (const int id : ids_of(wanted, role)) {
        const auto name = fmt::format("{}-{}", to_string(role), id);
        const auto* const known = present.named(name);
        pods.nodes.push_back(
            known != nullptr
                ? *known
                : ClusterNode{.name = name,
                              .role = role,
                              .id = id,
                              .address = fmt::format("{}-{}{}", present.cluster, name, domain)});
    }
    return with_nodes_of(role, {.document = wanted, .nodes = present}, pods).nodes;
}

class PodNodes final : public NodePlatform {
  public:
    PodNodes(KubernetesApi api, std::string cluster,
             std::function<Result<void>(const document::Document&)> stored)
        : api_(std::move(api)), cluster_(std::move(cluster)), stored_(std::move(stored)) {}

    // The StatefulSet recreates a member's pod, so only a stopped member can be without one.
    Result<Instances> observe() override {
        Instances instances{.control = NodeControl::chart};
        TRY(const auto mark, run_here(fetch_mark(api_, cluster_)));
        if (!mark) {
            return instances;
        }
        for (const auto& node : mark->files.nodes.nodes) {
            instances.present.insert(node.name);
            TRY(const bool runs, mark->stopped.contains(node.name) ? may_have_pod(node) : true);
            if (runs) {
                instances.running.insert(node.name);
            }
        }
        return instances;
    }

    Result<void> check_members(const MemberChange& change) override {
        if (!change.hosts.empty()) {
            return refuse_in_pods("the scheduler places the pods; do not name hosts");
        }
        TRY(const auto mark, read_mark());
        const auto role = resized_role(mark.files.document, change.document);
        if (!role) {
            return {};
        }
        if (mark.files.nodes.of_role(*role).empty()) {
            return refuse_in_pods(
                "the Helm chart creates the controllers' StatefulSet; set controllers.replicas "
                "in your values and run `helm upgrade` with -f",
                "KEPT_BY_CHART");
        }
        TRY(const auto set, read_set(*role));
        return *role == Role::kafka ? check_broker_pods(change.document, set.wanted)
                                    : Result<void>();
    }

    Result<void> set_members(const MemberChange& change) override {
        const std::scoped_lock lock(mutex_);
        TRY(auto mark, read_mark());
        auto data = to_data(change.document);
        if (const auto role = resized_role(mark.files.document, change.document)) {
            if (mark.files.nodes.of_role(*role).empty()) {
                return check_members(change);  // refuses
            }
            TRY(const auto set, read_set(*role));
            const bool overrides =
                change.note.by != kByChart && replicas_of(change.document, *role) != set.wanted;
            const auto nodes = with_pods_of(*role, mark.files.nodes, change.document);
            std::erase_if(mark.stopped,
                          [&](const std::string& name) { return nodes.named(name) == nullptr; });
            data = merged_data({to_data(ClusterFiles{.document = change.document, .nodes = nodes}),
                                stopped_data(mark.stopped),
                                override_data(*role, overrides ? set.wanted : 0)});
        }
        TRY_VOID(run_here(patch_mark(api_, cluster_, std::move(data))));
        return stored_(change.document);
    }

    Result<void> ensure_node(const std::string& name) override { return set_stopped(name, false); }
    Result<void> stop_node(const std::string& name) override { return set_stopped(name, true); }

    // The pod was stopped before, and its volume claim stays.
    Result<void> remove_node(const std::string& /*name*/, bool /*purge*/) override { return {}; }

    // A pod learns from the mark that it must not bootstrap a quorum.
    Result<void> confirm_started(const std::vector<std::string>& /*names*/) override { return {}; }

    Result<void> accept_loss(const std::string& /*name*/) override {
        return refuse_in_pods("the coordinator cannot write to a pod's volume");
    }

  private:
    KubernetesApi api_;
    std::string cluster_;
    std::function<Result<void>(const document::Document&)> stored_;
    std::mutex mutex_;  // held from reading the mark until it is written

    Result<BirthMark> read_mark() const {
        TRY(auto mark, run_here(fetch_mark(api_, cluster_)));
        if (!mark) {
            return fail(ErrorKind::refused, "the cluster has not formed its first quorum yet",
                        "NOT_KNOWN");
        }
        return *std::move(mark);
    }

    Result<NodeSet> read_set(Role role) const {
        TRY(const auto object,
            run_here(api_.ask({.resource = kStatefulSets, .name = set_name(cluster_, role)})));
        return read_node_set(role, object);
    }

    Result<bool> may_have_pod(const ClusterNode& node) const {
        TRY(const auto set, read_set(node.role));
        if (node.id - kRoles[node.role].first_id < set.pods) {
            return true;
        }
        const auto pod = run_here(api_.ask({.resource = kPods, .name = host_of(node.address)}));
        if (!pod && pod.error().kind != ErrorKind::not_found) {
            return std::unexpected(pod.error());
        }
        return pod.has_value();
    }

    Result<void> set_stopped(const std::string& name, bool is_stopped) {
        const std::scoped_lock lock(mutex_);
        TRY(auto mark, read_mark());
        const bool changes =
            is_stopped ? mark.stopped.insert(name).second : mark.stopped.erase(name) != 0;
        return changes ? run_here(patch_mark(api_, cluster_, stopped_data(mark.stopped)))
                       : Result<void>();
    }
};

}  // namespace

std::unique_ptr<NodePlatform> make_pod_nodes(
    KubernetesApi api, std::string cluster,
    std::function<Result<void>(const document::Document&)> stored) {
    return std::make_unique<PodNodes>(std::move(api), std::move(cluster), std::move(stored));
}

}  // namespace ballast::coordinator
