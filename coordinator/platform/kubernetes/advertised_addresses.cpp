#include "coordinator/platform/kubernetes/advertised_addresses.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/document/listeners.hpp"
#include "common/net/address.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/platform/kubernetes/field_owners.hpp"
#include "coordinator/platform/kubernetes/service_ports.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

constexpr KubernetesResource kNetworkPolicies{"/apis/networking.k8s.io/v1", "networkpolicies", ""};

struct AddressesInUse {
    // These two are by the name of the Service. A broker may return to the accepted configuration.
    std::map<std::string, ServedAddress> advertised;
    std::map<std::string, std::vector<ServedAddress>> needed;
    std::set<int> listening;
    std::set<int> internal;  // the ports of the bootstrap Service that internal listeners share
};

// The view has no strays while an operation changes the configuration.
std::vector<document::Listener> listeners_at(const std::string& revision,
                                             const AddressFacts& facts) {
    for (const auto& stray : facts.view.strays.nodes) {
        if (stray.revision == revision && stray.runs) {
            return stray.runs->kafka.listeners;
        }
    }
    for (const auto& operation : facts.book.all()) {
        if (!revision.empty() && operation.work.document.revision == revision) {
            if (const auto runs = document::read_accepted(operation.work.document.text, "")) {
                return runs->kafka.listeners;
            }
        }
    }
    return facts.present.document.kafka.listeners;
}

std::map<std::string, ServedAddress> addresses_of_broker(
    const std::vector<document::Listener>& listeners, const std::string& cluster, int id) {
    std::map<std::string, ServedAddress> addresses;
    for (const auto& listener : listeners) {
        const auto endpoint = advertised_endpoint(listener, {}, id);
        if (endpoint && has_broker_services(listener)) {
            addresses[fmt::format("{}-kafka-{}-{}", cluster, listener.name, id)] = {
                listener.type, *endpoint, listener.port};
        }
    }
    return addresses;
}

AddressesInUse addresses_in_use(const AddressFacts& facts) {
    const auto& cluster = facts.present.nodes.cluster;
    const auto& accepted = facts.present.document.kafka.listeners;
    AddressesInUse used;
    std::map<std::string, std::vector<document::Listener>> by_revision;
    for (const auto& broker : facts.present.nodes.nodes) {
        if (broker.role != Role::kafka) {
            continue;
        }
        const auto* const node = find_node(facts.view, broker.name);
        const auto revision = node == nullptr ? std::string() : node->config_revision;
        const auto [runs, is_new] = by_revision.try_emplace(revision);
        if (is_new) {
            runs->second = listeners_at(revision, facts);
        }
        used.advertised.merge(addresses_of_broker(runs->second, cluster, broker.id));
        for (const auto& [service, address] : addresses_of_broker(accepted, cluster, broker.id)) {
            used.needed[service].push_back(address);
        }
        for (const auto& listener : runs->second) {
            used.listening.insert(listener.port);
        }
    }
    for (const auto& listener : accepted) {
        if (listener.type == "internal") {
            used.internal.insert(listener.port);
            continue;
        }
        const auto endpoint = bootstrap_endpoint(listener);
        used.advertised[fmt::format("{}-kafka-{}", cluster, listener.name)] = {
            endpoint ? listener.type : "name", endpoint.value_or(document::Endpoint{}),
            listener.port};
    }
    for (const auto& [service, address] : used.advertised) {
        auto& needed = used.needed[service];
        needed.insert(needed.begin(), address);
    }
    return used;
}

bool have_addresses_settled(const AddressFacts& facts) {
    const auto& view = facts.view;
    const auto has_settled = [&](const ClusterNode& broker) {
        const auto* const node = find_node(view, broker.name);
        return broker.role != Role::kafka ||
               (node != nullptr && is_fresh(view, node->heard) && node->ready &&
                view.wall - node->since >= kFormerPortTime);
    };
    return std::ranges::all_of(facts.present.nodes.nodes, has_settled) &&
           std::ranges::none_of(facts.book.all(), [](const Operation& operation) {
               return !is_over(operation.state) && !operation.work.document.revision.empty();
           });
}

bool lists_port(const Json::Value& ports, int number) {
    return std::ranges::any_of(
        ports, [&](const Json::Value& port) { return port["port"].asInt() == number; });
}

// Returns what is wrong with the Service afterwards, or nothing.
net::awaitable<std::string> settle_ports(KubernetesApi api, Json::Value service,
                                         const AddressesInUse& used, bool may_remove) {
    const auto name = name_of(service);
    std::string failure;
    Json::Value patch;
    patch["metadata"]["resourceVersion"] = service["metadata"]["resourceVersion"];
    const auto& ports = patch["spec"]["ports"] =
        ports_for(service, used.needed.at(name), may_remove);
    if (ports != service["spec"]["ports"]) {
        const auto patched = co_await patch_chart_fields(api, kServices, name, patch);
        if (patched) {
            service["spec"]["ports"] = ports;
        } else {
            failure = fmt::format(" ({})", patched.error().message);
        }
    }
    const auto address = used.advertised.find(name);
    if (address == used.advertised.end() || serves(service, address->second)) {
        co_return "";
    }
    const auto& [type, endpoint, listening] = address->second;
    co_return fmt::format(
        "the Service {} no longer leads from {} to the port {}{}", name,
        endpoint.host.empty() ? "its own name" : with_port(endpoint.host, endpoint.port), listening,
        failure);
}

net::awaitable<Result<std::vector<std::string>>> closed_ports(KubernetesApi api, std::string name,
                                                              std::set<int> listening) {
    std::vector<std::string> closed;
    const auto found = co_await api.find(kNetworkPolicies, name);
    if (!found && found.error().kind == ErrorKind::refused) {
        co_return closed;  // Helm is removing the Role, or rolling it back.
    }
    CO_TRY(const auto policy, found);
    for (const int port : listening) {
        const auto admits = [&](const Json::Value& rule) {
            return lists_port(rule["ports"], port);
        };
        if (!policy.isNull() && std::ranges::none_of(policy["spec"]["ingress"], admits)) {
            closed.push_back(
                fmt::format("the NetworkPolicy {} has closed the port {}", name, port));
        }
    }
    co_return closed;
}

}  // namespace

net::awaitable<Result<std::optional<Notice>>> serve_advertised_addresses(KubernetesApi api,
                                                                         AddressFacts facts) {
    const auto cluster = facts.present.nodes.cluster;
    const auto used = addresses_in_use(facts);
    const bool may_remove = have_addresses_settled(facts);
    if (used.listening.empty() && used.needed.empty()) {
        co_return std::nullopt;
    }
    std::vector<std::string> faults;
    CO_TRY(const auto services, co_await api.list_of(kServices, cluster));
    for (const auto& service : services) {
        const auto name = name_of(service);
        if (names_its_address(service) && used.needed.contains(name)) {
            faults.push_back(co_await settle_ports(api, service, used, may_remove));
        }
        for (const int port : used.internal) {
            if (name == cluster + "-kafka-bootstrap" &&
                !lists_port(service["spec"]["ports"], port)) {
                faults.push_back(fmt::format("the Service {} has lost the port {}", name, port));
            }
        }
    }
    std::erase(faults, "");
    CO_TRY(const auto closed, co_await closed_ports(api, cluster + "-kafka", used.listening));
    faults.insert(faults.end(), closed.begin(), closed.end());
    if (faults.empty()) {
        co_return std::nullopt;
    }
    co_return Notice{
        .code = "ADDRESS_NOT_SERVED",
        .message = fmt::format(
            "clients cannot connect to {} still in use: {}",
            faults.size() == 1 ? "an address that is" : "some addresses that are",
            faults.size() == 1
                ? faults.front()
                : fmt::format("{}, and there are {} such faults", faults.front(), faults.size())),
        .next_step =
            "revert the listener in your values, and add a second listener instead. This also ends "
            "once the brokers have restarted with the new values",
        .degrades = true};
}

}  // namespace ballast::coordinator
