#include "coordinator/platform/kubernetes/pod_nodes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <mutex>
#include <optional>
#include <utility>

#include "common/cluster/roles.hpp"
#include "common/document/listeners.hpp"
#include "common/document/members.hpp"
#include "common/document/pools.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/platform/kubernetes/kept_objects.hpp"
#include "coordinator/platform/kubernetes/pod_keeper.hpp"
#include "coordinator/platform/kubernetes/pool_storage.hpp"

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
        if (wanted.kafka.replicas > in_chart && has_broker_services(listener)) {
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

// A pod's address is POD.SERVICE.NAMESPACE..., and each role has its own headless Service.
ClusterNodes with_pods_of(Role role, const ClusterNodes& present,
                          const document::Document& wanted) {
    const auto sibling = std::ranges::find(present.nodes, role, &ClusterNode::role);
    const auto& first = sibling == present.nodes.end() ? present.nodes.front() : *sibling;
    auto domain = first.address.substr(host_of(first.address).size());
    if (first.role != role) {
        domain.replace(0, domain.find('.', 1), "." + set_name(present.cluster, role));
    }
    ClusterNodes pods;
    for (const int id : ids_of(wanted, role)) {
        const auto name = fmt::format("{}-{}", to_string(role), id);
        const auto pod = role == Role::kafka ? broker_pod(present.cluster, wanted.kafka, id)
                                             : fmt::format("{}-{}", present.cluster, name);
        const auto* const known = present.named(name);
        pods.nodes.push_back(
            known != nullptr
                ? *known
                : ClusterNode{.name = name, .role = role, .id = id, .address = pod + domain});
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
            return check_first_controllers(change.document);
        }
        if (*role == Role::kafka) {
            TRY_VOID(check_pool_sets(mark.files, change.document));
        }
        TRY(const auto set, read_set(*role));
        return *role == Role::kafka ? check_broker_pods(change.document, set.wanted)
                                    : Result<void>();
    }

    Result<document::Kafka> brokers_of_chart() override {
        TRY(const auto mark, read_mark());
        TRY(const auto chart, run_here(api_.ask({.resource = kConfigMaps, .name = cluster_})));
        TRY(auto files, parse_cluster_files(chart["data"][file_name::kDocument].asString(),
                                            chart["data"][file_name::kNodes].asString(),
                                            "ConfigMap " + cluster_, cluster_, &mark.files));
        return std::move(files.document.kafka);
    }

    Result<void> set_members(const MemberChange& change) override {
        const std::scoped_lock lock(mutex_);
        TRY(auto mark, read_mark());
        auto data = to_data(change.document);
        if (const auto role = resized_role(mark.files.document, change.document)) {
            if (mark.files.nodes.of_role(*role).empty()) {
                TRY_VOID(check_first_controllers(change.document));
                TRY_VOID(check_no_early_controller());
            }
            TRY(const auto set, read_set(*role));
            const bool overrides =
                change.note.by != kByChart && replicas_of(change.document, *role) != set.wanted;
            const bool has_pools =
                *role == Role::kafka &&
                !(mark.files.document.kafka.pools.empty() && change.document.kafka.pools.empty());
            const auto nodes = with_pods_of(*role, mark.files.nodes, change.document);
            // A rollback must not delete the StatefulSet of a member.
            if (has_pools || is_splitting(change.document)) {
                TRY_VOID(run_here(keep_needed_objects(
                    api_, {.document = change.document, .nodes = nodes}, nullptr)));
            }
            std::erase_if(mark.stopped,
                          [&](const std::string& name) { return nodes.named(name) == nullptr; });
            data = merged_data(
                {to_data(ClusterFiles{.document = change.document, .nodes = nodes}),
                 stopped_data(mark.stopped),
                 has_pools ? Json::Value() : override_data(*role, overrides ? set.wanted : 0)});
        } else if (mark.files.nodes.voting_brokers > 0 && !brokers_vote(change.document)) {
            mark.files.nodes.voting_brokers = 0;
            data = to_data(ClusterFiles{.document = change.document, .nodes = mark.files.nodes});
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

    Result<NodeSet> read_set(const SetId& id) const {
        TRY(const auto object,
            run_here(api_.ask({.resource = kStatefulSets, .name = set_name(cluster_, id)})));
        return read_node_set(id.role, object);
    }

    Result<void> check_first_controllers(const document::Document& wanted) const {
        if (is_splitting(wanted)) {
            const auto set = read_set(Role::controller);
            if (set || set.error().kind != ErrorKind::not_found) {
                return set ? Result<void>() : std::unexpected(set.error());
            }
        }
        return refuse_in_pods(
            "the Helm chart creates the controllers' StatefulSet; set controllers.replicas "
            "in your values and run `helm upgrade` with -f",
            "KEPT_BY_CHART");
    }

    // A new StatefulSet starts one pod by itself, which has no certificate. PodKeeper removes it.
    Result<void> check_no_early_controller() const {
        const int id = kRoles[Role::controller].first_id;
        const auto pod = fmt::format("{}-{}", set_name(cluster_, Role::controller), id);
        TRY(const bool exists,
            may_have_pod({.name = {}, .role = Role::controller, .id = id, .address = pod}));
        return exists ? refuse_in_pods("the unconfigured pod " + pod + " is being removed",
                                       kPlatformBusy)
                      : Result<void>();
    }

    // A new StatefulSet starts one pod without a certificate, which must be gone first.
    Result<void> check_pool_sets(const ClusterFiles& present,
                                 const document::Document& wanted) const {
        for (const auto& pool : wanted.kafka.pools) {
            TRY(const auto set, read_set({Role::kafka, pool.name}));
            if (set.wanted != pool.replicas || set.first_id != pool.first_id) {
                return refuse_in_pods(fmt::format("the pool {} must match its StatefulSet; set it "
                                                  "in your values and run `helm upgrade` with -f",
                                                  pool.name),
                                      "KEPT_BY_CHART");
            }
            if (pool_of(present.document.kafka, pool.first_id) == nullptr) {
                const auto name = broker_pod(cluster_, wanted.kafka, pool.first_id);
                TRY(const auto pod, run_here(api_.find(kPods, name)));
                if (set.pods > 0 || !pod.isNull()) {
                    return refuse_in_pods("the unconfigured pod " + name + " is being removed",
                                          kPlatformBusy);
                }
            }
            TRY_VOID(check_pool_storage(present.document.kafka, wanted.kafka, pool));
        }
        return {};
    }

    Result<void> check_pool_storage(const document::Kafka& present, const document::Kafka& wanted,
                                    const document::BrokerPool& pool) const {
        std::vector<std::string> joining;
        for (int id = pool.first_id; id < pool.first_id + pool.replicas; ++id) {
            if (pool_of(present, id) == nullptr) {
                joining.push_back(broker_pod(cluster_, wanted, id));
            }
        }
        TRY(const auto set,
            run_here(api_.find(kStatefulSets, set_name(cluster_, {Role::kafka, pool.name}))));
        TRY(const auto claims, run_here(api_.list_of(kVolumeClaims, cluster_)));
        auto why = why_storage_differs(set, claims, joining, std::ssize(joining) < pool.replicas);
        return why.empty() ? Result<void>()
                           : fail(ErrorKind::refused, std::move(why), "POOL_STORAGE_DIFFERS");
    }

    Result<bool> may_have_pod(const ClusterNode& node) const {
        TRY(const auto set, read_set(set_of(node)));
        if (node.id - set.first_id < set.pods) {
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
