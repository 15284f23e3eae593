#include "coordinator/api/preview_routes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/document_routes.hpp"
#include "coordinator/api/operation_routes.hpp"
#include "coordinator/api/route_guards.hpp"
#include "coordinator/operations/drains/drained_brokers.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/reconcile/gate/gate_preview.hpp"
#include "coordinator/reconcile/maintenance_stages.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

Result<std::vector<std::string>> read_previewed_nodes(const std::string& body,
                                                      const ClusterView& view) {
    TRY(const auto root, parse_json(body));
    TRY(auto request, api::read_request<api::NodesPlanRequest>(root));
    auto& nodes = request.nodes;
    if (nodes.empty()) {
        return fail(ErrorKind::invalid, "/nodes: must name at least one node");
    }
    for (const auto& name : nodes) {
        if (find_node(view, name) == nullptr) {
            return fail(ErrorKind::not_found, fmt::format("there is no node {}", name));
        }
    }
    return nodes;
}

// A stop and a start both need the node's agent, which refuses them during a hold.
void add_agent_refusals(const ClusterView& view, const std::vector<std::string>& nodes,
                        Preview& preview) {
    for (const auto& name : nodes) {
        const auto* const node = find_node(view, name);
        if (node == nullptr || !is_fresh(view, node->heard)) {
            add_objection(
                preview,
                Objection{"NOT_KNOWN", fmt::format("the agent of {} is not responding", name)});
        } else if (node->on_hold) {
            add_objection(
                preview,
                Objection{"ON_HOLD",
                          fmt::format("{0} is on hold; run `ballast node release {0}`", name)});
        }
    }
    if (const auto current = check_state_current(view); !current) {
        add_objection(preview, current.error());
    }
}

net::awaitable<Preview> start_preview(ApiParts& parts, std::vector<std::string> nodes,
                                      http::Peer /*peer*/) {
    Preview preview{.object = join(nodes, ", ")};
    preview.summary.push_back(
        fmt::format("This starts {} with the data on the disks, if the pre-start checks pass.",
                    preview.object));
    add_agent_refusals(*parts.view(), nodes, preview);
    co_return preview;
}

net::awaitable<Preview> drain_preview(ApiParts& parts, std::vector<std::string> nodes,
                                      http::Peer peer) {
    Preview preview{.object = join(nodes, ", ")};
    preview.summary.push_back(
        fmt::format("This moves the leadership away from {}. A drained broker keeps running and "
                    "keeps its replicas, and it stays drained until you undrain it.",
                    preview.object));
    if (const auto may = co_await check_cordons(parts, nodes); !may) {
        add_refusal(may.error(), preview);
    }
    const auto wanted = asked_by(peer, {.kind = OperationKind::drain,
                                        .options = {.nodes = std::move(nodes), .max_parallel = 1}});
    add_unsafe_turns(parts, wanted, preview);
    add_obstacles(parts, wanted, {}, preview);
    co_return preview;
}

template <auto Make>
net::awaitable<http::Response> post_node_preview(ApiParts& parts, http::Request request) {
    co_await parts.catch_up();
    const auto view = parts.view();
    if (!view) {
        co_return no_view();
    }
    const auto nodes = read_previewed_nodes(request.body, *view);
    if (!nodes) {
        co_return http::error_response(nodes.error());
    }
    co_return message_response(api::PreviewAnswer{co_await Make(parts, *nodes, request.peer)});
}

std::string steering_effect(const Operation& operation, const Operation* child,
                            OperationEvent event) {
    const bool moves = operation.moves.all || (child != nullptr && child->moves.all);
    if (operation.work.kind == OperationKind::drain &&
        (event == OperationEvent::cancel ||
         (event == OperationEvent::resume && operation.code == kDrained))) {
        return fmt::format("This returns the leadership to {}.",
                           join(operation.work.options.nodes, ", "));
    }
    if (event == OperationEvent::resume) {
        return "The operation continues, with the same safety checks.";
    }
    if (event == OperationEvent::pause) {
        return moves ? "The partitions that are being copied finish, and then the operation waits."
                     : "The operation finishes its current step, and then waits.";
    }
    if (operation.work.kind == OperationKind::maintenance && operation.staged) {
        return fmt::format("The maintenance ends: {}.", cancel_consequence(*operation.staged));
    }
    return moves ? "The copies in progress are aborted, and the partitions that have moved in "
                   "this round move back where that is safe."
                 : "The operation ends as soon as that is safe. Restarts in progress finish first.";
}

template <OperationEvent Event>
net::awaitable<http::Response> post_steering_preview(ApiParts& parts, http::Request request) {
    const auto& id = request.parameters["id"];
    const auto checked =
        Event == OperationEvent::resume ? co_await check_upgrade_again(parts, id) : Result<void>();
    const auto& book = parts.operations.book();
    std::vector<Operation> involved;
    std::ranges::copy_if(book.all(), std::back_inserter(involved),
                         [&](const Operation& one) { return one.id == id || !is_over(one.state); });
    OperationBook trial(std::move(involved));
    const auto steered = trial.steer(id, Event, request.peer.name, parts.clock.wall());
    const auto* const operation = book.find(id);
    if (operation == nullptr) {
        co_return http::error_response(steered.error());
    }
    Preview preview{.object = "operation " + id};
    if (!checked || !steered) {
        add_objection(preview, checked ? steered.error() : checked.error());
    } else if ((*steered)->state == operation->state) {
        add_objection(preview, Objection{"NOTHING_TO_DO",
                                         fmt::format("{} is already {}", id,
                                                     to_lower(to_string(operation->state)))});
    } else {
        preview.summary.push_back(steering_effect(*operation, book.child_of(id), Event));
        if (!operation->parent.empty()) {
            preview.notes.push_back(fmt::format("This also applies to {}.", operation->parent));
        }
    }
    co_return message_response(api::PreviewAnswer{preview});
}

net::awaitable<http::Response> post_rollback_preview(ApiParts& parts, http::Request request) {
    const auto text = co_await configuration_before(parts, request.parameters["id"]);
    if (!text) {
        co_return http::error_response(text.error());
    }
    auto wanted = asked_by(request.peer, {.kind = OperationKind::apply});
    wanted.work.document.text = *text;
    co_return co_await diff_response(parts, {.request = std::move(wanted)}, Asker::cluster);
}

}  // namespace

Preview stop_preview(const ClusterView& view, const std::vector<std::string>& nodes,
                     const StopVerdict& verdict) {
    Preview preview{.object = join(nodes, ", ")};
    preview.summary.push_back(
        fmt::format("This shuts {} down gracefully. A stopped node keeps its data, and stays "
                    "stopped until somebody starts it.",
                    preview.object));
    for (const auto& cost : verdict.stop.costs) {
        preview.warnings.push_back(cost.message);
    }
    for (const auto& blocker : verdict.stop.blockers) {
        add_objection(preview,
                      Objection{blocker.code, blocker.message,
                                verdict.is_excusable ? row_of(Risk::unavailable).member : ""});
    }
    add_agent_refusals(view, nodes, preview);
    return preview;
}

std::vector<ApiOperation> make_preview_rows(ApiParts& parts) {
    const auto row = [&](const char* pattern, RowHandler handler, const char* id,
                         const char* summary, const char* schema = "PreviewAnswer") {
        auto made = document_row(parts, "POST", pattern, handler, id, summary, schema);
        made.body = made.route.pattern.contains("{id}") ? "" : "NodesPlanRequest";
        made.refusals = {404, 409};
        return made;
    };
    return {row("/v1/plan/drain", post_node_preview<drain_preview>, "planDrain",
                "Shows what a drain of brokers would do"),
            row("/v1/plan/start", post_node_preview<start_preview>, "planStart",
                "Shows what a start of nodes would do"),
            row("/v1/plan/operations/{id}/pause", post_steering_preview<OperationEvent::pause>,
                "planPause", "Shows what a pause of the operation would do"),
            row("/v1/plan/operations/{id}/resume", post_steering_preview<OperationEvent::resume>,
                "planResume", "Shows what resuming the operation would do"),
            row("/v1/plan/operations/{id}/cancel", post_steering_preview<OperationEvent::cancel>,
                "planCancel", "Shows what cancelling the operation would do"),
            row("/v1/plan/operations/{id}/rollback", post_rollback_preview, "planRollback",
                "Shows the changes and restarts of a rollback of the operation", "Diff")};
}

}  // namespace ballast::coordinator
