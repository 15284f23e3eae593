#include "coordinator/platform/kubernetes/kept_objects.hpp"

#include <fmt/format.h>

#include <array>
#include <optional>
#include <set>
#include <utility>

#include "common/document/migration.hpp"
#include "coordinator/platform/kubernetes/field_owners.hpp"
#include "coordinator/platform/kubernetes/node_sets.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

// The chart looks for this one, to go on rendering the Services that have it.
constexpr const char* kInUse = "ballast.dev/in-use";
constexpr std::array<std::pair<const char*, const char*>, 4> kKeepAnnotations{
    {{kInUse, "true"},
     {"helm.sh/resource-policy", "keep"},
     {"argocd.argoproj.io/sync-options", "Prune=false"},
     {"kustomize.toolkit.fluxcd.io/prune", "disabled"}}};
constexpr std::array<KubernetesResource, 2> kTlsRoutes{
    {{"/apis/gateway.networking.k8s.io/v1", "tlsroutes", ""},
     {"/apis/gateway.networking.k8s.io/v1alpha2", "tlsroutes", ""}}};

// A patch that sets or removes the annotations. It leaves other values of the same keys alone.
Json::Value keep_patch(const Json::Value& object, bool keeps) {
    const auto& present = object["metadata"]["annotations"];
    Json::Value patch;
    for (const auto& [key, value] : kKeepAnnotations) {
        if (keeps ? !present.isMember(key) : present[key] == value) {
            patch["metadata"]["annotations"][key] = keeps ? Json::Value(value) : Json::Value();
        }
    }
    return patch;
}

// A TLSRoute has the name of its Service, and Kubernetes deletes it with that Service.
net::awaitable<Result<void>> keep_route(KubernetesApi api, Json::Value service, bool keeps) {
    CO_TRY(const auto route, co_await find_route(api, name_of(service)));
    if (route.isNull()) {
        co_return Result<void>{};
    }
    auto patch = keep_patch(route, keeps);
    patch["metadata"]["ownerReferences"][0] = reference_to(service);
    co_return co_await api.patch(resource_of_route(route), name_of(service), std::move(patch));
}

struct ObjectNeeds {
    std::set<std::string> of_cluster;
    std::optional<std::set<std::string>> of_chart;
};

// True if the object was deleted.
net::awaitable<Result<bool>> settle_object(KubernetesApi api, KubernetesResource resource,
                                           Json::Value object, const ObjectNeeds& needs) {
    const auto name = name_of(object);
    const bool is_needed = needs.of_cluster.contains(name);
    const bool is_marked = object["metadata"]["annotations"].isMember(kInUse);
    CO_TRY_VOID(co_await give_fields_back(api, resource, object));
    // An earlier release has set fewer annotations.
    if (is_needed ? keep_patch(object, true).isNull() : !is_marked || !needs.of_chart) {
        co_return false;
    }
    if (!is_needed && !needs.of_chart->contains(name)) {
        // Without lookups, the chart cannot keep a removed pool in the Role. It has no pods.
        const bool is_pool = object["metadata"]["labels"].isMember(kPoolLabel);
        const auto removed = co_await api.remove(resource, std::move(object));
        if (!removed && is_pool && removed.error().kind == ErrorKind::refused) {
            co_return false;
        }
        CO_TRY_VOID(removed);
        co_return true;
    }
    if (object["metadata"]["labels"]["ballast.dev/listener-type"] == "tlsroute") {
        CO_TRY_VOID(co_await keep_route(api, object, is_needed));
    }
    CO_TRY_VOID(co_await api.patch(resource, name, keep_patch(object, is_needed)));
    co_return false;
}

}  // namespace

// A role's headless Service has the name of its StatefulSet.
std::set<std::string> objects_needed_by(const ClusterFiles& files, std::string_view phase) {
    const auto& cluster = files.nodes.cluster;
    std::set<std::string> names;
    for (const auto& node : files.nodes.nodes) {
        if ((node.role == Role::zookeeper && phase == document::kFinalized.name) ||
            (node.role == Role::controller && phase == document::kReverted.name)) {
            continue;
        }
        names.insert(set_name(cluster, node.role));
        for (const auto& listener : files.document.kafka.listeners) {
            if (node.role == Role::kafka && listener.type != "internal") {
                names.insert(fmt::format("{}-kafka-{}", cluster, listener.name));
                names.insert(fmt::format("{}-kafka-{}-{}", cluster, listener.name, node.id));
            }
        }
    }
    for (const auto& pool : files.document.kafka.pools) {
        names.insert(set_name(cluster, {Role::kafka, pool.name}));
    }
    return names;
}

net::awaitable<Result<Json::Value>> find_route(KubernetesApi api, std::string service) {
    for (const auto& routes : kTlsRoutes) {
        auto route = co_await api.find(routes, service);
        // The Role has no right for them while no listener has routes.
        if (route ? !route->isNull() : route.error().kind != ErrorKind::refused) {
            co_return route;
        }
    }
    co_return Json::Value();
}

KubernetesResource resource_of_route(const Json::Value& route) {
    return kTlsRoutes.at(route["apiVersion"].asString().ends_with("alpha2") ? 1 : 0);
}

Json::Value reference_to(const Json::Value& service) {
    Json::Value owner;
    owner["apiVersion"] = "v1";
    owner["kind"] = "Service";
    owner["name"] = name_of(service);
    owner["uid"] = service["metadata"]["uid"];
    return owner;
}

net::awaitable<Result<Json::Value>> restore_and_keep(KubernetesApi api, KubernetesResource resource,
                                                     Json::Value copy) {
    auto& annotations = copy["metadata"]["annotations"];
    for (const auto& [key, value] : kKeepAnnotations) {
        if (std::as_const(annotations)[key] == value && !chart_owned_annotation(copy, key)) {
            annotations.removeMember(key);
        }
    }
    CO_TRY(auto created, co_await create_from_copy(api, resource, std::move(copy)));
    // If this fails, keep_needed_objects() or keep_route_with_service() repeats it.
    (void)co_await api.patch(resource, name_of(created), keep_patch(created, true));
    co_return created;
}

net::awaitable<Result<void>> keep_route_with_service(KubernetesApi api, Json::Value route,
                                                     Json::Value service) {
    if (!keep_patch(service, true).isNull() || keep_patch(route, true).isNull()) {
        co_return Result<void>{};
    }
    co_return co_await keep_route(api, std::move(service), true);
}

net::awaitable<Result<std::vector<std::string>>> keep_needed_objects(KubernetesApi api,
                                                                     const ClusterFiles& present,
                                                                     const ClusterFiles* chart) {
    ObjectNeeds needs{
        .of_cluster = objects_needed_by(present, present.document.controllers.migration),
        .of_chart = {}};
    if (chart != nullptr) {
        needs.of_chart = objects_needed_by(*chart, "");  // the chart renders a role in any phase
    }
    std::vector<std::string> deleted;
    for (const auto& resource : {kStatefulSets, kServices}) {
        CO_TRY(const auto objects, co_await api.list_of(resource, present.nodes.cluster));
        for (const auto& object : objects) {
            CO_TRY(const bool is_deleted, co_await settle_object(api, resource, object, needs));
            if (is_deleted) {
                deleted.push_back(fmt::format("{}/{}", resource.name, name_of(object)));
            }
        }
    }
    co_return deleted;
}

net::awaitable<Result<void>> protect_object(KubernetesApi api, KubernetesResource resource,
                                            Json::Value object) {
    const auto wanted = state_annotations();
    Json::Value patch;
    for (const auto& key : wanted.getMemberNames()) {
        if (!object.isNull() && !std::as_const(object)["metadata"]["annotations"].isMember(key)) {
            patch["metadata"]["annotations"][key] = wanted[key];
        }
    }
    if (patch.isNull()) {
        co_return Result<void>{};
    }
    co_return co_await api.patch(resource, name_of(object), std::move(patch));
}

net::awaitable<Result<std::vector<std::string>>> remove_leftovers(KubernetesApi api,
                                                                  std::string cluster,
                                                                  std::string release) {
    const auto exists = [](const Json::Value& object) {
        return !object.isNull() && !object["metadata"].isMember("deletionTimestamp");
    };
    CO_TRY(const auto chart, co_await api.find(kConfigMaps, cluster));
    CO_TRY(const auto anchor, co_await api.find(kServices, cluster + "-coordinator"));
    if (exists(chart) || exists(anchor)) {
        co_return fail(
            ErrorKind::refused,
            fmt::format("nothing was deleted, because the cluster {} is still installed", cluster));
    }
    std::vector<std::string> deleted;
    for (const auto& resource : {kStatefulSets, kServices}) {
        CO_TRY(const auto objects, co_await api.list_of(resource, cluster));
        for (const auto& object : objects) {
            if (object["metadata"]["annotations"]["meta.helm.sh/release-name"] == release &&
                !object["metadata"]["labels"].isMember("ballast.dev/outlives-release")) {
                CO_TRY_VOID(co_await api.remove(resource, object));
                deleted.push_back(fmt::format("{}/{}", resource.name, name_of(object)));
            }
        }
    }
    co_return deleted;
}

}  // namespace ballast::coordinator
