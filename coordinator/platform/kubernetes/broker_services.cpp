#include "coordinator/platform/kubernetes/broker_services.hpp"

#include <fmt/format.h>

#include <set>

#include "common/document/listeners.hpp"
#include "coordinator/platform/kubernetes/field_owners.hpp"

namespace ballast::coordinator {
namespace {

constexpr const char* kPodName = "statefulset.kubernetes.io/pod-name";

// Also of a listener that is not applied yet. A bootstrap Service publishes only ready pods.
const ClusterNode* broker_behind(const Json::Value& service, const ClusterNodes& cluster) {
    const auto name = name_of(service);
    return service["metadata"]["labels"].isMember("ballast.dev/listener-type") &&
                   service["spec"]["publishNotReadyAddresses"].asBool()
               ? cluster.named("kafka" + name.substr(name.rfind('-')))
               : nullptr;
}

std::set<std::string> advertised_services(const ClusterFiles& present) {
    std::set<std::string> names;
    for (const auto& listener : present.document.kafka.listeners) {
        for (const auto& node : present.nodes.nodes) {
            if (node.role == Role::kafka && has_broker_services(listener)) {
                names.insert(
                    fmt::format("{}-kafka-{}-{}", present.nodes.cluster, listener.name, node.id));
            }
        }
    }
    return names;
}

}  // namespace

boost::asio::awaitable<Result<std::optional<Notice>>> select_brokers(KubernetesApi api,
                                                                     const ClusterFiles& present) {
    CO_TRY(const auto services, co_await api.list_of(kServices, present.nodes.cluster));
    auto broken = advertised_services(present);
    std::string failure;
    for (const auto& service : services) {
        const auto* const broker = broker_behind(service, present.nodes);
        if (broker == nullptr) {
            continue;
        }
        Json::Value patch;
        const auto& pod = patch["spec"]["selector"][kPodName] = host_of(broker->address);
        Result<void> selected;
        if (service["spec"]["selector"][kPodName] != pod) {
            // Where the chart leaves the selector out, the next sync must not remove it.
            selected = service["spec"].isMember("selector")
                           ? co_await patch_chart_fields(api, kServices, name_of(service), patch)
                           : co_await api.patch(kServices, name_of(service), patch);
        }
        if (selected) {
            broken.erase(name_of(service));
        } else {
            failure = ": " + selected.error().message;
        }
    }
    if (broken.empty()) {
        co_return std::nullopt;
    }
    co_return Notice{
        .code = "BROKER_SERVICE_BROKEN",
        .message = fmt::format(
            "external clients cannot reach some brokers, because the Service {}{} is missing or "
            "does not select its broker's pod{}",
            *broken.begin(),
            broken.size() == 1 ? "" : fmt::format(", like {} more,", broken.size() - 1), failure),
        .next_step = "run `helm upgrade` with -f and values that have these brokers and listeners",
        .degrades = true};
}

}  // namespace ballast::coordinator
