// A stage is a pure function from the desired and the observed state to a decision. Stages are
// level-triggered: after a crash the same stage runs again without its memory, so every action must
// be safe to repeat.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/document/document.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/model/instances.hpp"
#include "coordinator/operations/journal/operation_book.hpp"

namespace ballast::coordinator {

// Something that the reconciler does once the journal has the operation's state.
struct Action {
    std::string_view name;  // a constant; reconcile/actions has a row for each
    std::vector<std::string> nodes = {};
    std::optional<OperationRequest> child = {};  // for kStartChild
};
inline constexpr std::string_view kStartChild = "start-child";
inline constexpr std::string_view kPauseChild = "pause-child";
inline constexpr std::string_view kCancelChild = "cancel-child";

struct ActionReport {
    std::string pending = {};             // what is not finished yet; the action is then repeated
    std::vector<std::string> items = {};  // what it found
    std::vector<std::string> notes = {};  // for the operation's history; they count as progress
};

// What the reconciler remembers of the current attempt at a stage. It is not journaled.
struct StageMemory {
    struct Outcome {
        Result<ActionReport> report;
        SteadyTime first{};  // since when the action has failed, or has succeeded, without a break
        SteadyTime last{};
    };
    std::string attempt = {};
    SteadyTime began{};
    SteadyTime progressed{};
    std::map<std::string_view, Outcome> outcomes = {};
    // These are the lowest Decision::remaining so far, and when that was first reached.
    std::optional<std::int64_t> least_remaining = {};
    SteadyTime improved{};

    const Outcome* outcome_of(std::string_view action) const;
};

struct Observed {
    const ClusterView& view;
    const document::Document& document;  // in force
    const Instances& instances;
    const OperationBook& book;
    SteadyTime now{};
    WallTime wall{};
};

struct StageInput {
    const Operation& operation;
    const Goal& goal;
    const StageRecord& stage;
    const Operation* child;  // of this attempt, and over; null if none has started
    const Observed& seen;
    const StageMemory& memory;
};

struct Decision {
    enum class Verb : std::uint8_t { done, skip, wait, repeat, halt, fail };
    Verb verb = Verb::done;
    std::string code = {};
    std::string message = {};             // goes into the history, unless the verb is `wait`
    std::optional<Action> action = {};    // of `wait`
    bool is_patient = false;              // this `wait` has no deadline
    std::string_view stage = {};          // of `repeat`
    std::vector<std::string> items = {};  // of `done`; they are journaled
    // With `done`, a later stage may change this replica order. It returns when the operation
    // rests.
    std::optional<PartitionMove> reorder = {};
    // With `wait`, this measures what is left to wait for. A new low counts as progress.
    std::optional<std::int64_t> remaining = {};

    bool is_done() const { return verb == Verb::done; }

    static Decision done(std::string message = {}) { return {.message = std::move(message)}; }
    static Decision skip(std::string message = {}) {
        return {.verb = Verb::skip, .message = std::move(message)};
    }
    // The operation halts if the stage makes no progress within its progress deadline.
    static Decision wait(std::string code, std::string message) {
        return {.verb = Verb::wait, .code = std::move(code), .message = std::move(message)};
    }
    // Goes back to an earlier stage, or starts this one again.
    static Decision repeat(std::string_view stage, std::string message) {
        return {.verb = Verb::repeat, .message = std::move(message), .stage = stage};
    }
    // Waits until an operator resumes or cancels the operation.
    static Decision halt(std::string code, std::string message) {
        return {.verb = Verb::halt, .code = std::move(code), .message = std::move(message)};
    }
    // Cancels the operation.
    static Decision fail(std::string code, std::string message) {
        return {.verb = Verb::fail, .code = std::move(code), .message = std::move(message)};
    }
};

struct Stage {
    std::string_view name;     // it is journaled, so it never changes
    std::string_view summary;  // "drain the brokers"
    Decision (*decide)(const StageInput& input) = nullptr;
    bool holds_nodes = false;  // `health` reports the operation's nodes as down on purpose
};

// Runs the action once a second until it succeeds with nothing pending, and is then `done` with its
// items for the rest of this attempt. It halts if the action fails for 30 seconds. `doing` is shown
// meanwhile, for example "starting kafka-3".
Decision perform(const StageInput& input, Action action, std::string doing);

// Starts a child operation and is `done` when that is done or has nothing to do. It fails if the
// child is cancelled, or is still refused after `patience`.
Decision run_child(const StageInput& input, OperationRequest request,
                   std::chrono::seconds patience = std::chrono::seconds{15});

}  // namespace ballast::coordinator
