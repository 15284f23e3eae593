#include "coordinator/api/document_routes.hpp"

#include <json/json.h>

#include <algorithm>
#include <set>
#include <utility>

#include <tuple>
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/document/members.hpp"
#include "common/document/protocol_version.hpp"
#include "common/document/secrets.hpp"
#include "coordinator/admin/declared/declared_state.hpp"
#include "coordinator/agents/setting_rules.hpp"
#include "coordinator/api/answers.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/operation_requests.hpp"
#include "coordinator/api/operation_routes.hpp"
#include "coordinator/api/revision_routes.hpp"
#include "coordinator/api/route_guards.hpp"
#include "coordinator/api/staged_routes.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/plan/changes/document_steps.hpp"
#include "coordinator/plan/health/stray_rules.hpp"
#include "coordinator/preview/plan_previews.hpp"
#include "coordinator/reconcile/gate/cluster_review.hpp"
#include "coordinator/reconcile/gate/configuration_gate.hpp"
#include "coordinator/reconcile/gate/gate_preview.hpp"
#include "coordinator/reconcile/gate/staged_gate.hpp"
#include "coordinator/reconcile/gate/version_change.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;
using http::Request;
using http::Response;

// A file has a configuration and declarations, each up to the limit of its own route.
constexpr std::size_t kLargestFile = std::size_t{4} << 20U;

template <class Message>
Result<Message> read_file_body(const Result<Json::Value>& parsed) {
    TRY_VOID(parsed);
    const auto& root = *parsed;
    if (root.isObject()) {
        TRY_VOID(read_against(root));
    }
    return api::read_request<Message>(root);
}

net::awaitable<api::Maybe<std::int64_t>> current_revision(ApiParts& parts) {
    const auto revisions = parts.revisions ? co_await parts.revisions() : std::vector<Revision>();
    co_return revisions && !revisions->empty() ? api::Maybe<std::int64_t>(revisions->back().number)
                                               : std::nullopt;
}

RowAnswer get_document(ApiParts& parts, Request request) {
    CO_TRY(const auto present, co_await parts.document());
    api::ClusterDocument answer{.revision = document::revision(present),
                                .text = document::to_yaml(present)};
    CO_TRY_VOID(check_may_read(parts.access, request, answer.text));
    answer.number = co_await current_revision(parts);
    co_return message_response(answer);
}

template <bool IsFile>
RowAnswer post_diff(ApiParts& parts, Request request) {
    CO_TRY(const auto body,
           read_file_body<api::DiffRequest>(parse_json(request.body, {.bytes = kLargestFile})));
    Gated<FileParts> file =
        FileParts{.request = asked_by(request.peer, {.kind = OperationKind::apply})};
    file->request.work.document = {.text = body.document,
                                   .against = static_cast<int>(*body.against)};
    file->request.accepts_scale = *body.accept_scale;
    if (IsFile) {
        file = co_await split_file(parts, file->request, *body.against_declarations);
    }
    co_return file ? co_await diff_response(parts, *std::move(file), Asker::person, *body.validate)
                   : refusal_response(file.error());
}

net::awaitable<Gated<api::FileResult>> apply_requested_file(ApiParts& parts,
                                                            const Request& request) {
    const auto read = [&]() -> Result<std::pair<OperationRequest, std::string>> {
        const auto root = parse_json(request.body, {.bytes = kLargestFile});
        TRY(const auto body, read_file_body<api::FileRequest>(root));
        TRY(auto wanted, read_apply_request(*root));
        TRY_VOID(take_caller(request, wanted));
        wanted.work.document = {.text = body.document, .against = static_cast<int>(*body.against)};
        wanted.supersede = *body.supersede;
        return std::pair(std::move(wanted), *body.against_declarations);
    }();
    if (!read) {
        co_return refused(read.error());
    }
    CO_TRY(const auto applied, co_await apply_file(parts, read->first, read->second));
    api::FileResult result{.declarations = applied.declarations};
    if (applied.operation) {
        const auto& book = parts.operations.book();
        const auto* const latest = book.find(applied.operation->id);
        result.operation = answer_with_children(
            book, latest == nullptr ? *applied.operation : *latest, parts.operations.last_step(),
            {parts.clock.steady(), parts.clock.wall()});
    }
    co_return result;
}

net::awaitable<Response> post_file(ApiParts& parts, Request request) {
    const auto result = co_await apply_requested_file(parts, request);
    co_return result ? message_response(*result) : refusal_response(result.error());
}

net::awaitable<Response> post_reset_plan(ApiParts& parts, Request request) {
    const auto wanted = parse_operation_request(request.body);
    if (!wanted) {
        co_return wanted.error();
    }
    const auto reset = co_await plan_dynamic_reset(parts, wanted->reset_keys);
    if (!reset) {
        co_return refusal_response(reset.error());
    }
    auto preview = diff_preview(diff_of(reset->plan, *parts.view(), parts.operations.book()),
                                co_await with_amounts(parts, reset->plan.effects));
    add_obstacles(parts, asked_by(request.peer, {.kind = OperationKind::reset_dynamic}), {},
                  preview);
    co_return message_response(api::PreviewAnswer{std::move(preview)});
}

void append_lines(api::Names& lines, const api::Names& more) {
    lines.insert(lines.end(), more.begin(), more.end());
}

// Adds the plan of the scaling to the answer, and returns its preview.
net::awaitable<Preview> add_scaling(ApiParts& parts, const ChangePlan& plan, bool is_session,
                                    api::Diff& diff) {
    const auto& scaling = *plan.scaling;
    const OperationRequest wanted{
        .work = {.kind = OperationKind::scale},
        .is_session = is_session,
        .rest = {.configuration = plan.configures() ? to_yaml(plan.wanted) : ""}};
    auto answer =
        co_await staged_plan_answer(parts, wanted, scale_body(scaling.role, scaling.replicas));
    if (const auto* const earlier = parts.operations.book().find(plan.continues);
        earlier != nullptr && answer) {
        diff.scale.edit().plan = api::StagedPlan{
            .goal = plan_message(OperationKind::scale, {earlier->staged->goal}).goal,
            .details = answer->details,
            .node_control = answer->node_control};
        co_return Preview{
            .summary = {fmt::format("This continues {}, which has the same goal.", earlier->id)}};
    }
    const bool is_unsafe = answer && *answer->refusal->code == "NOT_SAFE";
    const Objection downtime{"NOT_SAFE", is_unsafe ? *answer->refusal->message : "",
                             row_of(Risk::unavailable).member};
    if (is_unsafe) {
        answer = co_await staged_plan_answer(
            parts, {.work = wanted.work, .consent = {.unavailable = true}, .rest = wanted.rest},
            scale_body(scaling.role, scaling.replicas));
    }
    if (!answer || answer->refusal.is_set()) {
        diff.refused.push_back(
            fmt::format("{}: {}", scaling.difference.parts.key,
                        answer ? *answer->refusal->message : answer.error().message));
        diff.changes.front().restarts.clear();
        co_return Preview();
    }
    auto preview = *std::exchange(answer->preview, {});
    if (is_unsafe) {
        add_objection(preview, downtime);
    }
    diff.scale.edit().plan = *std::move(answer);
    co_return preview;
}

}  // namespace

net::awaitable<Response> diff_response(ApiParts& parts, FileParts file, Asker asker,
                                       bool validates) {
    const auto& request = file.request;
    // A revision that is applied from here on makes the request for this plan fail.
    const auto revision = co_await current_revision(parts);
    auto plan = co_await plan_change(parts, request, asker);
    if (!plan) {
        co_return refusal_response(plan.error());
    }
    const auto& [present, wanted] = std::tie(plan->present, plan->wanted);
    plan->warnings = request.is_file ? file.warnings : plan->warnings;
    auto diff = diff_of(*plan, *parts.view(), parts.operations.book());
    append_lines(diff.notes.edit(), co_await find_principal_notes(parts, present, wanted));
    if (present.kafka.version != wanted.kafka.version) {
        const auto check = co_await check_running_cluster(parts, present, wanted);
        append_lines(diff.refused, check.refusals);
        append_lines(diff.notes.edit(), check.notes);
        diff.not_installed =
            api::if_any(co_await find_missing_installations(parts, wanted.kafka.version));
    }
    const auto scaling =
        plan->scales ? co_await add_scaling(parts, *plan, request.is_session, diff) : Preview();
    if (file.declared) {
        add_declarations(diff, file.stored, *file.declared,
                         co_await plan_declarations(parts, *file.declared, validates));
    }
    auto preview = diff_preview(diff, co_await with_amounts(parts, plan->effects));
    preview.object = "cluster " + parts.view()->cluster;
    if (!scaling.steps.empty() && !preview.steps.empty()) {  // The stages are the steps then.
        append_lines(preview.notes, std::exchange(preview.steps, {}));
    }
    add_part(preview, scaling);
    if (!file.allowed) {
        preview.notes.push_back(file.allowed.error().message);
    }
    if (const auto current = check_base(parts, *plan, request.work.document.against); !current) {
        add_refusal(current.error(), preview);
    } else if (request.is_file) {
        diff.based_on = api::FileBase{revision, digest_of(file.stored)};
    }
    if (plan->configures()) {
        co_await add_verdict_on_settings(parts, *plan, request, asker, preview);
    }
    diff.preview = std::move(preview);
    co_return message_response(diff);
}

std::vector<ApiOperation> make_document_rows(ApiParts& parts) {
    auto diff = document_row(parts, "POST", "/v1/diff", answering<post_diff<false>>, "diff",
                             "Compares a cluster configuration with the current one and lists the "
                             "changes and the nodes that would restart",
                             "Diff");
    diff.route.body_limit = JsonLimits{}.bytes;
    auto plan =
        document_row(parts, "POST", "/v1/plan/apply", answering<post_diff<true>>, "planApply",
                     "Shows what a whole cluster.yaml would change: its settings, the number of "
                     "nodes and its declarations",
                     "Diff");
    plan.body = diff.body = "DiffRequest";
    auto apply = api_row(
        parts, "POST", "/v1/apply", post_file, "apply",
        "Applies a whole cluster.yaml: its settings, the number of nodes and its declarations",
        "FileResult");
    apply.body = "FileRequest";
    apply.headers = {idempotency_header()};
    for (auto* const row : {&plan, &apply}) {
        row->session_refusal = kSessionGetsNoCredential;  // Declarations use passwords.
        row->route.body_limit = kLargestFile;
        row->route.deadline = std::chrono::minutes{5};
    }
    auto reset =
        document_row(parts, "POST", "/v1/plan/drift/reset", post_reset_plan, "planDriftReset",
                     "Shows what the removal of dynamic broker settings would do", "PreviewAnswer");
    reset.body = "ResetDynamicRequest";
    return {
        document_row(parts, "GET", "/v1/document", answering<get_document>, "getClusterDocument",
                     "Returns the current cluster configuration", "ClusterDocument"),
        std::move(diff), std::move(plan), std::move(apply), std::move(reset)};
}

}  // namespace ballast::coordinator
