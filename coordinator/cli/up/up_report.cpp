#include "coordinator/cli/up/up_report.hpp"

#include <fmt/format.h>

#include "common/document/listeners.hpp"
#include "coordinator/cli/client/bootstrap.hpp"
#include "coordinator/host/client/suggestion.hpp"

namespace ballast::cli {

std::string next_steps_after_up(const std::string& cluster, const std::vector<NodeIdentity>& nodes,
                                const document::Document& document) {
    const auto which = name_option(cluster);
    const auto outside = outside_bootstrap(nodes, document);
    auto out = fmt::format("\nbootstrap.servers={}\n", bootstrap_of(nodes));
    out += outside.empty() ? "  for clients on this host only; to allow remote clients, run "
                             "`ballast down` and then `ballast up --listen ADDRESS`\n"
                           : fmt::format("  from other hosts: {}\n", outside);
    if (!outside.empty() && clients_listener(document.kafka).authentication.empty() &&
        any_listener_accepts(document.kafka, "scram-sha-512")) {
        out += fmt::format(
            "  a client that logs in needs `ballast user create NAME{0}`, and the "
            "files of `ballast client-config NAME --to DIR{0}`\n",
            which);
    }
    if (const auto clients = clients_listener(document.kafka);
        clients.tls || !clients.authentication.empty()) {
        out += fmt::format(
            "  run `ballast client-config{}` to print the settings that clients need\n", which);
    }
    out += "\nTry next:\n";
    for (const auto* command : {"status", "health", "topic create first", "logs -f", "down"}) {
        out += fmt::format("  ballast {}{}\n", command, which);
    }
    return out;
}

Json::Value to_result(const NodeWatch& node) {
    const bool is_known = node.report && !node.init_status;
    Json::Value out;
    out["name"] = node.name;
    out["state"] = is_known ? node.report->state : node_state::kUnknown;
    out["code"] = is_known ? node.report->code : "";
    out["reason"] = is_known ? node.report->reason : describe(node);
    out["ready"] = is_ready(node);
    out["started"] = node.started_now;
    return out;
}

}  // namespace ballast::cli
