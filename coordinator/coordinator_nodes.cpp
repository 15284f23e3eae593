// The coordinator's list of nodes, and blocking work on them.
#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/packaged_task.hpp>
#include <future>
#include <utility>

#include "common/net/blocking.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/coordinator.hpp"
#include "coordinator/operations/moves/move_survey.hpp"

namespace ballast::coordinator {

std::vector<WatchedNode> Coordinator::watched_nodes() const {
    std::vector<WatchedNode> nodes;
    const auto stand_ins = in_.platform->stand_ins();
    for (const auto& node : in_.identity.nodes) {
        nodes.push_back(
            {.name = node.name,
             .role = node.role,
             .id = node.id,
             .address = node.address,
             .agent = stand_ins ? stand_ins->watchers({.cluster = in_.identity.cluster,
                                                       .role = node.role,
                                                       .id = node.id,
                                                       .name = node.name})
                                : agent_api::make_http_agent({node.address, node.ports.control},
                                                             in_.agents, in_.placement),
             .port = node.ports.control});
    }
    return nodes;
}

std::optional<http::Endpoint> Coordinator::agent_endpoint(const std::string& name) const {
    const auto node = std::ranges::find(in_.identity.nodes, name, &ClusterNode::name);
    return node == in_.identity.nodes.end() || !in_.agents
               ? std::nullopt
               : std::optional(http::Endpoint{node->address, node->ports.control});
}

void Coordinator::reload_identity(const std::string& text) {
    auto identity = parse_coordinator_identity(text);
    if (!identity) {
        log("coordinator.json has changed but cannot be used: " + identity.error().message);
        return;
    }
    const auto& own = in_.identity;
    if (identity->cluster != own.cluster || identity->address != own.address ||
        identity->metrics_port != own.metrics_port || identity->pki != own.pki) {
        end(0, "its address or ports have changed");
        return;
    }
    in_.identity.nodes = std::move(identity->nodes);
    keeper_.set_nodes(watched_nodes());
    log(fmt::format("the list of nodes has changed; monitoring {} nodes", own.nodes.size()));
}

AdminCluster Coordinator::stored_cluster() const {
    return {.name = in_.identity.cluster,
            .folder = {in_.tokens.parent_path().parent_path()},
            .document = [this] { return in_.platform->document(); },
            .save_secrets = [this] { return in_.platform->save_secrets(); },
            .applied_declarations =
                [this] { return in_.platform->read_record(Record::applied_declarations); },
            .keep_applied_declarations =
                [this](const std::string& text) {
                    return in_.platform->write_record(Record::applied_declarations, text);
                }};
}

boost::asio::awaitable<Result<void>> Coordinator::administer(boost::asio::thread_pool& pool,
                                                             AdminWork work) {
    const auto home = in_.tokens.parent_path();
    auto cluster = stored_cluster();
    if (const auto* const active = std::as_const(operations_).book().active()) {
        cluster.active_operation = active->id;
        if (active->moves.all) {
            cluster.planned_factors = planned_factors(active->moves);
        }
    }
    for (const auto& operation : std::as_const(operations_).book().all()) {
        if (operation.work.kind == OperationKind::maintenance && !is_over(operation.state)) {
            cluster.maintenances[operation.staged->goal.host] = operation.id;
        }
        cluster.holds_topics = cluster.holds_topics || holds_new_topics(operation);
    }
    for (const auto& node : in_.identity.nodes) {
        cluster.nodes.push_back({.cluster = cluster.name,
                                 .role = node.role,
                                 .id = node.id,
                                 .name = node.name,
                                 .address = node.address,
                                 .ports = node.ports});
    }
    std::string by;
    cluster.name_caller = [&by](const std::string& name) { by = name; };
    cluster.record_event = [this, &by](const std::string& event) {
        tell(event, by);
        boost::asio::post(disk_, std::packaged_task<void()>([] {})).wait();
    };
    const auto pki = home / in_.identity.pki;
    co_return co_await run_blocking(pool, [&]() -> Result<void> {
        if (const auto stand_ins = in_.platform->stand_ins()) {
            cluster.agents = stand_ins->relays;
        } else {
            // The event loop replaces the certificates of its own TLS context at any time.
            TRY(auto context, tls::client_context({.ca = pki / file_name::kCaCertificate,
                                                   .certificate = pki / file_name::kNodeCertificate,
                                                   .key = pki / file_name::kNodeKey}));
            cluster.agents = agents_with(std::move(context), in_.placement);
        }
        if (auto event = work(cluster); !event.empty()) {
            tell(event, by);
        }
        return {};
    });
}

}  // namespace ballast::coordinator
