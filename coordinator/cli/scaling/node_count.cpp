#include "coordinator/cli/scaling/node_count.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/agent_api/at_once.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/migration.hpp"
#include "common/kafka/broker_questions.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/any_broker.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/interrupt_wait.hpp"
#include "coordinator/cli/install/prepared_archives.hpp"
#include "coordinator/cli/operations/operation_watch.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/scaling/departure.hpp"
#include "coordinator/cli/scaling/document_offer.hpp"
#include "coordinator/cli/up/up.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::hours kInstallation{24};  // by a person, on each machine

// Empty where the cluster is not in Kubernetes.
std::string helm_upgrade(const NodeCount& wanted, const ClusterFolder& folder) {
    const auto release = read_release(folder).value_or(std::nullopt);
    return release
               ? fmt::format(
                     "helm upgrade {} CHART -n {} --reset-then-reuse-values --set {}.replicas={}",
                     release->name, release->name_space,
                     wanted.role == Role::controller ? "controllers" : to_string(wanted.role),
                     wanted.count)
               : std::string();
}

// As the coordinator tells, once its machine has the new list of nodes.
bool all_serve(const NodeCount& wanted, const ClusterFolder& folder) {
    const auto answer = ask({.dir = folder.root}, {.target = "/v1/nodes"});
    return answer && std::ranges::count_if((*answer)["nodes"], [&](const Json::Value& node) {
                         return node["role"].asString() == to_string(wanted.role) &&
                                node["state"] == "SERVING";
                     }) >= wanted.count;
}

Result<void> add_on_machines(const NodeCount& wanted, const ClusterFolder& folder,
                             Terminal& terminal) {
    TRY_VOID(write_archives(wanted, folder, terminal));
    terminal.write(
        fmt::format("\nrun `ballast node install ARCHIVE` on each host that has a new node, and on "
                    "the coordinator's host\nwaiting until {} {} nodes are serving ...\n",
                    wanted.count, to_string(wanted.role)));
    const auto limit =
        std::chrono::ceil<std::chrono::seconds>(wanted.deadline.remaining_or(kInstallation));
    if (repeat_until(limit, [&] { return all_serve(wanted, folder); })) {
        return {};
    }
    if (wanted.deadline.has_expired()) {
        return std::unexpected(
            timeout_error(wanted.deadline, "the new nodes",
                          std::string("install the host bundles, then ") + kRunAgain));
    }
    return fail(ErrorKind::refused, "the command was interrupted; run it again to resume");
}

}  // namespace

Result<void> check_members_may_change(Role role, const ClusterChoice& choice) {
    // Without a coordinator no operation proceeds, and one that resumes keeps the new members.
    const auto active = active_operation(choice).value_or("");
    if (active.empty() || (role == Role::kafka && active.starts_with("rebalance-"))) {
        return {};
    }
    return fail(ErrorKind::refused,
                fmt::format("cannot add or remove nodes, because {0} has not ended; wait for it "
                            "with `ballast operations watch {0}` or cancel it with `ballast "
                            "operations cancel {0}`, then run this command again",
                            active),
                "OPERATION_ACTIVE");
}

Result<void> write_archives(const NodeCount& wanted, const ClusterFolder& folder,
                            Terminal& terminal) {
    const ClusterChoice choice{.dir = folder.root};
    TRY(const auto present, document_in_force(choice));
    TRY(const auto metadata, ask_any_broker<kafka::Metadata>(
                                 choice, [](kafka::Exchange& exchange, kafka::CallLimit limit) {
                                     return kafka::ask_metadata(exchange, {}, limit);
                                 }));
    if (wanted.role == Role::kafka && wanted.count < present.kafka.replicas) {
        TRY_VOID(release_brokers(folder, wanted.applied_to(present)));
    }
    TRY(const auto made,
        prepare_machines({.hosts = wanted.hosts.empty() ? folder.hosts() : wanted.hosts,
                          .output = wanted.archives,
                          .dir = folder.root,
                          .decided = wanted.applied_to(present),
                          .cluster_id = metadata.cluster_id}));
    terminal.write(archive_table(made, terminal));
    return {};
}

int add_nodes(const NodeCount& wanted, const ClusterFolder& folder, Terminal& terminal) {
    if (const auto helm = helm_upgrade(wanted, folder); !helm.empty()) {
        return report_error(terminal,
                            {ErrorKind::refused,
                             "in Kubernetes, the Helm chart adds the pods; upgrade the release, "
                             "then run this command again when the pods are ready",
                             {}},
                            helm);
    }
    if (is_on_machines(folder)) {
        if (const auto added = add_on_machines(wanted, folder, terminal); !added) {
            return report_error(terminal, added.error());
        }
    } else {
        UpOptions up{.name = {}, .dir = folder.root, .grows = true, .only_new_nodes = true};
        up.timeout = wanted.deadline.remaining_or(up.timeout);
        *ByRole<std::optional<int>*>{&up.brokers, &up.zookeepers, &up.controllers}[wanted.role] =
            wanted.count;
        if (const int code = run_up(up, terminal); code != kExitDone) {
            return code;
        }
    }
    offer_document(folder);
    return kExitDone;
}

int remove_nodes(const NodeCount& wanted, const ClusterFolder& folder, Terminal& terminal,
                 const std::function<Result<void>()>& once_stopped) {
    if (const auto helm = helm_upgrade(wanted, folder); !helm.empty()) {
        terminal.write(fmt::format("the {} pods are no longer needed; to remove them, run: {}\n",
                                   to_string(wanted.role), helm));
        return kExitDone;
    }
    if (is_on_machines(folder)) {
        if (const auto written = write_archives(wanted, folder, terminal); !written) {
            return report_error(terminal, written.error());
        }
        terminal.write(
            "\nrun `ballast node install ARCHIVE` first on each host that loses a node, which "
            "stops that node, and then on the coordinator's host\n");
    } else {
        const auto present = read_cluster_document(folder);
        const int code = present ? part_with(folder, wanted.role, wanted.applied_to(*present),
                                             wanted.purge, terminal, once_stopped)
                                 : report_error(terminal, present.error());
        if (code != kExitDone) {
            return code;
        }
        terminal.write(fmt::format(
            "the data of the removed nodes {}\n",
            wanted.purge ? "was deleted" : "is in " + (folder.root / "removed").string()));
    }
    offer_document(folder);
    return kExitDone;
}

Result<void> tell_zookeepers(const ClusterFolder& folder) {
    TRY(const auto nodes, read_nodes(folder));
    TRY(const auto agents, agents_of(folder));
    std::vector<ZooKeeperPeer> servers;
    for (const auto& node : nodes) {
        if (node.role == Role::zookeeper) {
            servers.push_back({node.id, node.address});
        }
    }
    const auto answers =
        agent_api::ask_each<void>(agents, nodes, [&](agent_api::Agent& agent, std::size_t) {
            return agent_api::tell_peers(agent, {.zookeepers = servers}, agent_api::kCommandLimit);
        });
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        if (!answers[i]) {
            return answers[i].error().kind == ErrorKind::not_found
                       ? fail(ErrorKind::refused, nodes[i].name +
                                                      " needs a newer agent; run `ballast agent "
                                                      "upgrade`, then run this command again")
                       : std::unexpected(in_context(answers[i].error(), nodes[i].name));
        }
    }
    return {};
}

}  // namespace ballast::cli
