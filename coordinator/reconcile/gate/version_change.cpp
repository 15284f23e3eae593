#include "coordinator/reconcile/gate/version_change.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <iterator>
#include <map>

#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/protocol_version.hpp"
#include "coordinator/agents/client_software.hpp"
#include "coordinator/agents/version_facts.hpp"
#include "coordinator/plan/changes/client_effects.hpp"
#include "coordinator/plan/changes/outdated_clients.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

constexpr std::chrono::seconds kVersionQuestion{8};
// In combined mode the controllers are the first brokers, at most this many.
constexpr int kMostCombinedControllers = 3;

// A copy, because the view changes while an agent is asked.
ClusterView copy_of_nodes(const GateParts& parts) {
    const auto view = parts.view();
    ClusterView copy;
    if (view && parts.agent) {
        std::ranges::copy_if(view->nodes, std::back_inserter(copy.nodes),
                             [](const NodeView& node) { return runs_kafka(node.role); });
        for (auto& node : copy.nodes) {
            node.heard = is_fresh(*view, node.heard) ? node.heard : std::nullopt;
        }
    }
    return copy;
}

// A feature level that was raised is in the logs of a majority of the controllers.
net::awaitable<bool> is_finalized_on_disks(GateParts& parts, document::Document to) {
    const auto cluster = copy_of_nodes(parts);
    auto controllers = nodes_of(cluster, ballast::Role::controller);
    if (controllers.empty()) {
        controllers = nodes_of(cluster, ballast::Role::kafka);
        std::erase_if(controllers,
                      [](const NodeView* node) { return node->id >= kMostCombinedControllers; });
    }
    std::size_t not_raised = 0;
    for (const auto* const node : controllers) {
        if (!node->heard) {
            continue;
        }
        const auto levels =
            co_await read_stored_features(*parts.agent(node->name), kVersionQuestion);
        if (levels && is_finalized_beyond(*levels, to)) {
            co_return true;
        }
        not_raised += levels ? 1U : 0U;
    }
    co_return not_raised <= controllers.size() / 2;
}

std::vector<NodeView> copy_of_serving_brokers(const GateParts& parts) {
    auto brokers = copy_of_nodes(parts).nodes;
    std::erase_if(brokers, [](const NodeView& node) {
        return node.role != ballast::Role::kafka || !node.heard ||
               node.state != node_state::kServing;
    });
    return brokers;
}

net::awaitable<Result<void>> add_clients_of(agent_api::Agent& agent,
                                            std::vector<ConnectedClient>& connected,
                                            std::vector<DeprecatedRequest>& requests) {
    CO_TRY(auto open, co_await read_connected_clients(agent, kVersionQuestion));
    CO_TRY(auto sent, co_await read_deprecated_requests(agent, kVersionQuestion));
    std::ranges::move(open, std::back_inserter(connected));
    std::ranges::move(sent, std::back_inserter(requests));
    co_return Result<void>{};
}

net::awaitable<Result<std::vector<kafka::DynamicConfig>>> read_dynamic_configs(GateParts& parts) {
    const auto brokers = copy_of_serving_brokers(parts);
    if (brokers.empty()) {
        co_return fail(ErrorKind::unreachable, "no broker is serving");
    }
    CO_TRY(auto configs,
           co_await read_cluster_configs(*parts.agent(brokers.front().name), kVersionQuestion));
    for (const auto& broker : brokers) {
        CO_TRY(auto own, co_await read_broker_configs(*parts.agent(broker.name), broker.id,
                                                      kVersionQuestion));
        std::ranges::move(own, std::back_inserter(configs));
    }
    co_return configs;
}

}  // namespace

net::awaitable<bool> is_upgrade_finalized(GateParts& parts, document::Document to) {
    if (has_zookeeper(to) || !parts.features) {
        co_return true;
    }
    if (const auto levels = co_await parts.features()) {
        co_return is_finalized_beyond(*levels, to);
    }
    co_return co_await is_finalized_on_disks(parts, std::move(to));
}

net::awaitable<VersionCheck> check_running_cluster(GateParts& parts, document::Document from,
                                                   document::Document to) {
    if (!parts.agent || !is_minor_upgrade(from, to)) {
        co_return check_version_change(from, to, {});
    }
    const auto configs = co_await read_dynamic_configs(parts);
    if (configs) {
        co_return check_version_change(from, to, *configs);
    }
    auto check = check_version_change(from, to, {});
    check.refusals.push_back(fmt::format(
        "the topic and broker configurations cannot be checked against Kafka {}: {}. Try again "
        "when `ballast health` shows that the brokers are serving",
        to.kafka.version, configs.error().message));
    co_return check;
}

net::awaitable<guard::Effects> find_clients_cut_off(GateParts& parts, document::Document from,
                                                    document::Document to) {
    if (!is_upgrade_to_kafka_4(from, to)) {
        co_return guard::Effects{};
    }
    std::vector<ConnectedClient> connected;
    std::vector<DeprecatedRequest> requests;
    std::string unknown;
    for (const auto& broker : copy_of_serving_brokers(parts)) {
        auto* const agent = parts.agent(broker.name);
        if (agent == nullptr) {
            continue;
        }
        // One silent broker decides the answer, and each further one would delay it.
        if (const auto added = co_await add_clients_of(*agent, connected, requests); !added) {
            unknown = fmt::format(
                "it is not known whether {} has clients that Kafka 4 rejects ({}); try again",
                broker.name, added.error().message);
            break;
        }
    }
    auto lines = clients_cut_off_by(to, connected, requests);
    if (!unknown.empty()) {
        lines.push_back(unknown);
    }
    const auto logins = to_vector(listeners_with_old_clients(connected), login_key);
    co_return to_vector(lines, [&](const std::string& line) {
        return guard::Effect{.kind = guard::EffectKind::locks_clients_out,
                             .object = "the clients that Kafka 4 rejects",
                             .to = line == unknown ? "unknown" : join(logins, ","),
                             .message = line,
                             .asks = Risk::client_errors,
                             .errors = logins};
    });
}

net::awaitable<Result<UpgradeCheck>> check_upgrade_roll(GateParts& parts, RollOptions options) {
    const auto& version = options.kafka_version;
    if (version.empty()) {
        co_return UpgradeCheck();
    }
    if (!parts.view() || !parts.view()->agentless) {
        co_return fail(ErrorKind::invalid,
                       "/kafka_version: is only for an attached cluster; apply a configuration "
                       "with another kafka.version");
    }
    const auto numbers = split(version, '.');
    const auto is_number = [](std::string_view part) {
        return !part.empty() && part.size() <= 4 && std::ranges::all_of(part, is_digit);
    };
    const auto minor = document::minor_version(version);
    if (numbers.size() != 3 || !std::ranges::all_of(numbers, is_number) || minor.size() != 3 ||
        document::is_older_minor(minor, "2.8") || minor == "2.9" ||
        document::is_older_minor(kafka::kNewestRelease, minor)) {
        co_return fail(ErrorKind::invalid,
                       fmt::format("the version must have three parts, like 3.9.2, and be of Kafka "
                                   "2.8 to {}, which Ballast can check",
                                   kafka::kNewestRelease));
    }
    co_return co_await parts.check_upgrade(std::move(options));
}

net::awaitable<Gated<OperationRequest>> settle_upgrade_roll(GateParts& parts,
                                                            OperationRequest request) {
    // The operation in the way is often the cause of any other refusal, so it is reported first.
    if (const auto* const other = parts.operations.book().obstacle_to(request);
        other != nullptr && !request.supersede) {
        co_return std::unexpected(refusal_by(*other));
    }
    auto check = co_await check_upgrade_roll(parts, request.work.options);
    if (!check) {
        co_return refused(check.error());
    }
    if (!check->blockers.empty()) {
        const auto& first = check->blockers.front();
        if (first.code == "NOTHING_TO_DO") {
            co_return refused({ErrorKind::refused, first.message, first.code});
        }
        co_return refused({ErrorKind::refused, "the upgrade was not started",
                           first.unknown ? "NOT_KNOWN" : first.code},
                          check->blockers);
    }
    request.work.options.nodes = std::move(check->nodes);
    request.warning = join(check->notes, "; ");
    co_return request;
}
net::awaitable<std::vector<std::string>> find_missing_installations(GateParts& parts,
                                                                    std::string version) {
    std::vector<std::string> lines;
    // In Kubernetes the new version arrives with the image of each replaced pod.
    if (parts.revisions) {
        const auto revisions = co_await parts.revisions();
        if (!revisions && revisions.error().code == "KEPT_BY_CHART") {
            co_return lines;
        }
    }
    const auto cluster = copy_of_nodes(parts);
    std::map<std::string, std::vector<std::string>> nodes_by_reason;
    for (const auto& node : cluster.nodes) {
        if (!node.heard) {
            continue;
        }
        const auto found =
            co_await check_installed(*parts.agent(node.name), version, kVersionQuestion);
        if (!found && found.error().code == "KAFKA_MISSING") {
            nodes_by_reason[found.error().message].push_back(node.name);
        }
    }
    for (const auto& [reason, nodes] : nodes_by_reason) {
        lines.push_back(fmt::format("{}: {}", join(nodes, ", "), reason));
    }
    co_return lines;
}

}  // namespace ballast::coordinator
