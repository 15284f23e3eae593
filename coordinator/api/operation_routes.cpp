#include "coordinator/api/operation_routes.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <algorithm>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <utility>

#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/json_null.hpp"
#include "common/base/text.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/document_routes.hpp"
#include "coordinator/api/migration_routes.hpp"
#include "coordinator/api/operation_requests.hpp"
#include "coordinator/api/rebalance_routes.hpp"
#include "coordinator/api/revision_routes.hpp"
#include "coordinator/api/staged_routes.hpp"
#include "coordinator/operations/journal/moved_journal.hpp"
#include "coordinator/reconcile/member_goals.hpp"
#include "coordinator/store/kept_inventories.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;
using http::Request;
using http::Response;

constexpr std::chrono::milliseconds kWatchTick{250};
constexpr std::chrono::seconds kWatchKeepAlive{15};

api::Operation answer(const ApiParts& parts, const Operation& operation) {
    return answer_with_children(parts.operations.book(), operation, parts.operations.last_step(),
                                {parts.clock.steady(), parts.clock.wall()});
}

net::awaitable<Response> begin_and_answer(ApiParts& parts, OperationRequest wanted, Asker asker,
                                          std::string body = {}) {
    const bool names_none = wanted.work.kind == OperationKind::scale &&
                            is_null_member(parse_json(body).value_or(Json::Value()), "remove");
    const auto begun = co_await begin_operation(parts, std::move(wanted), asker, std::move(body));
    if (!begun) {
        co_return refusal_response(begun.error());
    }
    auto out = answer(parts, *begun);
    if (names_none && begun->staged && !begun->staged->goal.leaving.empty()) {
        out.warnings = api::Names{default_removal_warning(begun->staged->goal)};
    }
    co_return message_response(out, 201);
}

RowAnswer begin(ApiParts& parts, Request request) {
    auto wanted = parse_operation_request(request.body);
    if (!wanted) {
        co_return wanted.error();
    }
    CO_TRY_VOID(take_caller(request, *wanted));
    co_return co_await begin_and_answer(parts, *std::move(wanted), Asker::person,
                                        std::move(request.body));
}

Error no_such(const std::string& id) {
    return {ErrorKind::not_found, fmt::format("there is no operation {}", id), {}};
}

net::awaitable<Response> list(ApiParts& parts, Request /*request*/) {
    co_return message_response(operations_answer(parts.operations.book()));
}

net::awaitable<Response> copy_journal(ApiParts& parts, Request /*request*/) {
    const auto* const active = parts.operations.book().active();
    if (active != nullptr && acts(active->state)) {
        co_return http::error_response(
            {ErrorKind::refused,
             fmt::format("{0} is in progress; wait until it ends, or run `ballast operations pause "
                         "{0}` and wait until it is paused",
                         active->id),
             "OPERATION_ACTIVE"});
    }
    co_return http::json_response(co_await export_journal(parts));
}

// As RFC 7240 has it, a preference that is not understood is ignored.
std::chrono::seconds preferred_wait(const Request& request) {
    constexpr std::string_view kWait = "wait=";
    constexpr std::int64_t kLongest = 10;
    const auto prefer = request.headers.find("prefer");
    if (prefer == request.headers.end() || !prefer->second.starts_with(kWait)) {
        return {};
    }
    const auto seconds = parse_integer(prefer->second.substr(kWait.size()));
    return std::chrono::seconds{std::clamp<std::int64_t>(seconds.value_or(0), 0, kLongest)};
}

net::awaitable<Response> show(ApiParts& parts, Request request) {
    const auto& id = request.parameters["id"];
    const auto* const before = parts.operations.book().find(id);
    if (const auto wait = preferred_wait(request);
        before != nullptr && acts(before->state) && wait.count() > 0) {
        co_await parts.operations.await_news(wait);
    }
    const auto* const operation = parts.operations.book().find(id);
    co_return operation == nullptr ? http::error_response(no_such(id))
                                   : message_response(answer(parts, *operation));
}

RowAnswer show_inventory(ApiParts& parts, Request request) {
    const auto& id = request.parameters["id"];
    if (id != kBeforeMigration && parts.operations.book().find(id) == nullptr) {
        co_return http::error_response(no_such(id));
    }
    CO_TRY(auto text, co_await parts.inventory(id));
    co_return Response{.status = 200, .body = std::move(text)};
}

RowAnswer roll_back(ApiParts& parts, Request request) {
    auto wanted = parse_rollback_request(request.body);
    if (!wanted) {
        co_return wanted.error();
    }
    const auto& id = request.parameters["id"];
    CO_TRY(const auto text, co_await configuration_before(parts, id));
    wanted->work.document.text = text;
    wanted->reason = "rollback of " + id + (wanted->reason.empty() ? "" : ": " + wanted->reason);
    wanted->by = request.peer.name;
    wanted->is_session = request.peer.is_session;
    co_return co_await begin_and_answer(parts, *std::move(wanted), Asker::cluster);
}

template <OperationEvent event>
net::awaitable<Response> steer(ApiParts& parts, Request request) {
    const auto steered =
        co_await parts.operations.steer(request.parameters["id"], event, request.peer.name);
    co_return steered ? message_response(answer(parts, *steered))
                      : http::error_response(steered.error());
}

RowAnswer resume(ApiParts& parts, Request request) {
    CO_TRY_VOID(co_await check_upgrade_again(parts, request.parameters["id"]));
    co_return co_await steer<OperationEvent::resume>(parts, std::move(request));
}

// An event after each change, until the operation is over or the stream's time is.
net::awaitable<Result<void>> watch(ApiParts& parts, Request request, http::BodyWriter& body) {
    CO_TRY(const auto subscription, parts.events.subscribe());
    const auto id = request.parameters["id"];
    const auto ends = parts.clock.steady() + EventTimes{}.life;
    net::steady_timer timer(co_await net::this_coro::executor);
    std::string sent;
    auto last = parts.clock.steady();
    while (const auto* const operation = parts.operations.book().find(id)) {
        const bool over = is_over(operation->state);
        auto text = to_json(api::write(answer(parts, *operation)));
        if (text != sent) {
            CO_TRY_VOID(co_await body.write(fmt::format("event: operation\ndata: {}\n\n", text)));
            sent = std::move(text);
            last = parts.clock.steady();
        } else if (parts.clock.steady() - last >= kWatchKeepAlive) {
            CO_TRY_VOID(co_await body.write(": nothing new\n\n"));
            last = parts.clock.steady();
        }
        if (over || parts.clock.steady() >= ends) {
            co_return Result<void>{};
        }
        timer.expires_after(kWatchTick);
        const auto [code] = co_await timer.async_wait(net::as_tuple(net::use_awaitable));
        if (code) {
            co_return fail(ErrorKind::unreachable, "the event stream was closed");
        }
    }
    co_return std::unexpected(no_such(id));
}

// Whoever sees the cluster may see its operations.
ApiOperation row(ApiParts& parts, const char* method, const char* pattern, RowHandler handler,
                 const char* id, const char* summary, const char* schema) {
    auto operation = api_row(parts, method, pattern, handler, id, summary, schema);
    if (operation.route.method == "GET") {
        operation.route.least = http::Role::viewer;
        operation.refusals.clear();
    }
    return operation;
}

ApiOperation begin_row(ApiParts& parts) {
    auto operation = row(parts, "POST", "/v1/operations", answering<begin>, "beginOperation",
                         "Starts an operation, such as a rolling restart, a configuration change, "
                         "a rebalance, scaling, a migration or a CA rotation",
                         "Operation");
    operation.route.body_limit = kLargestRebalance;
    operation.body = "OperationRequest";
    operation.status = 201;
    operation.headers = {idempotency_header()};
    return operation;
}

ApiOperation show_row(ApiParts& parts) {
    auto operation =
        row(parts, "GET", "/v1/operations/{id}", show, "getOperation",
            "Returns an operation with its nodes, what it is waiting for, and its history",
            "Operation");
    operation.headers = {{.name = "prefer",
                          .description = "With `wait=N`, the answer for a running operation waits "
                                         "for its next progress, for up to N or 10 seconds."}};
    return operation;
}

ApiOperation watch_row(ApiParts& parts) {
    auto operation =
        row(parts, "GET", "/v1/operations/{id}/events", show, "watchOperation",
            "Streams an operation as server-sent events: one `operation` event at the start and "
            "one after each change, until the operation ends or for at most 15 minutes",
            "");
    operation.route.handler =
        http::StreamHandler([&parts](Request request, http::BodyWriter& body) {
            return watch(parts, std::move(request), body);
        });
    operation.route.content_type = "text/event-stream";
    operation.content_type = "text/event-stream";
    operation.refusals = {409};
    return operation;
}

ApiOperation journal_row(ApiParts& parts) {
    auto operation =
        row(parts, "GET", "/v1/journal", copy_journal, "copyJournal",
            "Exports the state that a coordinator on another host needs to take over", "Journal");
    operation.route.least = http::Role::operator_;  // documents may hold secrets
    operation.session_refusal = kSessionGetsNoCredential;
    operation.refusals = {409};
    return operation;
}

ApiOperation inventory_row(ApiParts& parts) {
    auto operation = row(
        parts, "GET", "/v1/operations/{id}/inventory", answering<show_inventory>, "getInventory",
        "Returns the topics, dynamic broker configuration, quotas and ACLs as they were before "
        "the operation",
        "Inventory");
    operation.route.least = http::Role::operator_;
    return operation;
}

ApiOperation rollback_row(ApiParts& parts) {
    auto operation = row(
        parts, "POST", "/v1/operations/{id}/rollback", answering<roll_back>, "rollBackOperation",
        "Starts an operation that restores the cluster configuration from before this operation",
        "Operation");
    operation.body = "RollbackRequest";
    operation.is_body_optional = true;
    operation.status = 201;
    return operation;
}

}  // namespace

Parameter idempotency_header() {
    return {.name = "idempotency-key",
            .description =
                "Repeating a request with the same key returns the existing operation "
                "instead of starting a new one. The same key with another body is refused."};
}

std::vector<ApiOperation> make_operation_rows(ApiParts& parts) {
    return {
        begin_row(parts),
        row(parts, "GET", "/v1/operations", list, "listOperations",
            "Lists the last 100 operations, newest first", "Operations"),
        show_row(parts),
        watch_row(parts),
        row(parts, "POST", "/v1/operations/{id}/pause", steer<OperationEvent::pause>,
            "pauseOperation", "Pauses an operation after the work in progress has finished",
            "Operation"),
        row(parts, "POST", "/v1/operations/{id}/resume", answering<resume>, "resumeOperation",
            "Resumes a paused or halted operation", "Operation"),
        row(parts, "POST", "/v1/operations/{id}/cancel", steer<OperationEvent::cancel>,
            "cancelOperation",
            "Cancels an operation. Restarts in progress finish first, and a rebalance moves its "
            "replicas back",
            "Operation"),
        rollback_row(parts),
        inventory_row(parts),
        make_rebalance_plan_row(parts),
        make_staged_plan_row(parts),
        journal_row(parts),
        make_migration_row(parts),
        make_comparison_row(parts),
    };
}

// Only while nothing was applied since: a person decides what else shall go.
net::awaitable<Result<std::string>> configuration_before(ApiParts& parts, std::string id) {
    const auto* const operation = parts.operations.book().find(id);
    if (operation == nullptr) {
        co_return std::unexpected(no_such(id));
    }
    if (operation->work.kind == OperationKind::migrate ||
        operation->work.kind == OperationKind::kraft_migration) {
        co_return fail(
            ErrorKind::refused,
            "a migration cannot be rolled back with this command; run `ballast migrate revert`",
            "NOTHING_TO_DO");
    }
    if (operation->staged && operation->staged->goal.configures) {
        co_return fail(
            ErrorKind::refused,
            id + " also changed the number of nodes, so it cannot be rolled back; find the earlier "
                 "configuration with `ballast revisions list`, and apply that",
            "NOTHING_TO_DO");
    }
    const auto change = operation->work.document;
    if (change.revision.empty()) {
        co_return fail(ErrorKind::refused, id + " did not change the cluster configuration",
                       "NOTHING_TO_DO");
    }
    const auto state = operation->state;
    CO_TRY(const auto present, co_await parts.document());
    if (!is_over(state)) {
        co_return fail(
            ErrorKind::refused,
            fmt::format("{0} is still in progress; run `ballast operations cancel {0}` first", id),
            "OPERATION_ACTIVE");
    }
    // One that was cancelled on its way may have come to a document in between, or to none.
    const auto text = document::to_yaml(present);
    if (document::revision(present) != change.revision && text != change.reached &&
        (state != OperationState::cancelled || text != change.before)) {
        co_return fail(
            ErrorKind::refused,
            fmt::format("the current cluster configuration is not the one that {} applied; run "
                        "`ballast operations list` to see what was applied since",
                        id),
            "CHANGED_SINCE");
    }
    co_return change.before;
}

// The cluster may have changed since an upgrade stopped. A node that is down is no reason to
// refuse.
net::awaitable<Result<void>> check_upgrade_again(ApiParts& parts, std::string id) {
    const auto* const operation = parts.operations.book().find(id);
    if (operation == nullptr || is_over(operation->state) ||
        operation->work.options.kafka_version.empty()) {
        co_return Result<void>();
    }
    CO_TRY(const auto check, co_await parts.check_upgrade(operation->work.options));

    for (const auto& blocker : check.blockers) {
        if (!blocker.unknown && blocker.code != "NOTHING_TO_DO" &&
            blocker.code != "CLIENT_ERRORS") {
            co_return fail(ErrorKind::refused, blocker.message, blocker.code);
        }
    }
    co_return Result<void>();
}

net::awaitable<Json::Value> export_journal(ApiParts& parts) {
    auto out = to_json_value(parts.operations.kept());
    const auto revisions =
        parts.revisions ? co_await parts.revisions() : Result<std::vector<Revision>>{};
    if (revisions) {
        out["revisions"] =
            json_array(*revisions, [](const auto& revision) { return to_json_value(revision); });
    }
    if (parts.record) {
        if (const auto record = co_await parts.record(Record::live_settings)) {
            out["live_settings"] = *record;
        }
        if (const auto record = co_await parts.record(Record::applied_declarations)) {
            out["applied_declarations"] = *record;
        }
    }
    co_return out;
}

Response refusal_response(const Refusal& refusal) {
    std::map<std::string, std::string> details;
    if (!refusal.operation.empty()) {
        details["operation"] = refusal.operation;
    }
    auto response = http::error_response(refusal.error, blocker_lines(refusal), details);
    response.status = refusal.error.kind == ErrorKind::invalid ? 422 : response.status;
    return response;
}

}  // namespace ballast::coordinator
