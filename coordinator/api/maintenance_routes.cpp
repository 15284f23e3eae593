#include "coordinator/api/maintenance_routes.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/admin/hosts/host_requests.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/operation_requests.hpp"
#include "coordinator/operations/journal/outdated.hpp"
#include "coordinator/platform/hosts/hosts_file.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/reconcile/maintenance_stages.hpp"
#include "coordinator/reconcile/reconcile.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

struct MaintenanceCall {
    std::string host;
    bool ends = false;
    std::string operation;  // The caller only asks how this one is doing.
    OperationRequest request;
    std::vector<std::string> nodes;
};

Result<MaintenanceCall> read_maintenance_call(const http::Request& request) {
    TRY(const auto root, parse_json(request.body));
    TRY(const auto body, api::read_request<api::MaintenanceRequest>(root));
    MaintenanceCall call{
        .host = body.host, .ends = body.action == "end", .operation = *body.operation};
    TRY(call.request.consent, guard::read_consent(root));
    TRY(call.request.reason, read_reason(JsonView(root)));
    if (!is_host_name(call.host)) {
        return fail(ErrorKind::invalid,
                    "/host: is not a host name; `ballast hosts` lists the hosts");
    }
    call.request.work.kind = OperationKind::maintenance;
    call.request.subject = "maintenance host=" + to_json(Json::Value(call.host));
    call.request.is_session = request.peer.is_session;
    return call;
}

// Returns the nodes of the host.
net::awaitable<Result<std::vector<std::string>>> check_host(ApiParts& parts,
                                                            const http::Request& request,
                                                            const MaintenanceCall& call,
                                                            bool is_host) {
    const auto check = [&](const ClusterFolder& folder) -> Result<std::vector<std::string>> {
        TRY_VOID(check_runs_on_hosts(folder));
        TRY(const auto host,
            is_host ? calling_host(folder, request.peer, call.host) : read_host(folder, call.host));
        TRY(const auto members, read_members(folder));
        return members_at(members, host.address);
    };
    Result<std::vector<std::string>> checked;
    CO_TRY_VOID(co_await parts.administer([&](const AdminCluster& cluster) {
        checked = check(cluster.folder);
        return std::string();
    }));
    co_return checked;
}

api::Maintenance waiting_answer(std::string message) {
    return {.state = "waiting", .message = std::move(message)};
}

api::Maintenance maintenance_answer(const Operation& operation) {
    const auto status = maintenance_status(operation);
    return {operation.id, status.state, status.message};
}

api::Maintenance wait_for_operation(const Operation& other) {
    auto message = other.work.kind == OperationKind::maintenance
                       ? fmt::format("waiting for host {}, which is in maintenance ({})",
                                     other.staged->goal.host, other.id)
                       : other.id + " must end first";
    if (is_stalled_maintenance(other)) {
        message += ": " + maintenance_status(other).message;
    }
    return waiting_answer(message);
}

// The caller repeats its request while something is in the way that passes by itself.
Result<api::Maintenance> wait_or_refuse(const OperationBook& book, const Refusal& refusal) {
    const auto& error = refusal.error;
    if (const auto* const other = book.find(refusal.operation)) {
        return wait_for_operation(*other);
    }
    if (error.code == kCannotSpareYet || error.code == "NOT_KNOWN") {
        return waiting_answer(error.message);
    }
    return std::unexpected(to_error(refusal));
}

net::awaitable<Result<api::Maintenance>> continue_maintenance(ApiParts& parts, std::string id,
                                                              const MaintenanceCall& call) {
    const auto& book = std::as_const(parts.operations).book();
    const MaintenanceRepeat repeat{call.request.by, call.ends, call.request.consent};
    CO_TRY_VOID(co_await parts.operations.change(id, [&](Operation& operation) {
        repeat_maintenance(operation, repeat, parts.clock.wall());
    }));
    if (const auto state = book.find(id)->state;
        state == OperationState::halted || state == OperationState::paused) {
        CO_TRY_VOID(co_await parts.operations.steer(id, OperationEvent::resume, call.request.by));
    }
    co_return maintenance_answer(*book.find(id));
}

net::awaitable<Result<api::Maintenance>> end_without_operation(ApiParts& parts,
                                                               MaintenanceCall call) {
    const auto& book = std::as_const(parts.operations).book();
    auto goal = leftover_goal(*parts.view(), book, call.host, call.nodes);
    if (!goal && goal.error().code == "NOTHING_TO_DO") {
        co_return api::Maintenance{.state = "ended", .message = goal.error().message};
    }
    if (!goal) {
        co_return wait_or_refuse(book, {.error = goal.error(), .blockers = {}, .operation = {}});
    }
    CO_TRY_VOID(check_may_act(OperationKind::maintenance, *parts.view()));
    call.request.staged = plan_stages(OperationKind::maintenance, *std::move(goal));
    const auto begun = co_await parts.operations.begin(std::move(call.request));
    co_return begun ? maintenance_answer(begun->operation) : wait_or_refuse(book, begun.error());
}

net::awaitable<Result<api::Maintenance>> change_maintenance(ApiParts& parts, http::Request request,
                                                            bool is_host) {
    CO_TRY(auto call, read_maintenance_call(request));
    CO_TRY_VOID(check_session_may(call.request, request.body));
    CO_TRY(call.nodes, co_await check_host(parts, request, call, is_host));
    call.request.by = is_host ? "host " + call.host : request.peer.name;
    const auto& book = std::as_const(parts.operations).book();
    if (!call.operation.empty()) {
        const auto* const known = book.find(call.operation);
        if (known == nullptr || !known->staged || known->staged->goal.host != call.host) {
            co_return fail(ErrorKind::not_found, "this host has no such maintenance");
        }
        if (call.ends || !is_queued_again(*known) || !is_over(known->state)) {
            co_return maintenance_answer(*known);
        }
    }
    if (const auto* const last = last_maintenance(book, call.host);
        last != nullptr && !is_over(last->state)) {
        // The administrator may be about to switch the host off.
        if (is_host && (last->by != call.request.by || last->state == OperationState::paused)) {
            co_return fail(ErrorKind::refused,
                           fmt::format("an administrator has started or paused {}, so the host "
                                       "cannot steer it; use a workstation",
                                       last->id),
                           "OPERATION_ACTIVE");
        }
        if (last->state == OperationState::cancelling ||
            (!call.ends && last->staged->goal.step == kMaintenanceEnds)) {
            co_return wait_for_operation(*last);
        }
        co_return co_await continue_maintenance(parts, last->id, call);
    }
    if (call.ends) {
        co_return co_await end_without_operation(parts, std::move(call));
    }
    // Unlike the gate, this costs nothing while several hosts wait for their turn.
    if (const auto* const other = book.obstacle_to(call.request)) {
        co_return wait_for_operation(*other);
    }
    if (const auto view = parts.view()) {
        if (const auto why = other_host_in_the_way(*view, book, call.host)) {
            co_return waiting_answer(*why);
        }
    }
    const auto begun =
        co_await begin_operation(parts, std::move(call.request), Asker::cluster, request.body);
    co_return begun ? maintenance_answer(*begun) : wait_or_refuse(book, begun.error());
}

template <bool is_host>
net::awaitable<http::Response> post_maintenance(ApiParts& parts, http::Request request) {
    const auto answer = co_await change_maintenance(parts, std::move(request), is_host);
    co_return answer ? message_response(*answer) : http::error_response(answer.error());
}

}  // namespace

std::vector<ApiOperation> make_maintenance_rows(ApiParts& parts) {
    std::vector rows{
        api_row(parts, "POST", "/v1/maintenance", post_maintenance<false>, "changeMaintenance",
                "Starts or ends the maintenance of a joined host, and reports how far that is",
                "Maintenance"),
        api_row(parts, "POST", "/v1/host/maintenance", post_maintenance<true>,
                "changeOwnMaintenance",
                "Starts or ends the maintenance of the calling host; needs its certificate",
                "Maintenance")};
    for (auto& row : rows) {
        row.body = "MaintenanceRequest";
        row.refusals = {404, 409};
        row.route.deadline = std::chrono::seconds{30};
    }
    // The handler authenticates the caller itself.
    rows.back().route.least = http::Role::none;
    rows.back().route.only_reads = true;
    return rows;
}

}  // namespace ballast::coordinator
