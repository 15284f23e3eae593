#include "coordinator/api/document_routes.hpp"

#include <json/json.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/document/protocol_version.hpp"
#include "common/document/secrets.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/agents/setting_rules.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/json_parts.hpp"
#include "coordinator/api/operation_requests.hpp"
#include "coordinator/api/revision_routes.hpp"
#include "coordinator/api/version_change.hpp"
#include "coordinator/operations/next_document.hpp"
#include "coordinator/plan/change_gate.hpp"
#include "coordinator/plan/document_change.hpp"
#include "coordinator/plan/document_steps.hpp"
#include "coordinator/plan/stray_rules.hpp"
#include "coordinator/plan/upgrade_notes.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;
using document::Document;
using http::Request;
using http::Response;

constexpr std::size_t kDocumentBody = std::size_t{512} << 10U;

// As a person would hand it in for this cluster.
std::expected<Document, Response> read_wanted(const std::string& text, const Document& present) {
    auto reading = document::read(text, "document", &present);
    if (!reading) {
        return std::unexpected(
            http::error_response(422, "INVALID_DOCUMENT", document::to_lines(reading.error())));
    }
    if (!reading->document.declared.empty()) {
        return std::unexpected(http::error_response(422, "INVALID_DOCUMENT",
                                                    "topics, users, acls and quotas are not part "
                                                    "of a revision; remove these keys, and send "
                                                    "them to PUT /v1/declarations"));
    }
    if (reading->document.name.empty()) {
        reading->document.name = present.name;
    }
    return at_rest(present, document::with_protocol_kept(present, std::move(reading->document)));
}

// One value of a change: null if the key is not set. Where the text of the change hides both values
// because one is a secret, this does too.
Json::Value changed_value(const std::string& value, const std::string& other) {
    if (value == "(default)" || value == "(none)" || value == "(no ACLs)") {
        return {};
    }
    return value == other || other == document::kSecretShown ? std::string(document::kSecretShown)
                                                             : value;
}

Json::Value change_answer(const DocumentChange& change, const Document& from, const Document& to,
                          const std::vector<DocumentStep>& steps) {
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
        entry["may_lose_records"] = difference.may_lose;
        entry["less_secure"] = difference.less_secure;
        entry["cuts_off"] = text_array(difference.cuts_off);
        out["changes"].append(entry);
    }
    out["nodes"] = text_array(change.nodes);
    for (const auto& note : upgrade_notes(from, to)) {
        out["notes"].append(note);
    }
    if (steps.size() > 1) {
        for (const auto& step : steps) {
            out["steps"].append(step.what);
        }
    }
    out["refused"] = Json::Value(Json::arrayValue);
    for (const auto& blocker : change.refused) {
        out["refused"].append(blocker.message);
    }
    return out;
}

// Adds the dynamic settings that an unfinished change has left, unless `wanted` replaces them
// anyway.
Document with_stray_settings(Document present, const Document& wanted, const ClusterView& view) {
    auto left = view.strays.settings;
    for (const auto& setting : changed_settings(present, wanted)) {
        left.erase(as_kafka_takes_it(setting).name);
    }
    for (const auto& [name, value] : left) {
        present.kafka.config[name] = value;
    }
    return present;
}

// Kafka is asked which settings brokers take while they run; where it does not answer, all restart.
net::awaitable<DocumentChange> change_to(ApiParts& parts, Document from, Document to) {
    const bool finalized =
        from.kafka.version == to.kafka.version || co_await is_upgrade_finalized(parts, to);
    co_await parts.catch_up();
    const auto view = parts.view() ? parts.view() : std::make_shared<const ClusterView>();
    from = with_stray_settings(std::move(from), to, *view);
    auto change = compare_documents(from, to, *view, finalized);
    add_strays(change, to, *view);
    const auto settings = changed_settings(from, to);
    if (!settings.empty() && parts.judge_settings) {
        if (const auto verdicts = co_await parts.judge_settings(settings)) {
            judge_change(change, *verdicts, *parts.view());
        }
    }
    co_return change;
}

net::awaitable<Response> get_document(ApiParts& parts, Request /*request*/) {
    const auto present = co_await parts.document();
    if (!present) {
        co_return http::error_response(present.error());
    }
    Json::Value out;
    out["revision"] = document::revision(*present);
    out["text"] = document::to_yaml(*present);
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
};

Result<DiffRequest> read_diff_request(const std::string& body) {
    TRY(const auto root, parse_json(body));
    const JsonView view(root);
    TRY_VOID(view.only({"document", "against"}));
    DiffRequest request;
    TRY(request.text, view.string("document"));
    TRY(request.against, read_against(root));
    return request;
}

net::awaitable<Response> post_diff(ApiParts& parts, Request request) {
    const auto asked = read_diff_request(request.body);
    if (!asked) {
        co_return http::error_response(asked.error());
    }
    if (auto refusal = co_await changed_meanwhile(parts, asked->against)) {
        co_return *std::move(refusal);
    }
    const auto present = co_await parts.document();
    if (!present) {
        co_return http::error_response(present.error());
    }
    const auto wanted = read_wanted(asked->text, *present);
    if (!wanted) {
        co_return wanted.error();
    }
    const auto change = co_await change_to(parts, *present, *wanted);
    auto answer =
        change_answer(change, *present, *wanted,
                      plan_documents(*present, *wanted, *parts.view(), parts.operations.book()));
    if (present->kafka.version != wanted->kafka.version) {
        const auto check = co_await check_running_cluster(parts, *present, *wanted);
        const auto missing = co_await find_missing_installations(parts, wanted->kafka.version);
        append_lines(answer, "refused", check.refusals);
        append_lines(answer, "notes", check.notes);
        append_lines(answer, "not_installed", missing);
    }
    co_return http::json_response(answer);
}

}  // namespace

std::vector<ApiOperation> make_document_rows(ApiParts& parts) {
    auto diff = document_row(parts, "POST", "/v1/diff", post_diff, "diff",
                             "Compares a cluster configuration with the current one and lists the "
                             "changes and the nodes that would restart",
                             "Diff");
    diff.body = "DiffRequest";
    diff.route.body_limit = kDocumentBody;
    return {document_row(parts, "GET", "/v1/document", get_document, "getClusterDocument",
                         "Returns the current cluster configuration", "ClusterDocument"),
            std::move(diff)};
}

net::awaitable<std::expected<OperationRequest, Response>> settle_document(ApiParts& parts,
                                                                          OperationRequest request,
                                                                          Asker asker) {
    auto& work = request.work;
    const auto& known = parts.operations.book().all();
    const auto same = std::ranges::find_if(known, [&](const Operation& operation) {
        return !request.key.empty() && operation.request_key == request.key;
    });
    if (same != known.end()) {  // asked for again, since the answer got lost
        request.work = same->work;
        request.progress_deadline = same->progress_deadline;
        co_return request;
    }
    if (auto refusal = co_await changed_meanwhile(parts, work.document.against)) {
        co_return std::unexpected(*std::move(refusal));
    }
    const auto present = co_await parts.document();
    if (!present) {
        co_return std::unexpected(http::error_response(present.error()));
    }
    const auto wanted = read_wanted(work.document.text, *present);
    if (!wanted) {
        co_return std::unexpected(wanted.error());
    }
    if (asker == Asker::person && parts.may_apply) {
        if (const auto may = co_await parts.may_apply(*wanted); !may) {
            co_return std::unexpected(http::error_response(may.error()));
        }
    }
    const auto change = co_await change_to(parts, *present, *wanted);
    if (!change.refused.empty()) {
        std::vector<std::string> blockers;
        for (const auto& blocker : change.refused) {
            blockers.push_back(blocker.message);
        }
        co_return std::unexpected(http::error_response(
            {ErrorKind::refused,
             "some of these changes cannot be applied while the cluster is running",
             "NOT_WHILE_IT_RUNS"},
            blockers));
    }
    const auto check = co_await check_running_cluster(parts, *present, *wanted);
    if (!check.refusals.empty()) {
        co_return std::unexpected(http::error_response(
            {ErrorKind::refused, join(check.refusals, "; "), "VERSION_REFUSES_CONFIG"}));
    }
    if (change.nodes.empty()) {
        co_return std::unexpected(http::error_response(
            {ErrorKind::refused, "the cluster already uses this configuration", "NOTHING_TO_DO"}));
    }
    if (auto confirmed =
            check_confirmed(change, {.loss = work.document.accepts_loss,
                                     .less_security = work.document.accepts_less_security});
        !confirmed) {
        auto error = std::move(confirmed).error();
        error.message += error.code == kMayLoseRecords
                             ? "; set /accept_loss to true to confirm it"
                             : "; set /accept_less_security to true to confirm it";
        co_return std::unexpected(http::error_response(error));
    }
    if (!change.settings.empty()) {
        constexpr std::chrono::seconds kTaken{30};
        work.kind = OperationKind::settings;
        work.document.settings = change.settings;
        request.progress_deadline = kTaken;
    }
    auto steps = plan_documents(*present, *wanted, *parts.view(), parts.operations.book());
    if (steps.size() == 1) {
        steps.front().nodes = change.nodes;
    }
    set_steps(work, *present, std::move(steps));
    co_return request;
}

}  // namespace ballast::coordinator
