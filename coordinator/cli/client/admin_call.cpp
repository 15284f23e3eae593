#include "coordinator/cli/client/admin_call.hpp"

#include <algorithm>
#include <utility>

#include "common/base/json.hpp"
#include "common/http/envelope.hpp"
#include "common/http/target.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/coordinator_absence.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/mirror/mirror_routes.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

struct RoutedCall {
    const AdminRoute* route = nullptr;
    http::Request request;
};

Result<RoutedCall> route_call(const AdminCall& call) {
    std::vector<const AdminRoute*> rows;
    std::vector<http::Route> routes;
    for (const auto* const table : {&admin_routes(), &mirror::mirror_routes()}) {
        for (const auto& route : *table) {
            rows.push_back(&route);
            routes.push_back(route.api.route);
        }
    }
    const http::Router router(std::move(routes));
    auto match = router.match(call.method, call.path, http::Role::operator_);
    if (!match) {
        return std::unexpected(http::to_error(match.error()));
    }
    const auto route = std::ranges::find_if(rows, [&](const AdminRoute* one) {
        return one->api.route.method == call.method &&
               one->api.route.pattern == match->route->pattern;
    });
    return RoutedCall{.route = *route,
                      .request = {.method = call.method,
                                  .path = call.path,
                                  .query = call.query,
                                  .parameters = std::move(match->parameters),
                                  .body = call.body.isNull() ? "" : to_json(call.body),
                                  .peer = {.name = "operator", .role = http::Role::operator_}}};
}

Result<Json::Value> call_coordinator(const ClusterFolder& folder, const AdminCall& call,
                                     const RoutedCall& routed) {
    constexpr std::chrono::seconds kAnswerTravels{2};
    const auto& route = routed.route->api.route;
    TRY(const auto coordinator, find_coordinator(folder));
    // A frozen coordinator must not be left with a change that it makes when it wakes up.
    TRY_VOID(check_coordinator_responds(coordinator));
    return ask_coordinator(coordinator,
                           {.method = call.method,
                            .target = http::make_target(call.path, call.query),
                            .body = routed.request.body,
                            .only_reads = call.method == "GET" || route.only_reads},
                           route.deadline + kAnswerTravels);
}

}  // namespace

Result<AdminCluster> direct_cluster(const ClusterChoice& choice) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    TRY(auto nodes, read_nodes(folder));
    TRY(auto agents, agents_of(folder));
    auto name = nodes.empty() ? choice.name : nodes.front().cluster;
    return AdminCluster{
        .name = std::move(name),
        .folder = folder,
        .nodes = std::move(nodes),
        .agents = std::move(agents),
        .document = [choice, folder] { return latest_known_document(choice, folder); }};
}

Result<Json::Value> call_admin(const ClusterChoice& choice, const AdminCall& call) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    TRY(const auto routed, route_call(call));
    const auto absence = coordinator_absence(folder);
    if (!absence) {
        return call_coordinator(folder, call, routed);
    }
    if (is_attached(folder) || (routed.route->needs_coordinator_state && runs_elsewhere(folder))) {
        return std::unexpected(*absence);
    }
    choice.on_acting_directly(*absence);
    TRY(const auto cluster, direct_cluster(choice));
    TRY_VOID(coordinator::check_query(routed.route->api.query, routed.request));
    TRY(auto direct, call_route(*routed.route, cluster, routed.request));
    return std::move(direct.body);
}

}  // namespace ballast::cli
