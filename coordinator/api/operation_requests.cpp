#include "coordinator/api/operation_requests.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <algorithm>
#include <limits>
#include <utility>

#include "common/agent_api/command.hpp"
#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "common/base/json_range.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"
#include "common/cluster/limits.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/api/rebalance_routes.hpp"
#include "coordinator/operations/journal/roll_options_json.hpp"
#include "coordinator/operations/kinds.hpp"

namespace ballast::coordinator {
namespace {

constexpr int kLeastDeadline = 30;
constexpr int kMostDeadline = 86'400;

std::unexpected<Error> wrong(std::string message) {
    return fail(ErrorKind::invalid, std::move(message));
}

Result<RollOptions> read_plan(const Json::Value& root) {
    const JsonView view(root);
    TRY_VOID(view.only({"kind", "role", "nodes", "max_parallel", "spare", "allow_unavailable",
                        "kafka_version", "allow_client_errors"}));
    TRY(const auto kind, view.string("kind"));
    return kind == "roll" ? read_roll_options(root)
                          : wrong("/kind: must be roll, the only kind that this route plans");
}

Result<void> check_members(const Json::Value& root, const Kind& kind) {
    if (!kind.instead.empty()) {
        return wrong(fmt::format("/kind: must be {}", kind.instead));
    }
    const auto known = split(kind.members, ' ');
    for (const auto& name : root.getMemberNames()) {
        if (name != "kind" && name != "reason" && std::ranges::count(known, name) == 0) {
            return wrong(fmt::format("/{}: unknown member", name));
        }
    }
    return {};
}

Result<AgentProgram> read_agent(const JsonView& view) {
    AgentProgram agent;
    TRY(agent.binary, view.string("binary"));
    if (!agent.binary.starts_with('/') || agent.binary.size() > kLongestPath ||
        !is_line(agent.binary)) {
        return wrong("/binary: must be an absolute path on the nodes' hosts");
    }
    TRY(agent.sha256, view.string("sha256"));
    const auto is_hex = [](char c) { return is_digit(c) || (c >= 'a' && c <= 'f'); };
    if (agent.sha256.size() != 64 || !std::ranges::all_of(agent.sha256, is_hex)) {
        return wrong(
            "/sha256: must be the SHA-256 of the binary, as 64 characters from 0-9 and a-f");
    }
    return agent;
}

Result<Work> read_work(const Json::Value& root) {
    const JsonView view(root);
    TRY(const auto name, view.string("kind"));
    const auto kind = parse_operation_kind(name);
    if (!kind) {
        return wrong("/kind: must be " + kind_names(false));
    }
    if (has_stages(*kind) && row_of(*kind).instead.empty()) {
        return Work{.kind = *kind, .options = {}};  // settle_staged() reads its members
    }
    TRY_VOID(check_members(root, row_of(*kind)));
    Work work{.kind = *kind, .options = {}};
    TRY(work.options, read_roll_options(root));
    if (*kind == OperationKind::apply) {
        TRY(work.document.text, view.string("document"));
        TRY(work.document.against, read_against(root));
    }
    if (!row_of(*kind).needs_nodes) {
        return work;
    }
    if (work.options.nodes.empty()) {
        return wrong("/nodes: must name at least one node");
    }
    work.options.max_parallel = 1;
    if (*kind == OperationKind::agent_upgrade) {
        TRY(work.agent, read_agent(view));
    }
    return work;
}

Result<std::chrono::seconds> read_deadline(const Json::Value& root, OperationKind kind) {
    const int least = kind == OperationKind::agent_upgrade ? 1 : kLeastDeadline;
    const auto seconds = integer_within(root["progress_deadline_seconds"], least, kMostDeadline);
    if (!seconds) {
        return wrong(fmt::format("/progress_deadline_seconds: must be an integer from {} to {}",
                                 least, kMostDeadline));
    }
    return std::chrono::seconds{*seconds};
}

Result<OperationRequest> read_operation_request(const Json::Value& root) {
    const JsonView view(root);
    OperationRequest request;
    TRY(request.work, read_work(root));
    request.subject = has_stages(request.work.kind) ? subject_of(root) : "";
    TRY(request.reason, read_reason(view));
    if (root.isMember("progress_deadline_seconds")) {
        TRY(request.progress_deadline, read_deadline(root, request.work.kind));
    }
    TRY(request.supersede, view.boolean_or("supersede", false));
    TRY(request.accepts_scale, view.boolean_or("accept_scale", false));
    TRY(request.accepts_metadata_changes, view.boolean_or("accept_metadata_changes", false));
    TRY(request.consent, guard::read_consent(root));
    if (request.work.kind == OperationKind::migrate) {
        const auto goal = parse_migration_goal(view.string("goal").value_or(""));
        if (!goal) {
            return wrong("/goal: must be kraft, revert or finalize");
        }
        request.goal = *goal;
    }
    if (request.work.kind == OperationKind::reset_dynamic) {
        TRY(request.reset_keys, view.strings("keys"));
        if (request.reset_keys.empty()) {
            return wrong("/keys: must name at least one setting");
        }
    }
    if (request.work.kind == OperationKind::rebalance) {
        TRY(request.rebalance, read_rebalance_options(root));
        TRY(request.moves.limit, read_move_limit(root["throttle"]));
    }
    return request;
}

Result<OperationRequest> read_rollback_request(const Json::Value& root) {
    TRY_VOID(api::read_request<api::RollbackRequest>(root));
    return read_apply_request(root);
}

// Only a rebalance may exceed the usual limit. The journal stores a bounded part of its plan, but
// all of a cluster configuration.
Result<Json::Value> parse_body(std::string_view body) {
    if (body.size() > JsonLimits{}.bytes) {
        auto root = parse_json(body, {.bytes = kLargestRebalance});
        if (!root || (root->isObject() && std::as_const(*root)["kind"] == "rebalance")) {
            return root;
        }
    }
    return parse_json(body);
}

template <class Read>
auto parse(std::string_view body, Read read)
    -> std::expected<typename std::invoke_result_t<Read, const Json::Value&>::value_type,
                     http::Response> {
    const auto root = parse_body(body);
    if (!root) {
        return std::unexpected(http::error_response(root.error()));
    }
    auto request = read(*root);
    if (!request) {
        return std::unexpected(http::error_response(422, "INVALID", request.error().message));
    }
    return *std::move(request);
}

}  // namespace

bool is_line(std::string_view text) {
    return is_valid_utf8(text) &&
           std::ranges::none_of(text, [](unsigned char c) { return c < 0x20 || c == 0x7F; });
}

Result<std::string> read_reason(const JsonView& view) {
    TRY(auto reason, view.string_or("reason", ""));
    if (utf8_length(reason) > agent_api::kLongestReason || !is_line(reason)) {
        return wrong(fmt::format("/reason: must be one line of at most {} characters",
                                 agent_api::kLongestReason));
    }
    return reason;
}

Result<int> read_against(const Json::Value& root) {
    if (!root.isMember("against")) {
        return 0;
    }
    const auto number = integer_within(root["against"], 1, std::numeric_limits<int>::max());
    return number ? Result<int>(static_cast<int>(*number))
                  : wrong("/against: must be a revision number");
}

std::expected<RollOptions, http::Response> parse_plan_request(std::string_view body) {
    return parse(body, read_plan);
}

std::expected<OperationRequest, http::Response> parse_operation_request(std::string_view body) {
    return parse(body, read_operation_request);
}

std::expected<OperationRequest, http::Response> parse_rollback_request(std::string_view body) {
    return parse(trim(body).empty() ? std::string_view("{}") : body, read_rollback_request);
}

Result<OperationRequest> read_apply_request(const Json::Value& root) {
    OperationRequest request{.work = {.kind = OperationKind::apply}};
    TRY(request.consent, guard::read_consent(root));
    request.work.options.policy = StopPolicy::of(request.consent);
    TRY(request.reason, read_reason(JsonView(root)));
    return request;
}

Result<void> take_caller(const http::Request& request, OperationRequest& wanted) {
    wanted.by = request.peer.name;
    wanted.is_session = request.peer.is_session;
    const auto key = request.headers.find("idempotency-key");
    if (key == request.headers.end()) {
        return {};
    }
    if (!is_name(key->second)) {
        return wrong("Idempotency-Key: must be 1 to 249 letters, digits or the characters ._-");
    }
    wanted.key = key->second;
    // The order of the members and the white space do not count.
    wanted.digest = sha256_hex(
        to_json(parse_json(request.body, {.bytes = request.body.size()}).value_or(Json::Value())));
    return {};
}

}  // namespace ballast::coordinator
