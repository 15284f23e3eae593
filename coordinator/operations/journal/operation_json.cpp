#include "coordinator/operations/journal/operation_json.hpp"

#include <fmt/format.h>

#include "common/agent_api/members.hpp"
#include "common/base/text.hpp"
#include "coordinator/operations/journal/roll_options_json.hpp"

namespace ballast::coordinator {

using agent_api::as_word;
using agent_api::Converted;
using agent_api::in_millis;

namespace {

Turn parse_turn(std::string_view word) {
    return word == to_string(Turn::waiting)   ? Turn::waiting
           : word == to_string(Turn::in_hand) ? Turn::in_hand
                                              : Turn::done;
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

}  // namespace

void members(auto& json, OperationNode& node) {
    json.required("name", node.name);
    json.required("role", as_word(node.role, parse_role));
    json.required("turn", as_word(node.turn, parse_turn));
    json.required("command_id", node.command_id);
    json.required("incarnation", node.incarnation);
    json.required("tries", node.tries);
    json("began", in_millis(node.began));
    json("ended", in_millis(node.ended));
    json.required("note", node.note);
}

void members(auto& json, OperationEntry& entry) {
    json.required("at", in_millis(entry.at));
    json.required("text", entry.text);
}

void members(auto& json, BrokerSetting& setting) {
    json.required("name", setting.name);
    json.if_any("value", setting.value);
}

void members(auto& json, SettingsRollout& rollout) {
    using agent_api::put_dynamic_settings;
    using agent_api::read_dynamic_settings;
    json.required("trial_node", rollout.trial_node);
    json.if_any("tried", rollout.tried);
    json.if_any("previous", rollout.previous);
    json("repair", rollout.is_repair);
    json.delegate(rollout.overrides, put_dynamic_settings, read_dynamic_settings);
    json("spread", rollout.has_spread);
    json("undoing", rollout.is_undoing);
    json.required("failure_code", rollout.failure_code);
    json.required("failure", rollout.failure);
    json.if_any("protective", rollout.is_protective);
    if (json.has("replaced", !rollout.replaced.empty())) {
        json.object("replaced", [&](auto& replaced) {
            replaced.delegate(rollout.replaced, put_dynamic_settings, read_dynamic_settings);
        });
    }
}

void members(auto& json, DocumentStep& step) {
    json.required("revision", step.revision);
    json.required("text", step.text);
    json.required("what", step.what);
    json.if_any("phase", step.phase);
    json("nodes", step.nodes);
}

void members(auto& json, NewDocument& document) {
    json.required("revision", document.revision);
    json.required("text", document.text);
    json.required("before", document.before);
    json.if_any("settings", document.settings);
    json.if_any("rollout", document.rollout);
    // Only where there is more than one.
    if (json.has("step",
                 document.step != 1 || !document.later.empty() || !document.phase.empty())) {
        json("step", document.step);
        json.required("what", document.what);
        json.if_any("phase", document.phase);
        json.required("reached", document.reached);
        json("later", document.later);
    }
}

void members(auto& json, Work& work) {
    json.required("kind", as_word(work.kind, parse_operation_kind));
    json.object("options", [&](auto& options) {
        options.delegate(work.options, put_roll_options, read_roll_options);
        if (options.kReads || work.kind == OperationKind::agent_upgrade) {
            options("binary", work.agent.binary);
            options("sha256", work.agent.sha256);
        }
    });
    if (json.has("document", !work.document.revision.empty() || work.document.rollout.is_repair)) {
        json("document", work.document);
    }
}

void members(auto& json, Handover& handover) {
    json.required("topics", Converted{handover.reordered, moves_by_topic, read_moves_by_topic});
    json("drained", handover.is_drained);
    json("revision", handover.revision);
}

void members(auto& json, ClientCheck& check) {
    json("passed", check.has_passed);
    json.if_any("repeated", check.is_repeated);
    json.if_any("earlier",
                agent_api::Entries{check.earlier, [](auto& entry, auto& key, auto& count) {
                                       entry.required("error", key);
                                       entry.required("count", count);
                                   }});
    json.if_any("blamed", check.blamed);
    json.if_any("accepted", check.accepted);
    json.if_any("suspects", check.suspects);
}

void members(auto& json, RestOfFile& rest) {
    json.required("configuration", rest.configuration);
    json("accepted", rest.accepted);
    json("has_declarations", rest.has_declarations);
    json("declarations", rest.declarations);
    json.required("replaced", rest.replaced);
}

void members(auto& json, Operation& operation) {
    json.required("number", operation.number);
    json.required("id", operation.id);
    json.required("reason", operation.reason);
    json.required("by", operation.by);
    json.required("request_key", operation.request_key);
    json.if_any("request_digest", operation.request_digest);
    members(json, operation.work);
    if (json.has("moves", operation.moves.all != nullptr)) {
        const auto store = [](const Moves& moves) { return to_json_value(moves); };
        json("moves", Converted{operation.moves, store, read_moves});
    }
    json.if_any("handover", operation.handover);
    json.if_any("client_check", operation.clients);
    json.if_any("rest", operation.rest);
    json.if_any("subject", operation.subject);
    json.if_any("parent", operation.parent);
    json.required("progress_deadline_seconds", operation.progress_deadline);
    json.required("state", as_word(operation.state, parse_operation_state));
    json.required("message", operation.message);
    json("code", operation.code);
    json.required("created", in_millis(operation.created));
    json("ended", in_millis(operation.ended));
    json.required("expected_seconds", operation.expected);
    json.required("expected_left_seconds", operation.expected_left);
    json("longest_wait_ms", operation.longest_wait);
    json("nodes", operation.nodes);
    json("history", operation.history);
}

Json::Value to_json_value(const Operation& operation) {
    auto out = agent_api::to_object(operation);
    if (operation.staged) {
        put_staged(*operation.staged, out);
    }
    return out;
}

Result<Operation> read_operation(std::string_view json) {
    // The journal stores rows of any size, and one that cannot be read stops the coordinator.
    TRY(const auto root, parse_json(json, {.bytes = json.size()}));
    TRY(auto operation, agent_api::from_object<Operation>(root));
    if (has_stages(operation.work.kind)) {
        TRY(operation.staged, read_staged(root));
    }
    migrate_subject(operation);
    return operation;
}

}  // namespace ballast::coordinator
