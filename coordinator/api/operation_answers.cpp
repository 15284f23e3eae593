#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <map>

#include "common/base/json.hpp"
#include "common/base/units.hpp"
#include "coordinator/api/answers.hpp"
#include "coordinator/api/json_parts.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/operations/restarts/next_document.hpp"

namespace ballast::coordinator {
namespace {

std::size_t count(const Operation& operation, Turn turn) {
    return static_cast<std::size_t>(
        std::ranges::count(operation.nodes, turn, &OperationNode::turn));
}

using Seconds = std::chrono::duration<double>;

// The plan's own guess, corrected by how long the batches took that are done. Null if the
// operation is not on its way to the end, or has already taken longer than the guess.
Json::Value seconds_left(const Operation& operation, const Step& step, WallTime now) {
    if (operation.state != OperationState::running) {
        return {};
    }
    if (operation.moves.all) {
        const auto& [all, done] = step.moved.bytes;
        // Empty partitions often move first, and their rate would predict months.
        const bool is_measured = step.moved.rate > 0 && done >= std::min(all / 100, 64 * kMebi);
        return is_measured ? Json::Value(Json::Int64{(all - done) / step.moved.rate})
                           : Json::Value();
    }
    std::map<WallTime, Seconds> batches;  // how long each took so far, by its beginning
    for (const auto& node : operation.nodes) {
        if (node.began) {
            auto& took = batches[*node.began];
            took = std::max(took, Seconds(node.ended.value_or(now) - *node.began));
        }
    }
    // What is expected to be left is so from the beginning of the newest one on.
    const auto newest = batches.empty() ? Seconds{0} : batches.rbegin()->second;
    Seconds before{0};
    for (const auto& [began, took] : batches) {
        before += took;
    }
    before -= newest;
    const Seconds expected = operation.expected - operation.expected_left;
    const double pace = before.count() > 0 && expected.count() > 0 ? before / expected : 1;
    const auto left = operation.expected_left * pace - newest +
                      operation.expected * pace * operation.work.document.later.size();
    return left.count() < 1 ? Json::Value() : Json::Value(static_cast<Json::Int64>(left.count()));
}

Json::Value moves_value(const Operation& operation, const MoveProgress& moved) {
    Json::Value out;
    out["partitions"] = count_value(operation.moves.count());
    out["later"] = count_value(operation.moves.later);
    // Progress is measured only while the operation runs.
    out["partitions_done"] = count_value(
        operation.state == OperationState::done ? operation.moves.count() : moved.partitions_done);
    out["bytes"] = Json::Int64{moved.bytes.all};
    out["bytes_done"] = Json::Int64{moved.bytes.done};
    out["rate"] = Json::Int64{moved.rate};
    out["limit"] = Json::Int64{moved.limit};
    out["brokers"] = Json::Value(Json::arrayValue);
    for (const auto& [id, bytes] : moved.brokers) {
        out["brokers"].append(json_object({{"name", fmt::format("kafka-{}", id)},
                                           {"bytes", Json::Int64{bytes.all}},
                                           {"bytes_done", Json::Int64{bytes.done}}}));
    }
    return out;
}

// What may be asked of it now.
Json::Value allowed_events(const Operation& operation) {
    Json::Value out(Json::arrayValue);
    for (const auto event :
         {OperationEvent::pause, OperationEvent::resume, OperationEvent::cancel}) {
        const auto next = next_state(operation.state, event);
        if (next && *next != operation.state) {
            out.append(std::string(to_string(event)));
        }
    }
    return out;
}

const Operation& root_of(const OperationBook& book, const Operation& operation) {
    const auto* const parent = book.find(operation.parent);
    return parent == nullptr ? operation : *parent;
}

Json::Value merged_history(const OperationBook& book, const Operation& parent) {
    std::multimap<WallTime, std::string> entries;
    for (const auto& part : book.all()) {
        if (part.id == parent.id || part.parent == parent.id) {
            for (const auto& entry : part.history) {
                entries.emplace(entry.at,
                                (part.id == parent.id ? "" : part.id + ": ") + entry.text);
            }
        }
    }
    Json::Value out(Json::arrayValue);
    for (const auto& [at, text] : entries) {
        out.append(json_object({{"at", to_rfc3339(at, true)}, {"text", text}}));
    }
    return out;
}

// The child that runs now, or else the last one of any stage.
const Operation* shown_child(const OperationBook& book, const Operation& parent) {
    const auto& all = book.all();
    const auto last = std::find_if(all.rbegin(), all.rend(), [&](const Operation& other) {
        return other.parent == parent.id;
    });
    return last == all.rend() ? nullptr : &*last;
}

}  // namespace

Json::Value answer_with_children(const OperationBook& book, const Operation& operation,
                                 const Step& last_step, Moment moment) {
    if (!operation.staged) {
        return operation_answer(operation, last_step, moment);
    }
    Step own;
    const auto* const stage = operation.staged->current();
    if (stage != nullptr && !stage->code.empty()) {
        own.waits.push_back({.code = stage->code, .message = stage->message});
    }
    for (const auto& node : operation.nodes) {
        const bool leaves = std::ranges::count(operation.staged->goal.leaving, node.name) > 0;
        own.phases.push_back(node.turn == Turn::in_hand && !leaves ? NodePhase::starting
                                                                   : phase_of(node.turn));
    }
    auto out = operation_answer(operation, own, moment);
    out["stage"] = stage == nullptr || is_over(operation.state) ? "" : stage->name;
    out["eta_seconds"] = Json::Value();
    out["history"] = merged_history(book, operation);
    for (auto& entry : out["stages"]) {
        entry.removeMember("code");
        entry.removeMember("message");
    }
    const auto* const child = shown_child(book, operation);
    if (child == nullptr) {
        return out;
    }
    const auto progress = operation_answer(*child, last_step, moment);
    std::vector<const char*> shown{"moves", "longest_wait_ms"};
    if (!is_over(child->state)) {
        shown.insert(shown.end(), {"nodes", "nodes_done", "nodes_total", "waits", "document",
                                   "partitions_catching_up", "leaders_to_return", "eta_seconds"});
    }
    for (const auto* const member : shown) {
        if (progress.isMember(member)) {
            out[member] = progress[member];
        }
    }
    return out;
}

Json::Value operation_answer(const Operation& operation, const Step& last_step, Moment moment) {
    const Step none;
    const auto& step =
        is_in_foreground(operation) || is_stalled_maintenance(operation) ? last_step : none;
    auto out = to_json_value(operation);
    for (const auto* member : {"number", "handover", "request_key", "request_digest",
                               "expected_seconds", "expected_left_seconds"}) {
        out.removeMember(member);
    }
    if (operation.moves.all) {
        out["moves"] = moves_value(operation, step.moved);
    }
    if (out.isMember("document")) {  // its texts may have secrets
        const auto& document = operation.work.document;
        out["document"] = Json::objectValue;
        out["document"]["revision"] = document.revision;
        out["document"]["step"] = step_in_words(document);
    }
    for (Json::ArrayIndex i = 0; i < out["nodes"].size(); ++i) {
        const auto phase =
            i < step.phases.size() ? step.phases[i] : phase_of(operation.nodes[i].turn);
        out["nodes"][i]["phase"] = std::string(to_string(phase));
        out["nodes"][i].removeMember("command_id");
        out["nodes"][i].removeMember("incarnation");
    }
    out["waits"] = blockers_value(step.waits);
    out["partitions_catching_up"] = count_value(step.catching_up.count);
    out["leaders_to_return"] = count_value(step.leaders_away);
    out["nodes_done"] = count_value(count(operation, Turn::done));
    out["nodes_total"] = count_value(operation.nodes.size());
    out["eta_seconds"] = seconds_left(operation, step, moment.wall);
    out["may"] = allowed_events(operation);
    return out;
}

Json::Value newest_operation_answer(const OperationBook& book, const Step& last_step,
                                    Moment moment) {
    constexpr Json::ArrayIndex kEntries = 10;
    if (book.all().empty()) {
        return {};
    }
    const auto* const active = book.active();
    const auto& newest = root_of(book, active == nullptr ? book.all().back() : *active);
    auto out = answer_with_children(book, newest, last_step, moment);
    Json::Value history(Json::arrayValue);
    const auto all = out["history"].size();
    for (auto i = all - std::min(all, kEntries); i < all; ++i) {
        history.append(out["history"][i]);
    }
    out["history"] = history;
    return out;
}

Json::Value operations_answer(const OperationBook& book) {
    Json::Value out;
    out["operations"] = Json::Value(Json::arrayValue);
    // An operation precedes its children.
    std::multimap<std::uint64_t, const Operation*, std::greater<>> listed;
    for (const auto& operation : book.all()) {
        listed.emplace(root_of(book, operation).number, &operation);
    }
    for (const auto& [number, at] : listed) {
        const auto whole = to_json_value(*at);
        Json::Value entry;
        for (const auto* key :
             {"id", "kind", "reason", "by", "state", "code", "message", "created", "ended"}) {
            entry[key] = whole[key];
        }
        for (const auto* key : {"parent", "subject"}) {
            if (whole.isMember(key)) {
                entry[key] = whole[key];
            }
        }
        entry["nodes_done"] = count_value(count(*at, Turn::done));
        entry["nodes_total"] = count_value(at->nodes.size());
        out["operations"].append(entry);
    }
    return out;
}

}  // namespace ballast::coordinator
