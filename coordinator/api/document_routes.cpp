#include "coordinator/api/document_routes.hpp"

#include <json/json.h>

#include <algorithm>
#include <set>
#include <utility>

#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/text.hpp"
#include "common/document/members.hpp"
#include "common/document/protocol_version.hpp"
#include "common/document/secrets.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/agents/setting_rules.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/json_parts.hpp"
#include "coordinator/api/operation_requests.hpp"
#include "coordinator/api/operation_routes.hpp"
#include "coordinator/api/preview_routes.hpp"
#include "coordinator/api/revision_routes.hpp"
#include "coordinator/api/route_guards.hpp"
#include "coordinator/api/staged_routes.hpp"
#include "coordinator/operations/restarts/next_document.hpp"
#include "coordinator/plan/changes/change_gate.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/plan/changes/document_steps.hpp"
#include "coordinator/plan/changes/upgrade_notes.hpp"
#include "coordinator/plan/health/failing_nodes.hpp"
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
using document::Document;
using http::Request;
using http::Response;

// One value of a change: null if the key is not set. Where the text of the change hides both values
// because one is a secret, this does too.
Json::Value changed_value(const std::string& value, const std::string& other) {
    if (value == "(default)" || value == "(none)" || value == "(no ACLs)") {
        return {};
    }
    return value == other || other == document::kSecretShown ? std::string(document::kSecretShown)
                                                             : value;
}

// A change of dynamic settings starts only the nodes that keep failing.
std::vector<std::string> restarted_nodes(const DocumentChange& change,
                                         const std::vector<DocumentStep>& steps,
                                         const ClusterView& view) {
    std::set<std::string> affected(change.nodes.begin(), change.nodes.end());
    if (steps.size() > 1) {
        for (const auto& step : steps) {
            affected.insert(step.nodes.begin(), step.nodes.end());
        }
    }
    std::vector<std::string> names;
    for (const auto& node : view.nodes) {
        if (change.refused.empty() && affected.contains(node.name) &&
            (!change.restarts_nothing() || is_failing(view, node))) {
            names.push_back(node.name);
        }
    }
    return names;
}

Json::Value change_answer(const DocumentChange& change, const Document& from, const Document& to,
                          const std::vector<DocumentStep>& steps, const ClusterView& view) {
    Json::Value out;
    out["against"] = document::revision(from);
    out["revision"] = document::revision(to);
    out["changes"] = Json::Value(Json::arrayValue);
    for (const auto& difference : change.differences) {
        Json::Value entry;
        entry["what"] = difference.what;
        entry["key"] = difference.parts.key;
        entry["old"] = changed_value(difference.parts.before, difference.parts.after);
        entry["new"] = changed_value(difference.parts.after, difference.parts.before);
        entry["restarts"] = difference.restarts;
        if (difference.restarts == "kafka" && to.controllers.replicas > 0 &&
            is_for_controllers(difference.parts.key)) {
            entry["restarts_controllers"] = true;
        }
        entry["may_lose_records"] = difference.may_lose;
        entry["less_secure"] = difference.less_secure;
        entry["cuts_off"] = text_array(difference.cuts_off);
        out["changes"].append(entry);
    }
    out["nodes"] = text_array(change.nodes);
    out["restarted_nodes"] = text_array(restarted_nodes(change, steps, view));
    for (const auto& note : upgrade_notes(from, to)) {
        out["notes"].append(note);
    }
    if (steps.size() > 1) {
        for (const auto& step : steps) {
            out["steps"].append(step.what);
        }
    }
    out["refused"] = json_array(change.refused, &Blocker::message);
    return out;
}

net::awaitable<Response> get_document(ApiParts& parts, Request request) {
    const auto present = co_await parts.document();
    if (!present) {
        co_return http::error_response(present.error());
    }
    Json::Value out;
    out["revision"] = document::revision(*present);
    out["text"] = document::to_yaml(*present);
    if (const auto may = check_may_read(parts.access, request, out["text"].asString()); !may) {
        co_return http::error_response(may.error());
    }
    if (parts.revisions) {
        if (const auto revisions = co_await parts.revisions()) {
            out["number"] = revisions->back().number;
        }
    }
    co_return http::json_response(out);
}

void append_lines(Json::Value& answer, const char* member, const std::vector<std::string>& lines) {
    for (const auto& line : lines) {
        answer[member].append(line);
    }
}

struct DiffRequest {
    std::string text;
    int against = 0;
    bool accepts_scale = false;
};

Result<DiffRequest> read_diff_request(const std::string& body) {
    TRY(const auto root, parse_json(body));
    const JsonView view(root);
    TRY_VOID(view.only({"document", "against", "accept_scale"}));
    DiffRequest request;
    TRY(request.text, view.string("document"));
    TRY(request.against, read_against(root));
    TRY(request.accepts_scale, view.boolean_or("accept_scale", false));
    return request;
}

net::awaitable<Response> post_diff(ApiParts& parts, Request request) {
    const auto asked = read_diff_request(request.body);
    if (!asked) {
        co_return http::error_response(asked.error());
    }
    auto wanted = asked_by(request.peer, {.kind = OperationKind::apply});
    wanted.work.document.text = asked->text;
    wanted.work.document.against = asked->against;
    wanted.accepts_scale = asked->accepts_scale;
    co_return co_await diff_response(parts, std::move(wanted), Asker::person);
}

net::awaitable<void> add_scaling(ApiParts& parts, bool is_session, Role role, int replicas,
                                 Preview& preview) {
    const OperationRequest wanted{.work = {.kind = OperationKind::scale}, .is_session = is_session};
    auto plan = co_await staged_plan_answer(parts, wanted, scale_body(role, replicas));
    if (plan && std::as_const(*plan)["refusal"]["code"] == "NOT_SAFE") {
        // review_as_scale() has found that the request passes if it accepts the downtime.
        (*plan)["preview"]["refusals"][0]["option"] = "allow_unavailable";
    }
    if (!plan) {
        preview.refuse(plan.error());
        co_return;
    }
    const auto scaling = preview_from_json((*plan)["preview"]);
    preview.object = scaling.object;
    preview.append(scaling);
    if (!(*plan)["goal"]["leaving"].empty()) {
        preview.require_confirmation("This change removes nodes from the cluster.");
    }
}

}  // namespace

net::awaitable<Response> diff_response(ApiParts& parts, OperationRequest request, Asker asker) {
    auto reviewed = co_await review_change(parts, request.work.document.text,
                                           request.work.document.against, asker);
    if (!reviewed) {
        co_return refusal_response(reviewed.error());
    }
    const auto& [present, wanted, change, base, scaled, warnings, client_errors] = *reviewed;
    std::vector<std::string> notes;
    if (scaled && request.accepts_scale) {
        notes = co_await review_as_scale(parts, *reviewed, *scaled);
    }
    auto answer = change_answer(
        change, present, wanted,
        plan_documents(present, wanted, *parts.view(), parts.operations.book()), *parts.view());
    append_lines(answer, "notes", notes);
    append_lines(answer, "warnings", change.warnings);
    append_lines(answer, "notes", co_await find_principal_notes(parts, present, wanted));
    append_lines(answer, "client_errors", client_errors);
    if (const auto effect = irreversible_step(change); !effect.empty()) {
        answer["irreversible"] = effect;
    }
    for (const auto& warning : warnings) {
        answer["validation_warnings"].append(document::to_string(warning));
    }
    if (scaled) {
        answer["scale"]["role"] = std::string(to_string(*scaled));
        answer["scale"]["replicas"] = replicas_of(wanted, *scaled);
    }
    if (base) {
        answer["base"]["current"] = base->revision.current;
        answer["base"]["overwritten"] =
            text_array(base->overwritten.value_or(std::vector<std::string>()));
        answer["base"]["not_compared"] = base->overwritten ? "" : base->overwritten.error().message;
    }
    if (present.kafka.version != wanted.kafka.version) {
        const auto check = co_await check_running_cluster(parts, present, wanted);
        const auto missing = co_await find_missing_installations(parts, wanted.kafka.version);
        append_lines(answer, "refused", check.refusals);
        append_lines(answer, "notes", check.notes);
        append_lines(answer, "not_installed", missing);
    }
    auto preview = diff_preview(answer);
    if (scaled && request.accepts_scale && change.refused.empty()) {
        co_await add_scaling(parts, request.is_session, *scaled, replicas_of(wanted, *scaled),
                             preview);
    } else {
        co_await complete_change_preview(parts, *reviewed, std::move(request), asker, preview);
    }
    co_return preview_response(preview, std::move(answer));
}

std::vector<ApiOperation> make_document_rows(ApiParts& parts) {
    auto diff = document_row(parts, "POST", "/v1/diff", post_diff, "diff",
                             "Compares a cluster configuration with the current one and lists the "
                             "changes and the nodes that would restart",
                             "Diff");
    diff.body = "DiffRequest";
    diff.route.body_limit = JsonLimits{}.bytes;  // The handler parses no more than this.
    return {document_row(parts, "GET", "/v1/document", get_document, "getClusterDocument",
                         "Returns the current cluster configuration", "ClusterDocument"),
            std::move(diff)};
}

}  // namespace ballast::coordinator
