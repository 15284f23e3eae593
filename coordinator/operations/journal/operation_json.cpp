#include "coordinator/operations/journal/operation_json.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <array>
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/text.hpp"
#include "coordinator/operations/journal/roll_options_json.hpp"

namespace ballast::coordinator {
namespace {

Json::Value time_or_null(const std::optional<WallTime>& time) {
    return time ? Json::Value(to_rfc3339(*time, true)) : Json::Value();
}

Result<std::optional<WallTime>> read_time(const JsonView& view, const char* key) {
    if (!view.has(key)) {
        return std::nullopt;
    }
    TRY(const auto text, view.string(key));
    TRY(const auto time, parse_rfc3339(text));
    return time;
}

Json::Value to_value(const OperationNode& node) {
    return json_object({{"name", node.name},
                        {"role", std::string(to_string(node.role))},
                        {"turn", std::string(to_string(node.turn))},
                        {"command_id", node.command_id},
                        {"incarnation", node.incarnation},
                        {"tries", node.tries},
                        {"began", time_or_null(node.began)},
                        {"ended", time_or_null(node.ended)},
                        {"note", node.note}});
}

Result<OperationNode> read_node(const JsonView& view) {
    OperationNode node;
    TRY(node.name, view.string("name"));
    TRY(const auto role, view.string("role"));
    TRY(node.role, parse_role(role));
    TRY(const auto turn, view.string("turn"));
    node.turn = turn == to_string(Turn::waiting)   ? Turn::waiting
                : turn == to_string(Turn::in_hand) ? Turn::in_hand
                                                   : Turn::done;
    TRY(node.command_id, view.string("command_id"));
    TRY(node.incarnation, view.string("incarnation"));
    TRY(const auto tries, view.integer("tries"));
    node.tries = static_cast<std::uint32_t>(tries);
    TRY(node.began, read_time(view, "began"));
    TRY(node.ended, read_time(view, "ended"));
    TRY(node.note, view.string("note"));
    return node;
}

Result<OperationEntry> read_entry(const JsonView& view) {
    OperationEntry entry;
    TRY(const auto at, view.string("at"));
    TRY(entry.at, parse_rfc3339(at));
    TRY(entry.text, view.string("text"));
    return entry;
}

Result<void> read_lists(const JsonView& view, Operation& operation) {
    TRY(const auto nodes, view.objects("nodes"));
    for (const auto& node : nodes) {
        TRY(auto read, read_node(node));
        operation.nodes.push_back(std::move(read));
    }
    TRY(const auto history, view.objects("history"));
    for (const auto& entry : history) {
        TRY(auto read, read_entry(entry));
        operation.history.push_back(std::move(read));
    }
    return {};
}

void put_settings(const BrokerSettings& settings, const char* key, Json::Value& out) {
    for (const auto& setting : settings) {
        Json::Value entry;
        entry["name"] = setting.name;
        if (setting.value) {
            entry["value"] = *setting.value;
        }
        out[key].append(entry);
    }
}

Result<BrokerSettings> read_settings(const JsonView& document, const char* key) {
    BrokerSettings settings;
    TRY(const auto entries, document.objects(key));
    for (const auto& entry : entries) {
        BrokerSetting setting;
        TRY(setting.name, entry.string("name"));
        if (entry.has("value")) {
            TRY(setting.value, entry.string("value"));
        }
        settings.push_back(std::move(setting));
    }
    return settings;
}

void put_rollout(const SettingsRollout& rollout, Json::Value& out) {
    out["trial_node"] = rollout.trial_node;
    put_settings(rollout.tried, "tried", out);
    put_settings(rollout.previous, "previous", out);
    out["repair"] = rollout.is_repair;
    put_dynamic_settings(rollout.overrides, out);
    out["spread"] = rollout.has_spread;
    out["undoing"] = rollout.is_undoing;
    out["failure_code"] = rollout.failure_code;
    out["failure"] = rollout.failure;
    if (rollout.is_protective) {
        out["protective"] = true;
    }
    if (!rollout.replaced.empty()) {
        put_dynamic_settings(rollout.replaced, out["replaced"]);
    }
}

Result<SettingsRollout> read_rollout(const Json::Value& object) {
    const JsonView view(object, "/document/rollout");
    SettingsRollout rollout;
    TRY(rollout.trial_node, view.string("trial_node"));
    TRY(rollout.tried, read_settings(view, "tried"));
    TRY(rollout.previous, read_settings(view, "previous"));
    TRY(rollout.is_repair, view.boolean_or("repair", false));
    TRY(rollout.overrides, agent_api::read_dynamic_settings(object));
    TRY(rollout.has_spread, view.boolean_or("spread", false));
    TRY(rollout.is_undoing, view.boolean_or("undoing", false));
    TRY(rollout.failure_code, view.string("failure_code"));
    TRY(rollout.failure, view.string("failure"));
    TRY(rollout.is_protective, view.boolean_or("protective", false));
    if (view.has("replaced")) {
        TRY(rollout.replaced, agent_api::read_dynamic_settings(object["replaced"]));
    }
    return rollout;
}

// Only where there is more than one.
void put_steps(const NewDocument& document, Json::Value& out) {
    if (document.step == 1 && document.later.empty() && document.phase.empty()) {
        return;
    }
    out["step"] = document.step;
    out["what"] = document.what;
    if (!document.phase.empty()) {
        out["phase"] = document.phase;
    }
    out["reached"] = document.reached;
    out["later"] = Json::Value(Json::arrayValue);
    for (const auto& step : document.later) {
        Json::Value entry;
        entry["revision"] = step.revision;
        entry["text"] = step.text;
        entry["what"] = step.what;
        if (!step.phase.empty()) {
            entry["phase"] = step.phase;
        }
        entry["nodes"] = json_array(step.nodes);
        out["later"].append(entry);
    }
}

Result<void> read_steps(const JsonView& view, NewDocument& document) {
    if (!view.has("step")) {
        return {};
    }
    TRY(const auto step, view.integer("step"));
    document.step = static_cast<int>(step);
    TRY(document.what, view.string("what"));
    TRY(document.phase, view.string_or("phase", ""));
    TRY(document.reached, view.string("reached"));
    TRY(const auto later, view.objects("later"));
    for (const auto& entry : later) {
        DocumentStep next;
        TRY(next.revision, entry.string("revision"));
        TRY(next.text, entry.string("text"));
        TRY(next.what, entry.string("what"));
        TRY(next.phase, entry.string_or("phase", ""));
        TRY(next.nodes, entry.strings("nodes"));
        document.later.push_back(std::move(next));
    }
    return {};
}

constexpr std::array kErrorKeyLists{std::pair("blamed", &ClientCheck::blamed),
                                    std::pair("accepted", &ClientCheck::accepted),
                                    std::pair("suspects", &ClientCheck::suspects)};

void put_client_check(const ClientCheck& check, Json::Value& out) {
    out["passed"] = check.has_passed;
    if (check.is_repeated) {
        out["repeated"] = true;
    }
    for (const auto& [key, count] : check.earlier) {
        out["earlier"].append(json_object({{"error", key}, {"count", Json::Int64{count}}}));
    }
    for (const auto& [name, member] : kErrorKeyLists) {
        for (const auto& key : check.*member) {
            out[name].append(key);
        }
    }
}

Result<ClientCheck> read_client_check(const JsonView& view) {
    ClientCheck check;
    TRY(check.has_passed, view.boolean_or("passed", false));
    TRY(check.is_repeated, view.boolean_or("repeated", false));
    TRY(const auto earlier, view.objects("earlier"));
    for (const auto& entry : earlier) {
        TRY(const auto key, entry.string("error"));
        TRY(check.earlier[key], entry.integer("count"));
    }
    for (const auto& [name, member] : kErrorKeyLists) {
        TRY(const auto keys, view.strings(name));
        check.*member = {keys.begin(), keys.end()};
    }
    return check;
}

Result<RestOfFile> read_rest(const JsonView& view) {
    TRY(const auto accepted, view.strings("accepted"));
    RestOfFile rest{.accepted = {accepted.begin(), accepted.end()}};
    TRY(rest.configuration, view.string("configuration"));
    TRY(rest.has_declarations, view.boolean_or("has_declarations", false));
    if (view.has("declarations")) {
        TRY(rest.declarations, view.string("declarations"));
    }
    TRY(rest.replaced, view.string("replaced"));
    return rest;
}

// At first, only the reason told what the coordinator had started an operation for. Every
// journal and backup is read through here, and the next write stores the subject.
void migrate_subject(Operation& operation) {
    if (!operation.subject.empty()) {
        return;
    }
    const auto words = split(operation.reason, ' ');
    if (operation.by == "self-healing" && words.size() == 3) {  // "NODE is dead"
        operation.subject = fmt::format("heal {}", words[0]);
    } else if (operation.by == "declarations" && words.size() == 7) {
        // "topic NAME is declared with COUNT replicas"
        operation.subject = fmt::format("replicas {} {}", words[1], words[5]);
    }
}

Result<std::chrono::seconds> read_seconds(const JsonView& view, const char* key) {
    TRY(const auto count, view.integer(key));
    return std::chrono::seconds{count};
}

}  // namespace

Json::Value to_json_value(const Operation& operation) {
    Json::Value out;
    out["number"] = Json::UInt64{operation.number};
    out["id"] = operation.id;
    out["kind"] = std::string(to_string(operation.work.kind));
    out["reason"] = operation.reason;
    out["by"] = operation.by;
    out["request_key"] = operation.request_key;
    if (!operation.request_digest.empty()) {
        out["request_digest"] = operation.request_digest;
    }
    put_roll_options(operation.work.options, out["options"]);
    if (operation.work.kind == OperationKind::agent_upgrade) {
        out["options"]["binary"] = operation.work.agent.binary;
        out["options"]["sha256"] = operation.work.agent.sha256;
    }
    if (const auto& document = operation.work.document;
        !document.revision.empty() || document.rollout.is_repair) {
        out["document"]["revision"] = document.revision;
        out["document"]["text"] = document.text;
        out["document"]["before"] = document.before;
        put_settings(document.settings, "settings", out["document"]);
        if (document.rollout != SettingsRollout{}) {
            put_rollout(document.rollout, out["document"]["rollout"]);
        }
        put_steps(document, out["document"]);
    }
    if (operation.moves.all) {
        out["moves"] = to_json_value(operation.moves);
    }
    if (operation.handover != Handover{}) {
        out["handover"]["topics"] = moves_by_topic(operation.handover.reordered);
        out["handover"]["drained"] = operation.handover.is_drained;
        out["handover"]["revision"] = Json::Int64{operation.handover.revision};
    }
    if (operation.staged) {
        put_staged(*operation.staged, out);
    }
    if (operation.clients != ClientCheck{}) {
        put_client_check(operation.clients, out["client_check"]);
    }
    if (const auto& rest = operation.rest; rest != RestOfFile{}) {
        out["rest"] = json_object({{"configuration", rest.configuration},
                                   {"accepted", json_array(rest.accepted)},
                                   {"has_declarations", rest.has_declarations},
                                   {"declarations", or_null(rest.declarations)},
                                   {"replaced", rest.replaced}});
    }
    if (!operation.subject.empty()) {
        out["subject"] = operation.subject;
    }
    if (!operation.parent.empty()) {
        out["parent"] = operation.parent;
    }
    out["progress_deadline_seconds"] = Json::Int64{operation.progress_deadline.count()};
    out["state"] = std::string(to_string(operation.state));
    out["message"] = operation.message;
    out["code"] = operation.code;
    out["created"] = to_rfc3339(operation.created, true);
    out["ended"] = time_or_null(operation.ended);
    out["expected_seconds"] = Json::Int64{operation.expected.count()};
    out["expected_left_seconds"] = Json::Int64{operation.expected_left.count()};
    out["longest_wait_ms"] = Json::Int64{operation.longest_wait.count()};
    out["nodes"] = json_array(operation.nodes, [](const auto& node) { return to_value(node); });
    out["history"] = json_array(operation.history, [](const auto& entry) {
        return json_object({{"at", to_rfc3339(entry.at, true)}, {"text", entry.text}});
    });
    return out;
}

Result<Operation> read_operation(std::string_view json) {
    // The journal stores rows of any size, and one that cannot be read stops the coordinator.
    TRY(const auto root, parse_json(json, {.bytes = json.size()}));
    const JsonView view(root);
    Operation operation;
    TRY(const auto number, view.integer("number"));
    operation.number = static_cast<std::uint64_t>(number);
    TRY(const auto kind, view.string("kind"));
    const auto known_kind = parse_operation_kind(kind);
    if (!known_kind) {
        return fail(ErrorKind::invalid, fmt::format("/kind: unknown operation kind '{}'", kind));
    }
    operation.work.kind = *known_kind;
    TRY(operation.id, view.string("id"));
    TRY(operation.reason, view.string("reason"));
    TRY(operation.by, view.string("by"));
    TRY(operation.request_key, view.string("request_key"));
    TRY(operation.request_digest, view.string_or("request_digest", ""));
    TRY(const auto options, view.object("options"));
    TRY(operation.work.options, read_roll_options(root["options"]));
    TRY(operation.work.agent.binary, options.string_or("binary", ""));
    TRY(operation.work.agent.sha256, options.string_or("sha256", ""));
    if (view.has("document")) {
        TRY(const auto document, view.object("document"));
        TRY(operation.work.document.revision, document.string("revision"));
        TRY(operation.work.document.text, document.string("text"));
        TRY(operation.work.document.before, document.string("before"));
        TRY(operation.work.document.settings, read_settings(document, "settings"));
        if (document.has("rollout")) {
            TRY(operation.work.document.rollout, read_rollout(root["document"]["rollout"]));
        }
        TRY_VOID(read_steps(document, operation.work.document));
    }
    if (view.has("moves")) {
        TRY(operation.moves, read_moves(root["moves"]));
    }
    if (view.has("handover")) {
        TRY(const auto handover, view.object("handover"));
        TRY(operation.handover.reordered, read_moves_by_topic(root["handover"]));
        TRY(operation.handover.is_drained, handover.boolean_or("drained", false));
        TRY(operation.handover.revision, handover.integer_or("revision", 0));
    }
    if (has_stages(operation.work.kind)) {
        TRY(operation.staged, read_staged(root));
    }
    if (view.has("client_check")) {
        TRY(const auto check, view.object("client_check"));
        TRY(operation.clients, read_client_check(check));
    }
    if (view.has("rest")) {
        TRY(const auto rest, view.object("rest"));
        TRY(operation.rest, read_rest(rest));
    }
    TRY(operation.subject, view.string_or("subject", ""));
    migrate_subject(operation);
    TRY(operation.parent, view.string_or("parent", ""));
    TRY(operation.progress_deadline, read_seconds(view, "progress_deadline_seconds"));
    TRY(const auto state, view.string("state"));
    const auto known = parse_operation_state(state);
    if (!known) {
        return fail(ErrorKind::invalid, fmt::format("/state: unknown operation state '{}'", state));
    }
    operation.state = *known;
    TRY(operation.message, view.string("message"));
    TRY(operation.code, view.string_or("code", ""));
    TRY(const auto created, view.string("created"));
    TRY(operation.created, parse_rfc3339(created));
    TRY(operation.ended, read_time(view, "ended"));
    TRY(operation.expected, read_seconds(view, "expected_seconds"));
    TRY(operation.expected_left, read_seconds(view, "expected_left_seconds"));
    TRY(const auto longest_wait, view.integer_or("longest_wait_ms", 0));
    operation.longest_wait = std::chrono::milliseconds{longest_wait};
    TRY_VOID(read_lists(view, operation));
    return operation;
}

}  // namespace ballast::coordinator
