#include "coordinator/platform/local/option_checks.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>
#include <utility>

#include "common/base/display_width.hpp"
#include "common/base/text.hpp"
#include "common/document/listeners.hpp"
#include "common/document/role_settings.hpp"
#include "common/jvm_options/blind_options.hpp"

namespace ballast {
namespace {

constexpr const char* kJmxPort = "JMX_PORT";
constexpr const char* kListeners = "kafka.listeners";

std::string_view jmx_port(const Variables& variables) {
    const auto at = variables.find(kJmxPort);
    return at == variables.end() ? std::string_view() : trim(at->second);
}

// A listener on every address takes the port on each of them.
bool collide(const OptionPort& one, const OptionPort& other) {
    return one.port == other.port &&
           (one.address.empty() || other.address.empty() || one.address == other.address);
}

std::string way_out(const OptionPort& port) {
    if (port.source == kJmxPort) {
        return "choose another port, or unset it: `ballast jmx` does not need one";
    }
    if (port.source == kListeners) {
        return "brokers on the same host listen on the configured port plus their ID, so leave "
               "enough room between listener ports";
    }
    if (port.use == "JMX") {
        return fmt::format(
            "remove the option, since `ballast jmx` and `ballast metrics` do not need a port, or "
            "set {}={} instead, which each JVM opens on its own node's address",
            kJmxPort, port.port);
    }
    if (port.use.ends_with(".jar")) {
        return fmt::format(
            "remove the option: every node already serves these metrics on port {} and supports "
            "the same rule files (metrics.rules in the cluster configuration)",
            ports::kMetrics);
    }
    return "remove its address= parameter, so that each JVM picks a free port and logs it";
}

// They are judged like ports of options: each is one for the whole machine.
void add_listeners(const NodeIdentity& node, const document::Document& document,
                   std::vector<OptionPort>& out) {
    if (node.role != Role::kafka) {
        return;
    }
    for (const auto& listener : further_listeners(document.kafka)) {
        const auto [host, port] = listening_endpoint(listener, node.address, node.id);
        out.push_back({.source = kListeners,
                       .use = listener.name,
                       .address = host == node.address ? host : std::string(),
                       .port = port});
    }
}

struct Claim {
    std::string node;
    OptionPort port;
    std::string own;  // what the node itself has the port for; empty: an option's
};

std::vector<Claim> claims_of(const std::vector<NodeOptions>& nodes) {
    std::vector<Claim> claims;
    for (const auto& node : nodes) {
        for (const auto& port : node.ports) {
            claims.push_back({node.node, port, {}});
        }
        for (const auto& [port, use, loopback] : node.own_ports) {
            claims.push_back({node.node,
                              {.source = {}, .use = {}, .address = node.address, .port = port},
                              std::string(use)});
        }
    }
    return claims;
}

struct PortProblem {
    OptionPort port;
    std::string message;
};

bool is_same_option(const OptionPort& one, const OptionPort& other) {
    return std::tie(one.source, one.use, one.port) == std::tie(other.source, other.use, other.port);
}

bool is_told(const std::vector<PortProblem>& problems, const OptionPort& port) {
    return std::ranges::any_of(
        problems, [&](const PortProblem& problem) { return is_same_option(problem.port, port); });
}

// Each option's port once, however many nodes want it.
std::vector<PortProblem> port_problems(const std::vector<NodeOptions>& nodes) {
    const auto claims = claims_of(nodes);
    std::vector<PortProblem> problems;
    for (const auto& claim : claims) {
        if (!claim.own.empty() || is_told(problems, claim.port)) {
            continue;
        }
        std::vector<std::string> takers;
        for (const auto& other : claims) {
            if (collide(claim.port, other.port) &&
                (other.node != claim.node || !other.own.empty())) {
                takers.push_back(other.own.empty() ? other.node
                                                   : fmt::format("{} ({})", other.node, other.own));
            }
        }
        if (!takers.empty()) {
            problems.push_back(
                {claim.port,
                 fmt::format("{}: port {} ({}) is requested by {} and by {}, but only one process "
                             "on this host can bind it: {}",
                             claim.port.source, claim.port.port, printable(claim.port.use),
                             claim.node, join(takers, ", "), way_out(claim.port))});
        }
    }
    return problems;
}

}  // namespace

NodeOptions options_of(const NodeIdentity& node, Variables variables,
                       const document::Document& document) {
    const auto& jvm = document::settings_of(document, node.role).jvm;
    auto options =
        given_options(node.role, variables, jvm.options).value_or(std::vector<GivenOption>());
    auto ports = option_ports(options, jmx_port(variables), node.address);
    add_listeners(node, document, ports);
    return {.node = node.name,
            .address = node.address,
            .own_ports = ports_of(node),
            .variables = std::move(variables),
            .options = std::move(options),
            .ports = std::move(ports)};
}

std::vector<Finding> judge_option_ports(const std::vector<NodeOptions>& nodes,
                                        const std::vector<NodeOptions>& before) {
    const auto accepted = port_problems(before);
    std::vector<Finding> findings;
    for (auto& problem : port_problems(nodes)) {
        findings.push_back({!is_told(accepted, problem.port), std::move(problem.message)});
    }
    return findings;
}

std::vector<Finding> judge_open_and_blind(const std::vector<NodeOptions>& nodes) {
    std::vector<Finding> findings;
    const auto add = [&](std::string message) {
        Finding finding{false, std::move(message)};
        if (std::ranges::find(findings, finding) == findings.end()) {
            findings.push_back(std::move(finding));
        }
    };
    for (const auto& node : nodes) {
        if (const auto port = jmx_port(node.variables); !port.empty()) {
            add(fmt::format(
                "{0}={1}: the JVMs being started accept unauthenticated JMX connections from every "
                "user of this host, and JMX gives full control over a JVM. Run `{0}= ballast up` "
                "to close the port at their next start; `ballast jmx` does not need it",
                kJmxPort, printable(port)));
        }
        for (const auto& blind : blind_options(node.options)) {
            add(fmt::format("{}; {}", describe(blind), remedy(blind)));
        }
    }
    return findings;
}

}  // namespace ballast
