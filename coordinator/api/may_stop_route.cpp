#include "coordinator/api/may_stop_route.hpp"

#include <json/value.h>

#include "common/http/envelope.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/api/answers.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/route_guards.hpp"
#include "coordinator/operations/journal/roll_options_json.hpp"
#include "coordinator/plan/health/rack_failure.hpp"
#include "coordinator/platform/hosts/admin_files.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;
using HostRacks = std::map<std::string, std::string>;

// Only brokers report a rack. A host that cannot be looked up is left out, and so stays unknown.
net::awaitable<HostRacks> find_host_racks(ApiParts& parts) {
    const auto view = parts.view();
    HostRacks racks;
    if (view && view->own.deployment == Deployment::hosts) {
        (void)co_await parts.administer([&](const AdminCluster& cluster) {
            racks = racks_of_hosts(cluster.folder);
            return std::string();
        });
    } else if (view && view->own.deployment == Deployment::kubernetes) {
        const auto nodes = view->nodes;  // The view changes meanwhile.
        for (const auto& node : nodes) {
            if (node.role == Role::kafka) {
                continue;
            }
            if (const auto rack = co_await parts.rack_of(node.name); rack && !rack->empty()) {
                racks[node.address] = *rack;
            }
        }
    }
    co_return racks;
}

net::awaitable<http::Response> get_may_stop(ApiParts& parts, http::Request request) {
    const auto nodes = texts_of(request, "node");
    const auto rack = text_of(request, "rack");
    if (nodes.empty() == rack.empty()) {
        co_return http::error_response(
            {ErrorKind::invalid,
             nodes.empty() ? "the required parameter node is missing; pass it, or else rack"
                           : "pass either node or rack, not both",
             {}});
    }
    HostRacks hosts;
    if (!rack.empty()) {
        hosts = co_await find_host_racks(parts);
    }
    co_await parts.catch_up();
    const auto view = parts.view();
    if (!view) {
        co_return no_view();
    }
    const StopPolicy policy{.spare = static_cast<int>(integer_or(request, "spare", 0)),
                            .allow_unavailable = flag(request, "allow_unavailable")};
    auto answer =
        may_stop_answer(*view, {parts.clock.steady(), parts.clock.wall()},
                        rack.empty() ? may_stop(*view, nodes, policy)
                                     : may_lose_rack(*view, rack, std::move(hosts), policy));
    answer.rack = api::if_any(rack);
    co_return message_response(answer);
}

}  // namespace

ApiOperation make_may_stop_row(ApiParts& parts) {
    auto row = api_row(parts, "GET", "/v1/may-stop", get_may_stop, "mayStop",
                       "Checks whether the given nodes can be stopped safely now, all at the same "
                       "time, or whether the cluster tolerates the failure of a rack",
                       "MayStop");
    row.route.least = http::Role::viewer;
    row.needs_view = true;
    row.refusals = {};
    using enum ParameterType;
    row.query = {
        {.name = "node",
         .type = names,
         .description = "The name of a node. Repeat the parameter for each node. It is required "
                        "unless `rack` is given."},
        {.name = "rack", .type = text, .description = "A rack or zone whose nodes all fail."},
        {.name = "spare",
         .type = integer,
         .description = "The number of additional broker failures that every partition must "
                        "tolerate while the nodes are down.",
         .most = kMostSpare},
        {.name = "allow_unavailable",
         .type = boolean,
         .description =
             "Allow downtime for partitions that have too few replicas to tolerate any restart."}};
    return row;
}

}  // namespace ballast::coordinator
