#include "coordinator/platform/kubernetes/new_objects.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "common/base/json.hpp"
#include "coordinator/platform/kubernetes/field_owners.hpp"
#include "coordinator/platform/kubernetes/kept_objects.hpp"
#include "coordinator/platform/kubernetes/node_sets.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

// The objects of the installation itself follow the coordinator's Service within this time.
constexpr std::chrono::seconds kInstallation{30};
// `helm uninstall` deletes all Services within this time, and the coordinator's is one of them.
constexpr std::chrono::seconds kUninstallation{1};

WallTime creation_of(const Json::Value& object) {
    const auto time = parse_rfc3339(object["metadata"]["creationTimestamp"].asString());
    return time ? WallTime(*time) : WallTime();
}

// Without what Kubernetes or the coordinator assigns.
Json::Value copy_of(const Json::Value& object) {
    Json::Value copy;
    for (const auto* const member : {"name", "labels", "annotations"}) {
        copy["metadata"][member] = object["metadata"][member];
    }
    // With this annotation, `kubectl apply --prune` would delete the object again.
    copy["metadata"]["annotations"].removeMember(
        "kubectl.kubernetes.io/last-applied-configuration");
    record_field_owners(object, copy);
    auto& spec = copy["spec"] = object["spec"];
    spec.removeMember("replicas");
    spec.removeMember("healthCheckNodePort");
    if (object["spec"]["clusterIP"] != "None") {
        spec.removeMember("clusterIP");
        spec.removeMember("clusterIPs");
    }
    if (object["spec"]["type"] == "LoadBalancer" &&
        !object["metadata"]["labels"].isMember("ballast.dev/broker-values")) {
        for (auto& port : spec["ports"]) {
            port.removeMember("nodePort");
        }
    }
    return copy;
}

class NewObjects {
  public:
    NewObjects(KubernetesApi api, const NewObjectFacts& facts)
        : api_(std::move(api)), facts_(facts), cluster_(facts.present.nodes.cluster) {}

    net::awaitable<Result<std::vector<std::string>>> guard() {
        const auto name = cluster_ + "-new-objects";
        CO_TRY(const auto services, co_await api_.list_of(kServices, cluster_));
        CO_TRY(const auto sets, co_await api_.list_of(kStatefulSets, cluster_));
        anchor_ = find_anchor(services);
        const auto stored = co_await api_.find(kConfigMaps, name);
        if (anchor_.isNull() || (!stored && stored.error().kind == ErrorKind::refused)) {
            co_return restored_;  // The release is being removed, and its Role with it.
        }
        CO_TRY(const auto store, stored);
        copies_ = store["data"];
        co_await look_at(kStatefulSets, sets);
        co_await look_at(kServices, services);
        if (!changes_.isNull()) {
            note(co_await store_changes(name, store.isNull()));
        }
        if (!store.isNull()) {
            note(co_await remove_abandoned_pods());
        }
        CO_TRY_VOID(outcome_);
        co_return restored_;
    }

  private:
    KubernetesApi api_;
    const NewObjectFacts& facts_;
    std::string cluster_;
    std::set<std::string> needed_ =
        objects_needed_by(facts_.present, facts_.present.document.controllers.migration);
    Json::Value anchor_;   // the coordinator's Service
    Json::Value copies_;   // by "RESOURCE.NAME"
    Json::Value changes_;  // of the copies
    std::vector<std::string> restored_;
    Result<void> outcome_;  // One object that cannot be restored must not hold back the others.

    void note(Result<void> result) {
        if (outcome_) {
            outcome_ = std::move(result);
        }
    }

    net::awaitable<Result<void>> store_changes(std::string name, bool is_new) {
        auto object = is_new ? new_config_map(cluster_, name) : Json::Value();
        object["data"] = changes_;
        object["metadata"]["ownerReferences"][0] = reference_to(anchor_);
        CO_TRY_VOID(
            co_await api_.ask({.verb = is_new ? KubernetesVerb::create : KubernetesVerb::patch,
                               .resource = kConfigMaps,
                               .name = is_new ? "" : name,
                               .body = std::move(object)}));
        co_return Result<void>{};
    }

    Json::Value find_anchor(const Json::Value& services) const {
        for (const auto& service : services) {
            if (name_of(service) == cluster_ + "-coordinator" &&
                !service["metadata"].isMember("deletionTimestamp")) {
                return service;
            }
        }
        return {};
    }

    Json::Value stored_copy(const std::string& key) const {
        return parse_json(copies_[key].asString()).value_or(Json::Value());
    }

    net::awaitable<void> look_at(KubernetesResource resource, const Json::Value& objects) {
        const auto prefix = fmt::format("{}.", resource.name);
        auto missing = copies_.getMemberNames();
        std::erase_if(missing, [&](const std::string& key) { return !key.starts_with(prefix); });
        for (const auto& object : objects) {
            const auto key = prefix + name_of(object);
            const bool has_copy = std::erase(missing, key) > 0;
            const auto created = creation_of(object);
            if ((has_copy && !facts_.is_settled) ||
                (created - creation_of(anchor_) >= kInstallation &&
                 facts_.now - created < kNewObjectTime)) {
                note(co_await protect(key, object));
            } else if (has_copy) {
                changes_[key] = Json::Value();
            }
        }
        // A broker of the values may still join, and gets its Services back then.
        const auto awaited =
            objects_needed_by(facts_.chart == nullptr ? facts_.present : *facts_.chart, "");
        for (const auto& key : missing) {
            if (const auto name = key.substr(prefix.size()); needed_.contains(name)) {
                note(co_await restore(resource, stored_copy(key)));
            } else if (facts_.chart != nullptr && !awaited.contains(name)) {
                changes_[key] = Json::Value();
            }
        }
    }

    // A reverted migration leaves such pods when its controllers are taken out of the values.
    net::awaitable<Result<void>> remove_abandoned_pods() {
        CO_TRY(const auto pods, co_await api_.list_of(kPods, cluster_));
        for (const auto& pod : pods) {
            const auto& owners = pod["metadata"]["ownerReferences"];
            const auto name = name_of(pod);
            if (owners.size() == 1 && owners[0]["uid"] == anchor_["metadata"]["uid"] &&
                !pod["metadata"].isMember("deletionTimestamp") &&
                !needed_.contains(name.substr(0, name.rfind('-')))) {
                CO_TRY_VOID(co_await api_.remove(kPods, pod));
            }
        }
        co_return Result<void>{};
    }

    net::awaitable<Result<void>> protect(std::string key, const Json::Value& object) {
        auto copy = copy_of(object);
        if (object["metadata"]["labels"]["ballast.dev/listener-type"] == "tlsroute") {
            CO_TRY(const auto route, co_await find_route(api_, name_of(object)));
            copy["route"] = stored_copy(key)["route"];
            if (!route.isNull()) {
                CO_TRY_VOID(co_await give_fields_back(api_, resource_of_route(route), route));
                note(co_await keep_route_with_service(api_, route, object));
                copy["route"] = copy_of(route);
                copy["route"]["apiVersion"] = route["apiVersion"];
                copy["route"]["kind"] = route["kind"];
            } else if (needed_.contains(name_of(object)) &&
                       !object["metadata"].isMember("deletionTimestamp")) {
                note(co_await restore_route(copy["route"], object));
            }
        }
        if (const auto text = to_json(copy); std::as_const(copies_)[key] != text) {
            changes_[key] = text;
        }
        for (const auto& entry : facts_.pods) {
            const auto& metadata = entry.second["metadata"];
            const auto& owners = metadata["ownerReferences"];
            if (owners.size() == 1 && owners[0]["uid"] == object["metadata"]["uid"]) {
                Json::Value patch;
                patch["metadata"]["resourceVersion"] = metadata["resourceVersion"];
                patch["metadata"]["ownerReferences"] = owners;
                patch["metadata"]["ownerReferences"].append(reference_to(anchor_));
                (void)co_await api_.patch(kPods, name_of(entry.second), patch);  // It is retried.
            }
        }
        co_return Result<void>{};
    }

    net::awaitable<Result<void>> restore(KubernetesResource resource, Json::Value copy) {
        if (restored_.empty()) {
            net::steady_timer pause(co_await net::this_coro::executor, kUninstallation);
            co_await pause.async_wait(net::use_awaitable);
            CO_TRY(const auto services, co_await api_.list_of(kServices, cluster_));
            if (find_anchor(services).isNull()) {
                co_return Result<void>{};
            }
        }
        const auto name = name_of(copy);
        Json::Value route;
        copy.removeMember("route", &route);
        if (resource.name == kStatefulSets.name) {
            copy["spec"]["replicas"] = Json::Int64{std::ranges::count_if(
                facts_.present.nodes.nodes,
                [&](const ClusterNode& node) { return set_name(cluster_, set_of(node)) == name; })};
        }
        CO_TRY(const auto created, co_await restore_and_keep(api_, resource, std::move(copy)));
        restored_.push_back(fmt::format("{}/{}", resource.name, name));
        co_return co_await restore_route(std::move(route), created);
    }

    // protect() repeats this if it fails, or if the old route is deleted only afterwards.
    net::awaitable<Result<void>> restore_route(Json::Value route, Json::Value service) {
        if (!route.isNull()) {
            route["metadata"]["ownerReferences"][0] = reference_to(service);
            const auto routed = co_await restore_and_keep(api_, resource_of_route(route), route);
            if (!routed && routed.error().code != kConflict) {
                co_return std::unexpected(routed.error());
            }
        }
        co_return Result<void>{};
    }
};

}  // namespace

net::awaitable<Result<std::vector<std::string>>> guard_new_objects(KubernetesApi api,
                                                                   NewObjectFacts facts) {
    NewObjects objects(std::move(api), facts);
    co_return co_await objects.guard();
}

}  // namespace ballast::coordinator
