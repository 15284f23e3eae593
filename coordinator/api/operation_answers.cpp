#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <map>

#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/units.hpp"
#include "coordinator/api/answers.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/operations/restarts/next_document.hpp"

namespace ballast::coordinator {
namespace {

std::int64_t count(const Operation& operation, Turn turn) {
    return std::ranges::count(operation.nodes, turn, &OperationNode::turn);
}

using Seconds = std::chrono::duration<double>;

// The plan's own guess, corrected by how long the batches took that are done. Null if the
// operation is not on its way to the end, or has already taken longer than the guess.
api::Maybe<std::int64_t> seconds_left(const Operation& operation, const Step& step, WallTime now) {
    if (operation.state != OperationState::running) {
        return {};
    }
    if (operation.moves.all) {
        const auto& [all, done] = step.moved.bytes;
        // Empty partitions often move first, and their rate would predict months.
        const bool is_measured = step.moved.rate > 0 && done >= std::min(all / 100, 64 * kMebi);
        return is_measured ? api::Maybe((all - done) / step.moved.rate) : std::nullopt;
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
    return left.count() < 1 ? std::nullopt : api::Maybe(static_cast<std::int64_t>(left.count()));
}

api::OperationMoves moves_message(const Operation& operation, const MoveProgress& moved) {
    const auto partitions = static_cast<std::int64_t>(operation.moves.count());
    // Progress is measured only while the operation runs.
    return {.partitions = partitions,
            .partitions_done = operation.state == OperationState::done
                                   ? partitions
                                   : static_cast<std::int64_t>(moved.partitions_done),
            .later = static_cast<std::int64_t>(operation.moves.later),
            .bytes = moved.bytes.all,
            .bytes_done = moved.bytes.done,
            .rate = moved.rate,
            .limit = moved.limit,
            .brokers = to_vector(moved.brokers, [](const auto& one) {
                return api::OperationMovesBroker{fmt::format("kafka-{}", one.first), one.second.all,
                                                 one.second.done};
            })};
}

// What may be asked of it now.
api::Names allowed_events(const Operation& operation) {
    api::Names out;
    for (const auto event :
         {OperationEvent::pause, OperationEvent::resume, OperationEvent::cancel}) {
        const auto next = next_state(operation.state, event);
        if (next && *next != operation.state) {
            out.emplace_back(to_string(event));
        }
    }
    return out;
}

const Operation& root_of(const OperationBook& book, const Operation& operation) {
    const auto* const parent = book.find(operation.parent);
    return parent == nullptr ? operation : *parent;
}

std::vector<api::OperationHistoryItem> merged_history(const OperationBook& book,
                                                      const Operation& parent) {
    std::multimap<WallTime, std::string> entries;
    for (const auto& part : book.all()) {
        if (part.id == parent.id || part.parent == parent.id) {
            for (const auto& entry : part.history) {
                entries.emplace(entry.at,
                                (part.id == parent.id ? "" : part.id + ": ") + entry.text);
            }
        }
    }
    return to_vector(entries, [](const auto& entry) {
        return api::OperationHistoryItem{to_rfc3339(entry.first, true), entry.second};
    });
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

api::Operation answer_with_children(const OperationBook& book, const Operation& operation,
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
    out.stage = stage == nullptr || is_over(operation.state) ? "" : stage->name;
    out.eta_seconds = std::nullopt;
    out.history = merged_history(book, operation);
    const auto* const child = shown_child(book, operation);
    if (child == nullptr) {
        return out;
    }
    auto progress = operation_answer(*child, last_step, moment);
    out.moves = std::move(progress.moves);
    out.longest_wait_ms = progress.longest_wait_ms;
    if (!is_over(child->state)) {
        out.document = std::move(progress.document);
        out.nodes = std::move(progress.nodes);
        out.nodes_done = progress.nodes_done;
        out.nodes_total = progress.nodes_total;
        out.waits = std::move(progress.waits);
        out.partitions_catching_up = progress.partitions_catching_up;
        out.leaders_to_return = progress.leaders_to_return;
        out.eta_seconds = progress.eta_seconds;
    }
    return out;
}

api::Operation operation_answer(const Operation& operation, const Step& last_step, Moment moment) {
    const Step none;
    const auto& step =
        is_in_foreground(operation) || is_stalled_maintenance(operation) ? last_step : none;
    // The schema has the journal's names, and leaves out what may have secrets.
    auto stored = to_json_value(operation);
    stored.removeMember("moves");
    const bool has_document = stored.removeMember("document", nullptr);
    auto out = api::read<api::Operation>(stored).value_or(api::Operation());
    if (operation.moves.all) {
        out.moves = moves_message(operation, step.moved);
    }
    if (has_document) {
        out.document = api::OperationDocument{operation.work.document.revision,
                                              step_in_words(operation.work.document)};
    }
    for (std::size_t i = 0; i < out.nodes.size(); ++i) {
        out.nodes[i].phase =
            to_string(i < step.phases.size() ? step.phases[i] : phase_of(operation.nodes[i].turn));
    }
    out.waits = blocker_messages(step.waits);
    out.partitions_catching_up = static_cast<std::int64_t>(step.catching_up.count);
    out.leaders_to_return = static_cast<std::int64_t>(step.leaders_away);
    out.nodes_done = count(operation, Turn::done);
    out.nodes_total = std::ssize(operation.nodes);
    out.eta_seconds = seconds_left(operation, step, moment.wall);
    out.may = allowed_events(operation);
    return out;
}

std::optional<api::Operation> newest_operation_answer(const OperationBook& book,
                                                      const Step& last_step, Moment moment) {
    constexpr std::ptrdiff_t kEntries = 10;
    if (book.all().empty()) {
        return std::nullopt;
    }
    const auto* const active = book.active();
    auto out = answer_with_children(
        book, root_of(book, active == nullptr ? book.all().back() : *active), last_step, moment);
    out.history.erase(out.history.begin(),
                      out.history.end() - std::min(std::ssize(out.history), kEntries));
    return out;
}

api::Operations operations_answer(const OperationBook& book) {
    // An operation precedes its children.
    std::multimap<std::uint64_t, const Operation*, std::greater<>> listed;
    for (const auto& operation : book.all()) {
        listed.emplace(root_of(book, operation).number, &operation);
    }
    return {to_vector(listed, [](const auto& entry) {
        const Operation& one = *entry.second;
        return api::OperationSummary{
            .id = one.id,
            .kind = std::string(to_string(one.work.kind)),
            .code = one.code,
            .parent = api::if_any(one.parent),
            .subject = api::if_any(one.subject),
            .reason = one.reason,
            .by = one.by,
            .state = std::string(to_string(one.state)),
            .message = one.message,
            .created = to_rfc3339(one.created, true),
            .ended = api::if_any(one.ended ? to_rfc3339(*one.ended, true) : ""),
            .nodes_done = count(one, Turn::done),
            .nodes_total = std::ssize(one.nodes)};
    })};
}

}  // namespace ballast::coordinator
