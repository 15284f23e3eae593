#include "coordinator/platform/kubernetes/broker_racks.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>

#include "common/base/text.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

constexpr std::chrono::seconds kMachinesPeriod{30};

// Its last report is of a JVM that runs, and younger than what is known of its machine.
bool runs_elsewhere(const NodeView& node, const Machine& machine) {
    return !machine.rack.empty() && node.rack != machine.rack && !node.incarnation.empty() &&
           node.silence.empty() && node.heard && *node.heard > machine.since;
}

}  // namespace

std::vector<Notice> rack_notices(const Machines& machines, const ClusterView& view,
                                 const std::string& label) {
    std::map<std::string, std::vector<std::string>> bare;  // by machine: its brokers
    for (const auto& [broker, machine] : machines) {
        if (machine.rack.empty()) {
            bare[machine.name].push_back(broker);
        }
    }
    std::vector<Notice> notices;
    if (!bare.empty()) {
        std::vector<std::string> names;
        std::vector<std::string> words;
        std::vector<std::string> brokers;
        for (const auto& [machine, on_it] : bare) {
            names.push_back(machine);
            words.push_back(fmt::format("{} ({})", machine, join(on_it, ", ")));
            brokers.insert(brokers.end(), on_it.begin(), on_it.end());
        }
        const bool others_have_one =
            std::ranges::any_of(machines, [](const auto& one) { return !one.second.rack.empty(); });
        notices.push_back(
            {.code = "MACHINE_WITHOUT_RACK",
             .message = fmt::format(
                 "some Kubernetes nodes have no label {}, so their brokers have no rack: {}{}",
                 label, join(words, ", "),
                 others_have_one
                     ? "; Kafka cannot create topics while only some brokers have a rack"
                     : ""),
             .next_step =
                 fmt::format("run `kubectl label node {} {}=ZONE`, then `ballast roll --node {}`",
                             join(names, " "), label, join(brokers, " "))});
    }
    std::vector<std::string> elsewhere;
    std::vector<std::string> brokers;
    for (const auto& node : view.nodes) {
        const auto machine = machines.find(node.name);
        if (machine != machines.end() && runs_elsewhere(node, machine->second)) {
            brokers.push_back(node.name);
            elsewhere.push_back(fmt::format("{} ({}, but {} is in {})", node.name,
                                            node.rack.empty() ? "no rack" : node.rack,
                                            machine->second.name, machine->second.rack));
        }
    }
    if (!elsewhere.empty()) {
        notices.push_back({.code = "RACK_OUTDATED",
                           .message = "some brokers are running with a rack that differs from that "
                                      "of their Kubernetes node: " +
                                      join(elsewhere, ", "),
                           .next_step = "ballast roll --node " + join(brokers, " ")});
    }
    return notices;
}

net::awaitable<Result<std::string>> BrokerRacks::ask(ClusterNode node) {
    if (label_.empty()) {
        co_return fail(ErrorKind::not_found,
                       "the coordinator does not know which Kubernetes node label is the rack, "
                       "because the chart value kafka.rack.topologyKey is not set");
    }
    auto seen = co_await machine_of(node);
    if (!seen) {
        if (seen.error().kind == ErrorKind::refused) {
            refusal_ = seen.error().message;
        }
        co_return std::unexpected(std::move(seen).error());
    }
    refusal_.clear();
    if (node.role != Role::kafka) {
        co_return seen->rack;
    }
    auto& known = machines_[node.name];
    if (known.name != seen->name || known.rack != seen->rack) {
        known = *seen;
    }
    co_return known.rack;
}

net::awaitable<void> BrokerRacks::look(const std::vector<ClusterNode>& nodes) {
    const auto now = SystemClock().steady();
    if (label_.empty() || now - looked_ < kMachinesPeriod) {
        co_return;
    }
    looked_ = now;
    for (const auto& node : nodes) {
        if (node.role != Role::kafka) {
            continue;
        }
        const auto rack = co_await ask(node);
        if (!rack && rack.error().kind != ErrorKind::not_found) {
            co_return;  // the others would fare no better; what was seen before stays
        }
        if (!rack) {
            machines_.erase(node.name);
        }
    }
}

std::vector<Notice> BrokerRacks::notices(const ClusterView& view) const {
    auto notices = rack_notices(machines_, view, label_);
    if (!refusal_.empty()) {
        notices.push_back(
            {.code = "RACKS_NOT_SEEN",
             .message = "the racks cannot be read: " + refusal_,
             .next_step = "set kafka.rack.topologyKey and run `helm upgrade` with -f, so that the "
                          "chart creates the ClusterRole with this permission"});
    }
    return notices;
}

net::awaitable<Result<Machine>> BrokerRacks::machine_of(ClusterNode node) const {
    CO_TRY(const auto pod, co_await api_.ask({.resource = kPods, .name = host_of(node.address)}));
    const auto name = pod["spec"]["nodeName"].asString();
    if (name.empty()) {
        co_return fail(ErrorKind::not_found,
                       "the pod of " + node.name + " is not scheduled on a Kubernetes node yet");
    }
    CO_TRY(const auto machine, co_await api_.ask({.resource = kMachines, .name = name}));
    co_return Machine{.name = name,
                      .rack = machine["metadata"]["labels"][label_].asString(),
                      .since = SystemClock().steady()};
}

}  // namespace ballast::coordinator
