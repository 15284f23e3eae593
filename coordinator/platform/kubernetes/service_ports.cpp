#include "coordinator/platform/kubernetes/service_ports.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "common/base/text.hpp"
#include "common/net/address.hpp"

namespace ballast::coordinator {
namespace {

constexpr const char* kAddressAnnotation = "ballast.dev/address";
constexpr std::string_view kFormerPrefix = "was-";

std::string listener_type_of(const Json::Value& service) {
    return service["metadata"]["labels"]["ballast.dev/listener-type"].asString();
}

HostAndPort charts_address(const Json::Value& service) {
    return parse_host_and_port(service["metadata"]["annotations"][kAddressAnnotation].asString(), 0)
        .value_or(HostAndPort{});
}

bool is_former_port(const Json::Value& port) {
    return port["name"].asString().starts_with(kFormerPrefix);
}

std::string former_port_name(const ServedAddress& address) {
    return fmt::format("{}{}-{}", kFormerPrefix, address.advertised.port, address.listening);
}

// The port of the Service to which clients connect, unless a firewall forwards them to another.
int entrance_of(const ServedAddress& address) {
    return address.type == "nodeport" || address.type == "loadbalancer" ? address.advertised.port
                                                                        : address.listening;
}

// Whether the Service asks for this host, as its load balancer's address or from external-dns.
bool requests_host(const Json::Value& service, const std::string& host) {
    auto requests = service["metadata"]["annotations"];
    requests["loadBalancerIP"] = service["spec"]["loadBalancerIP"];
    return std::ranges::any_of(requests.getMemberNames(), [&](const std::string& key) {
        const auto hosts = requests[key].asString();
        return std::ranges::any_of(split(hosts, ','), [&](std::string_view one) {
            return certificate_name(std::string(trim(one))) == certificate_name(host);
        });
    });
}

// No port helps if the Service has given up the host, or the means to be reached from outside.
bool has_given_up(const Json::Value& service, const ServedAddress& address) {
    const auto type = listener_type_of(service);
    if ((address.type == "loadbalancer" && type != "loadbalancer") ||
        (address.type == "nodeport" && type != "nodeport" && type != "loadbalancer")) {
        return true;
    }
    const auto& host = address.advertised.host;
    const auto next = charts_address(service).address;
    if (address.type == "tlsroute" && type == "tlsroute") {
        return host != next ||
               std::ranges::any_of(service["spec"]["ports"], [&](const Json::Value& port) {
                   return !is_former_port(port) && port["port"].asInt() != address.listening;
               });
    }
    // A name may well point to the IP address that the Service asks for.
    return !host.empty() && !next.empty() && is_ip(host) == is_ip(next) &&
           requests_host(service, next) && !requests_host(service, host);
}

// The name of the port that leads from this address to its broker.
std::optional<std::string> serving_port(const Json::Value& service, const ServedAddress& address) {
    const auto chart = charts_address(service);
    const bool has_charts_port =
        listener_type_of(service) == address.type && chart.port == address.advertised.port;
    std::optional<std::string> found;
    for (const auto& port : service["spec"]["ports"]) {
        if (!port["targetPort"].isInt() || port["targetPort"].asInt() != address.listening) {
            continue;
        }
        auto name = port["name"].asString();
        const bool is_charts = !is_former_port(port) && has_charts_port;
        if (is_charts && chart.address == address.advertised.host) {
            return name;
        }
        const int entrance = port[address.type == "nodeport" ? "nodePort" : "port"].asInt();
        if (name == former_port_name(address) ||
            (!found && (is_charts || entrance == entrance_of(address)))) {
            found = std::move(name);
        }
    }
    return found;
}

bool is_bootstrap_service(const Json::Value& service) {
    return !service["spec"]["publishNotReadyAddresses"].asBool();
}

// The port has the `port` that the chart would give it, so that a revert merges with it. That is
// impossible on a bootstrap Service, and only the chart knows a node port behind a firewall.
bool can_add_port(const Json::Value& service, const ServedAddress& address) {
    const bool is_node_port = address.type == "nodeport";
    const auto is_in_the_way = [&](const Json::Value& port) {
        const bool is_forwarded = !is_former_port(port) &&
                                  listener_type_of(service) == "nodeport" &&
                                  port["nodePort"].asInt() != charts_address(service).port;
        return port["port"].asInt() == entrance_of(address) ||
               (is_node_port && (is_forwarded || port["nodePort"].asInt() == entrance_of(address)));
    };
    return !has_given_up(service, address) && !(is_node_port && is_bootstrap_service(service)) &&
           std::ranges::none_of(service["spec"]["ports"], is_in_the_way);
}

}  // namespace

bool names_its_address(const Json::Value& service) {
    return service["metadata"]["annotations"].isMember(kAddressAnnotation);
}

bool serves(const Json::Value& service, const ServedAddress& address) {
    return !has_given_up(service, address) && serving_port(service, address).has_value();
}

Json::Value ports_for(const Json::Value& service, std::span<const ServedAddress> addresses,
                      bool may_remove) {
    auto extended = service;
    std::set<std::string> needed;
    for (const auto& address : addresses) {
        if (!serving_port(extended, address) && can_add_port(extended, address)) {
            Json::Value port;
            port["name"] = former_port_name(address);
            port["port"] = entrance_of(address);
            port["targetPort"] = address.listening;
            if (address.type == "nodeport") {
                port["nodePort"] = entrance_of(address);
            }
            extended["spec"]["ports"].append(std::move(port));
        }
        needed.insert(serving_port(extended, address).value_or(""));
    }
    Json::Value ports(Json::arrayValue);
    for (const auto& port : extended["spec"]["ports"]) {
        if (!may_remove || !is_former_port(port) || needed.contains(port["name"].asString())) {
            ports.append(port);
        }
    }
    // An earlier node port may have held the port that clients inside Kubernetes use.
    if (ports.size() == 1 && is_bootstrap_service(service) &&
        listener_type_of(service) == "nodeport") {
        ports[0]["port"] = ports[0]["targetPort"];
    }
    return ports;
}

}  // namespace ballast::coordinator
