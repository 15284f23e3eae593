// One step of an operation. Pure: what is known and what is meant in, what is meant next and
// the orders for it out. Called again and again it carries an operation to its end, whoever has
// called it before.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "common/kafka/topic_partitions.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/model/disk_use.hpp"
#include "coordinator/operations/moves/auto_throttle.hpp"
#include "coordinator/operations/moves/move_window.hpp"
#include "coordinator/operations/operation.hpp"
#include "coordinator/plan/finding.hpp"
#include "coordinator/plan/placement/topic_limit.hpp"

namespace ballast::coordinator {

// An agent refuses an order that reaches it later than this after it was sent: one that lay in a
// buffer must not stop a broker when everybody has given it up.
constexpr std::chrono::seconds kOrderLife{10};
// By then every agent does: their clocks may be 5 s behind.
constexpr std::chrono::seconds kOrderObeyed{15};

// What is asked of an agent. A claim, a restart and an upgrade are commands and their names the
// agent's verbs; each may be sent again and has its effect once.
enum class OrderKind : std::uint8_t {
    claim,    // from now on no command of a lower epoch counts
    restart,  // the JVM of this incarnation, and no other
    elect,    // the controller's: preferred leaders back to where they belong
    canary,   // tell for the next half minute what clients feel
    upgrade_agent,
    offer,         // a document that concerns it not: for its next start, whenever that is
    set,           // settings that a broker takes while it runs
    move,          // the controller's: replicas begin to move
    limit,         // how many bytes a second a broker sends and takes for moving replicas
    limit_topics,  // which replicas count for that
    stop,          // a controller, for good
    hand_back,     // a ZooKeeper server's: from controllers that have ended to a broker
    add_vote,      // any broker's, for the controllers' leader
    remove_vote,
    move_on_disks,   // a broker's: replicas begin to move between its directories
    reorder,         // The controller changes the order of replicas, which copies nothing.
    try_settings,    // One broker gets them as its own overrides.
    store_settings,  // An agent writes them to the metadata quorum, without a broker.
};
std::string_view to_string(OrderKind kind);

struct Order {
    OrderKind kind = OrderKind::claim;
    std::string node;
    std::string command_id;   // of a command
    std::string incarnation;  // of a restart
    std::string reason;       // likewise, and of an upgrade
    bool allow_unavailable = false;
    std::vector<kafka::TopicPartitions> partitions;  // of an election
    AgentProgram agent = {};                         // of an upgrade
    std::string document = {};                       // of a restart: by which it starts anew
    BrokerSettings settings = {};
    std::int32_t broker = 0;                // that is to take them, or the limit
    std::vector<PartitionMove> moves = {};  // by `to` alone; an empty one cancels
    std::int64_t limit = 0;                 // 0: none any more
    std::vector<TopicLimit> topics = {};    // without replicas: none any more
    struct Controller {
        std::string name;
        std::int32_t id = 0;
        std::string address;

        bool operator==(const Controller&) const = default;
    };
    std::vector<Controller> controllers = {};  // that hand back, or whose vote changes
    std::vector<DiskMove> disk_moves = {};     // by `to` alone
    bool of_disks = false;                     // a limit for those
    std::vector<std::size_t> throttled = {};   // the indexes of the moves that `topics` lists
    // `store_settings` and `restart` write these to the quorum, and `set` removes these overrides.
    agent_api::DynamicSettings dynamic = {};

    bool operator==(const Order&) const = default;
};

// The same of replicas that move.
struct MoveAttention {
    enum class Topics : std::uint8_t { not_known, limited, free };
    std::map<std::int32_t, std::int64_t> limits;  // that brokers have by their own word; 0: none
    Topics topics = Topics::not_known;
    std::int64_t rate = 0;  // This is the lowest that one of them shall have.
    std::map<std::int32_t, AutoThrottle> throttles;
    // Each broker's part in the running copies, as a sender or as a receiver.
    std::map<std::int32_t, double> shares;
    std::set<std::string> followed;  // The last step has asked for these topics, at this time:
    SteadyTime followed_since;
    SmallWindow window;
    RequestSize request;
    SteadyTime small_submitted;
    bool removes_small = false;  // No small move begins before these old replicas are gone.
    SteadyTime adjusted{};
    std::size_t unanswered = 0;  // These requests set a throttle, and may arrive until then:
    SteadyTime may_arrive_until{};
    SteadyTime ordered{};
    std::map<std::int32_t, std::int64_t> copied;  // bytes of what is under way, by who takes it
    std::int64_t inbound = 0;  // bytes a second of a broker's limit that clients' records take
    struct Size {
        std::int32_t broker = -1;  // that has told it
        std::int64_t bytes = 0;
    };
    std::vector<Size> sizes;  // of each move's partition
    SteadyTime sized{};       // then
    struct Directories {
        kafka::LogDirs told;
        bool is_new = true;  // since the broker's last order
    };
    std::map<std::int32_t, Directories> directories;
    std::deque<std::pair<SteadyTime, std::int64_t>> pace;  // how many had been copied, and when
    std::string problem;            // what Kafka said to the last order; or empty
    std::string cancel_problem;     // why the last cancel of reassignments failed
    std::string throttle_problem;   // why the last change of a throttle failed
    std::vector<Blocker> failures;  // what brokers logged about replicas that they cannot copy
    // Indexes of moves: those that Kafka's throttled replica lists should have, and do have.
    std::vector<std::size_t> to_throttle;
    std::set<std::size_t> throttled;
    // The fewest bytes that each new replica has lacked so far, by move and broker.
    std::map<std::pair<std::size_t, std::int32_t>, std::int64_t> least_lag;
    std::uint64_t gains = 0;              // how often one of them has fallen
    SteadyTime cancelled{};               // when reassignments were cancelled last
    std::optional<SteadyTime> abandoned;  // when a cancel stopped moving replicas back
    std::optional<SteadyTime> settled;    // the first snapshot in which a cancel had nothing to do
    // Kafka refuses a replica list that names a cordoned or an unregistered broker.
    bool is_list_invalid = false;             // It has refused the last order for that reason.
    std::optional<SteadyTime> invalid_since;  // without a break
    SteadyTime last_invalid;
    bool replaces_at_once = false;  // One reassignment adds and removes the replicas.
};

// What is known beside the journal while changed replica orders are restored.
struct ReorderWatch {
    std::set<std::string> seen;       // partitions whose changed order was in the metadata
    std::optional<SteadyTime> since;  // the last change, or else the first look
    SteadyTime restored{};            // the last request
};

struct HandoverAttention {
    std::string batch;            // identifies the brokers' turn
    std::set<std::string> tried;  // Each partition gets one attempt.
    SteadyTime began{};
    SteadyTime ordered{};
    bool is_over = false;
    // Topics that these brokers led without any traffic. All others count as busy.
    std::set<std::string> idle_topics = {};
};

// What a coordinator knows of the nodes in hand beside the journal: how patient it has been. Gone
// with the process, which costs time and nothing else.
struct Attention {
    struct Node {
        std::set<std::string> stages;       // that its reports showed; each new one is progress
        std::int64_t recovered = 0;         // the most logs that it had read; more is progress, too
        std::optional<std::size_t> behind;  // the fewest partitions; fewer is progress, too
        SteadyTime moved{};                 // the last progress
        std::string served_first;          // the JVM that did; that another one does is no progress
        std::optional<SteadyTime> served;  // since when its new JVM serves, as far as was seen
        std::optional<SteadyTime> sent;    // the last order
        bool taken = false;                // the agent has it
        bool obeyed = false;               // and has carried it out, by its own word
        std::string refusal;               // its words, or why it was not asked
        bool disobeys = false;             // for a reason that only a person removes
        bool would_not_start = false;      // again, and so does not stop
        std::optional<SteadyTime> held_since;  // It was HELD again after a repair had started it.
        bool should_serve = false;             // It served in its turn, and nobody has stopped it.
        bool has_settings = false;             // Its broker confirmed them in the last answer.
        std::string settings_refusal;
        std::int64_t agent_pid = 0;  // of the agent that an upgrade replaces
    };
    std::map<std::string, Node, std::less<>> nodes;
    MoveAttention moving;
    HandoverAttention handover;
    ReorderWatch reorders;
    ClientWatch clients;
    struct Progress {
        std::string operation;
        std::string stage;
        std::set<std::string> milestones;  // reached in this stage
        std::uint64_t gains = 0;
        SteadyTime last{};
    } progress;
    struct Quorum {
        SteadyTime ordered{};  // last
        std::string problem;   // with that order; or empty
        bool is_handed_back = false;
    } quorum;
    struct StoredSettings {
        SteadyTime ordered{};
        std::size_t tries = 0;
        bool is_done = false;
        std::string problem;
    } stored_settings;
    std::size_t leaders_away = 0;  // at the last look
    SteadyTime leaders_moved{};    // when that was less than before
    SteadyTime leaders_excused{};  // when clients waited, so that none was asked to move
    SteadyTime elected{};          // the last order
    std::size_t elections = 0;     // the step that the return of the batch's leaders has reached
    SteadyTime clients_waited{};   // when that was seen last between two batches
    // What clients wait while nothing is restarted does not hold a roll for ever: learnt between
    // two batches, from the longest wait since the first that was too long.
    std::chrono::milliseconds clients_may_wait{500};
    std::optional<SteadyTime> learns_since;
    std::chrono::milliseconds longest_wait{0};
    SteadyTime canaries{};                     // the last order to them
    std::optional<SteadyTime> canaries_since;  // the first one
    SteadyTime quiet_from{};                   // orders of earlier coordinators have run out
    // Agents that do not take this coordinator for the one in charge, and their words.
    std::map<std::string, std::string, std::less<>> claims_refused;
    // All nodes that are left could not start again, as their agents tell; since then.
    std::optional<SteadyTime> none_would_start;
    // Since when the nodes may not switch to the other controller listener.
    std::optional<SteadyTime> switch_refused;
    std::optional<SteadyTime> port_blocked;  // The same for a failed login alone.
    std::optional<SteadyTime> offered;       // the last offers of a document that all have by now
    // Agents that disobey one order after the other: since when, and the last one.
    std::map<std::string, std::pair<SteadyTime, SteadyTime>, std::less<>> disobeying;

    // Until now no order could leave: that nothing moved is nobody's fault.
    void excuse(SteadyTime now) {
        progress.last = now;
        for (auto& [name, node] : nodes) {
            node.moved = now;
        }
    }
    // Nothing is in hand any more, or waits for a person: only what clients felt last still counts.
    void rest() { *this = {.elected = elected, .quiet_from = quiet_from}; }
};

// The epoch with which a coordinator takes charge: one above the last that was `kept` and all that
// an agent has seen, so that a lost journal does no harm.
std::uint64_t take_charge(Attention& attention, const ClusterView& view, std::uint64_t kept,
                          SteadyTime now);

enum class NodePhase : std::uint8_t {
    waiting,
    stopping,
    starting,
    catching_up,  // serves, and is out of sync somewhere; of ZooKeeper: not all are synced
    leading,      // its preferred leaders come back
    moving,       // gives or takes replicas
    done,
};
std::string_view to_string(NodePhase phase);
// As far as its turn alone tells, where no step has looked at the node.
NodePhase phase_of(Turn turn);

struct MoveProgress {
    struct Bytes {
        std::int64_t all = 0;
        std::int64_t done = 0;
    };
    std::size_t partitions = 0;
    std::size_t partitions_done = 0;
    Bytes bytes;
    std::map<std::int32_t, Bytes> brokers;  // that take some
    std::int64_t rate = 0;                  // bytes a second, of the last half minute
    std::int64_t limit = 0;                 // likewise, of each broker
};

struct Step {
    std::vector<Order> orders;      // to leave once the operation is in the journal
    std::vector<Blocker> waits;     // what it waits for now
    std::vector<NodePhase> phases;  // of operation.nodes
    std::size_t leaders_away = 0;   // still to return to the nodes in hand
    NamedPartitions catching_up;    // of the nodes in hand
    bool fenced = false;            // another coordinator is in charge
    MoveProgress moved = {};
    // To be measured between two steps.
    using Asked = std::map<std::int32_t, std::vector<kafka::TopicPartitions>>;
    Asked copying = {};  // what is under way, by who takes it
    Asked written = {};  // all that moves, by who has every record of it
    // What a cancel would leave undone if it ended now, in whole sentences; empty: nothing.
    std::string remains = {};
    // The brokers whose traffic note_traffic() should get before the next step.
    std::vector<std::string> traffic_wanted = {};
    // What this step elects, by new leader. The next step waits until they serve it.
    Asked elected = {};
    // The next step needs only these topics to be read again. Without a value it needs a snapshot.
    std::optional<std::vector<std::string>> followed = {};
};

struct Situation {
    const ClusterView& view;
    std::uint64_t epoch = 0;  // of this coordinator
    SteadyTime now{};
    WallTime wall{};
};

Step advance(Operation& operation, Attention& attention, const Situation& situation);

// What an agent that has an order says of it.
enum class OrderState : std::uint8_t { accepted, done };

// What an agent said to an order of that operation. No answer means that nothing is known.
void note_answer(Attention& attention, const Order& order, const Result<OrderState>& answer,
                 std::chrono::milliseconds took = {});

}  // namespace ballast::coordinator
