#include "coordinator/cli/scaling/host_bundles.hpp"

#include <fmt/format.h>

#include "common/base/json.hpp"
#include "common/document/members.hpp"
#include "common/kafka/broker_questions.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command_specs.hpp"
#include "coordinator/cli/install/prepared_archives.hpp"

namespace ballast::cli {

OptionSpec archives_option() {
    return {.name = "archives",
            .value = value(ValueKind::folder, "DIR"),
            .help = "For a cluster on several hosts: the directory for the host bundles"};
}

OptionSpec on_host_option() {
    return {.name = "on",
            .value = value(ValueKind::text, "NODE=HOST"),
            .help = "For hosts that have joined: the host of a new node",
            .repeatable = true};
}

Placement read_placement(const Reader& read) {
    return {.hosts = read.text("hosts").value_or(""),
            .archives = read.text("archives").value_or(""),
            .on = read.texts("on")};
}

Result<api::Maybe<api::TextMap>> chosen_hosts(const Placement& placement) {
    // A scale-in reads this file only after it has drained the brokers.
    if (std::error_code ignored;
        !placement.hosts.empty() && !std::filesystem::exists(placement.hosts, ignored)) {
        return fail(ErrorKind::not_found, "--hosts: there is no file " + placement.hosts.string());
    }
    api::TextMap hosts;
    for (const auto& pair : placement.on) {
        const auto at = pair.find('=');
        if (at == 0 || at == std::string::npos || at + 1 == pair.size()) {
            return fail(ErrorKind::invalid,
                        fmt::format("--on {}: must be NODE=HOST, such as kafka-3=host-d", pair));
        }
        hosts[pair.substr(0, at)] = pair.substr(at + 1);
    }
    return api::if_any(std::move(hosts));
}

bool needs_bundles(const api::StagedPlan& plan) {
    return plan.node_control == "bundles";
}

Result<void> check_placement(const Placement& placement, const api::StagedPlan& plan) {
    if (needs_bundles(plan) && !placement.on.empty()) {
        return fail(ErrorKind::refused,
                    "--on needs hosts that have joined the coordinator; place the node in "
                    "hosts.yaml and use --hosts, or run `ballast join` on every host");
    }
    return {};
}

Result<void> write_bundles(const std::optional<api::Goal>& goal, const Placement& placement,
                           const ClusterFolder& folder, Terminal& terminal) {
    const ClusterChoice choice{.dir = folder.root};
    TRY(const auto present, document_in_force(choice));
    auto wanted = present;
    if (goal) {
        TRY(const auto role, parse_role(goal->role));
        wanted = with_replicas(present, role, static_cast<int>(goal->replicas), goal->leaving);
    }
    TRY(const auto cluster, direct_cluster(choice));
    TRY(const auto metadata,
        ask_any_broker<kafka::Metadata>(broker_agents(cluster),
                                        [](kafka::Exchange& exchange, kafka::CallLimit limit) {
                                            return kafka::ask_metadata(exchange, {}, limit);
                                        }));
    if (wanted.kafka.replicas < present.kafka.replicas) {
        TRY_VOID(check_brokers_empty(folder, wanted));
    }
    TRY(const auto made,
        prepare_machines({.hosts = placement.hosts.empty() ? folder.hosts() : placement.hosts,
                          .output = placement.archives,
                          .dir = folder.root,
                          .decided = wanted,
                          .cluster_id = metadata.cluster_id}));
    terminal.write(archive_table(made, terminal));
    return {};
}

Result<void> write_bundles_to_add(const api::StagedPlan& plan, const Placement& placement,
                                  const ClusterFolder& folder, Terminal& terminal) {
    const auto& goal = plan.goal;
    if (!needs_bundles(plan) || goal.joining.empty()) {
        return {};
    }
    TRY_VOID(write_bundles(plan.goal, placement, folder, terminal));
    terminal.write(
        fmt::format("\nrun `ballast node install ARCHIVE` on each host that has a new node, and on "
                    "the coordinator's host\nwaiting until {} {} nodes are serving ...\n",
                    goal.replicas, goal.role));
    return {};
}

Result<void> write_bundles_to_remove(const api::StagedPlan& plan, const Placement& placement,
                                     const ClusterFolder& folder, Terminal& terminal) {
    if (!needs_bundles(plan) || plan.goal.leaving.empty()) {
        return {};
    }
    TRY_VOID(write_bundles(plan.goal, placement, folder, terminal));
    terminal.write(
        "\nrun `ballast node install ARCHIVE` first on each host that loses a node, which "
        "stops that node, and then on the coordinator's host\n");
    return {};
}

}  // namespace ballast::cli
