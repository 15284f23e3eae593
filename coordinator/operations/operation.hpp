// A change to the cluster that takes many steps: what was asked for, and how far it is. All of it
// is in the journal, so that another coordinator goes on where this one ended.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/clock.hpp"
#include "common/cluster/node_identity.hpp"
#include "coordinator/operations/clients/client_check_state.hpp"
#include "coordinator/operations/journal/staged.hpp"
#include "coordinator/operations/moves/moves.hpp"
#include "coordinator/plan/changes/broker_setting.hpp"
#include "coordinator/plan/health/planned_restarts.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"

namespace ballast::coordinator {

enum class OperationKind : std::uint8_t {
#define BALLAST_KIND(kind, ...) kind,
#define BALLAST_STAGED_KIND(kind, ...) kind,
#include "coordinator/operations/kinds.def"
};
bool has_stages(OperationKind kind);
// As requests, answers and the journal have it; ids begin with it.
std::string_view to_string(OperationKind kind);
std::optional<OperationKind> parse_operation_kind(std::string_view text);

// What agents become.
struct AgentProgram {
    std::string binary;  // its path on each node's machine
    std::string sha256;

    bool operator==(const AgentProgram&) const = default;
};

// One of the documents by whose way nodes come to another one that cannot come at once.
struct DocumentStep {
    std::string revision;
    std::string text;
    std::string what;                // changes with it, in words
    std::vector<std::string> nodes;  // that it concerns
    std::string phase = {};          // of a migration

    bool operator==(const DocumentStep&) const = default;
};

// What nodes run by afterwards; the texts as document::to_yaml() has them.
struct NewDocument {
    std::string revision;
    std::string text;
    std::string before;            // that it takes the place of
    int against = 0;               // the revision that it was made of; of the request alone
    BrokerSettings settings = {};  // that brokers take while they run
    // Where it comes in steps: the revision and the text are those of the step under way.
    int step = 1;
    std::string what = {};                 // changes with it
    std::string reached = {};              // by the step before, so that all run by it
    std::vector<DocumentStep> later = {};  // the last one has what was asked for
    std::string phase = {};                // of a migration

    SettingsRollout rollout = {};

    bool operator==(const NewDocument&) const = default;
};

// What is asked for.
struct Work {
    OperationKind kind = OperationKind::roll;
    RollOptions options;      // which nodes, and how many at a time
    AgentProgram agent = {};  // of an upgrade
    NewDocument document = {};

    bool operator==(const Work&) const = default;
};

enum class OperationState : std::uint8_t {
    running,
    pausing,  // what is in hand is finished first: no node is left down
    paused,
    halted,      // a node did not come back: nothing else is touched until a person has looked
    cancelling,  // as pausing
    cancelled,
    done,
};
enum class OperationEvent : std::uint8_t {
    pause,
    resume,
    cancel,
    idle,      // no node is in hand
    lost,      // one in hand makes no progress any more
    failed,    // likewise, where the first failure ends it
    complete,  // every node had its turn
};

struct OperationTransition {
    OperationState from;
    OperationEvent event;
    OperationState to;
};
std::span<const OperationTransition> operation_transitions();
// Empty where the event means nothing in that state.
std::optional<OperationState> next_state(OperationState state, OperationEvent event);
// It will never do anything again.
bool is_over(OperationState state);
// It looks after nodes: neither over, nor waits for a person.
bool acts(OperationState state);

std::string_view to_string(OperationState state);  // upper case: "RUNNING"
std::string_view to_string(OperationEvent event);
std::optional<OperationState> parse_operation_state(std::string_view text);

enum class Turn : std::uint8_t { waiting, in_hand, done };
std::string_view to_string(Turn turn);

struct OperationNode {
    std::string name;
    Role role = Role::kafka;
    Turn turn = Turn::waiting;
    std::string command_id;   // of its restart
    std::string incarnation;  // of the JVM that shall end
    std::uint32_t tries = 0;  // commands so far; a refused one is given anew under another id
    std::optional<WallTime> began;
    std::optional<WallTime> ended;
    std::string note;  // why it was left out, or what did not come back to normal

    bool operator==(const OperationNode&) const = default;
};

struct OperationEntry {
    WallTime at;
    std::string text;

    bool operator==(const OperationEntry&) const = default;
};

// The replica orders that an operation has changed in order to move leaders (handover.hpp).
struct Handover {
    // Each entry is journaled before its order changes, and stays until the order is restored.
    std::vector<PartitionMove> reordered;
    bool is_drained = false;    // A drain has finished, so only its reversal remains.
    std::int64_t revision = 0;  // A drain counts its changes, to tell which copy is newer.
    bool operator==(const Handover&) const = default;
};

// The other parts of the file that started an operation. With them in the journal, all of that file
// is applied although the client or the coordinator has died.
struct RestOfFile {
    // A stage of a scaling applies this configuration, with the consent to these effects.
    std::string configuration = {};
    std::set<std::string> accepted = {};
    bool has_declarations = false;
    // These are their text until it is stored, and the digest of what they replace.
    std::optional<std::string> declarations = {};
    std::string replaced = {};

    bool operator==(const RestOfFile&) const = default;
};

struct Operation {
    static constexpr std::size_t kHistory = 200;

    std::uint64_t number = 0;
    std::string id;  // "roll-12"
    std::string reason;
    std::string by;
    std::string request_key;  // the Idempotency-Key it came with
    Work work;
    Moves moves = {};
    // A node in hand that does not serve and shows no progress for so long is lost.
    std::chrono::seconds progress_deadline{900};
    OperationState state = OperationState::running;
    std::string message;    // of the state, where a person should know more
    std::string code = {};  // of that message, where a program should; else empty
    WallTime created;
    std::optional<WallTime> ended;
    std::vector<OperationNode> nodes;  // as they were planned at first
    // By the plans' own guess: of the whole, and from the beginning of the batch in hand on.
    std::chrono::seconds expected{0};
    std::chrono::seconds expected_left{0};
    // What clients felt: the longest that a canary's record had waited when it was looked at, in
    // tenths of a second.
    std::chrono::milliseconds longest_wait{0};
    std::deque<OperationEntry> history;  // the last ones, oldest first
    std::optional<Staged> staged = {};
    std::string parent = {};          // the operation of whose stage this one is a part
    std::string request_digest = {};  // of the body that came with request_key
    Handover handover = {};
    std::string subject = {};  // as in its request
    ClientCheck clients = {};
    RestOfFile rest = {};

    void tell(WallTime at, std::string text);
    bool operator==(const Operation&) const = default;
};

// Whether the declared topics of its file still have to wait for the brokers of that file.
bool holds_new_topics(const Operation& operation);

// No journal may drop it, because it has not ended, or has left replica orders or overrides.
bool must_be_kept(const Operation& operation);

// It has no turn (any more).
void leave_out(Operation& operation, OperationNode& node, WallTime at, std::string why);

// Its nodes in hand, while it acts; null: there is none.
PlannedRestarts planned_restarts(const Operation* operation);

// False, and nothing is changed, where the event means nothing in its state.
bool apply(Operation& operation, OperationEvent event, WallTime at, const std::string& message);

}  // namespace ballast::coordinator
