// What an operation asks of the nodes: one struct for each kind of order, grouped by the concern
// that gives it. `node` names the agent that gets it. Every order may be sent again.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "common/agent_api/dynamic_settings.hpp"
#include "common/base/result.hpp"
#include "common/kafka/topic_partitions.hpp"
#include "coordinator/operations/operation.hpp"
#include "coordinator/plan/changes/broker_setting.hpp"
#include "coordinator/plan/placement/partition_move.hpp"
#include "coordinator/plan/placement/topic_limit.hpp"
#include "coordinator/plan/stops/may_stop.hpp"

namespace ballast::coordinator {

// An agent refuses an order that reaches it later than this after it was sent: one that lay in a
// buffer must not stop a broker when everybody has given it up.
constexpr std::chrono::seconds kOrderLife{10};
// By then every agent does: their clocks may be 5 s behind.
constexpr std::chrono::seconds kOrderObeyed{15};

// Claims

// From now on, the agent refuses commands with a lower epoch.
struct ClaimOrder {
    std::string node;
    std::string command_id;
};

// Restarts

struct RestartOrder {
    std::string node;
    std::string command_id;
    std::string incarnation;  // Only this JVM is stopped. If it is empty, none may be running.
    std::string reason;
    StopPolicy policy = {};              // The agent checks the restart again.
    std::string document;                // The new JVM starts with it, unless it is empty.
    agent_api::DynamicSettings dynamic;  // These are written to the metadata quorum first.
};

// The JVM keeps running.
struct AgentUpgradeOrder {
    std::string node;
    std::string command_id;
    std::string reason;
    AgentProgram agent;
};

// The node uses this configuration for its next start, whenever that is.
struct OfferOrder {
    std::string node;
    std::string document;
};

// Leaders

// The controller elects the preferred leaders.
struct ElectionOrder {
    std::string node;
    std::vector<kafka::TopicPartitions> partitions;
};

// The controller changes the order of replicas, which copies nothing.
struct ReorderOrder {
    std::string node;
    std::vector<PartitionMove> moves;
};

// Canaries

// The agent measures client latency for the next half minute.
struct CanaryOrder {
    std::string node;
    bool judges_change = false;  // The agent also reads its clients' counters each second.
};

// Settings

// One broker gets the settings as its own overrides.
struct TrySettingsOrder {
    std::string node;
    std::int32_t broker = 0;
    BrokerSettings settings;
};

// The settings become cluster-wide, and this broker confirms them.
struct SetSettingsOrder {
    std::string node;
    std::int32_t broker = 0;
    BrokerSettings settings;
    agent_api::DynamicSettings withdrawn;  // These overrides of the broker are removed.
};

// The agent writes the changes to the metadata quorum, without a broker.
struct StoreSettingsOrder {
    std::string node;
    agent_api::DynamicSettings changes;
};

// The quorum

struct QuorumMember {
    std::string name;
    std::int32_t id = 0;
    std::string address;
};

// A broker asks the quorum's leader to add or remove a voter.
struct VoteOrder {
    std::string node;
    QuorumMember controller;
    bool adds = false;
};

// A controller stops for good.
struct StopOrder {
    std::string node;
    std::string command_id;
    std::string reason;
};

// A ZooKeeper server takes over from controllers that have stopped.
struct HandBackOrder {
    std::string node;
    std::vector<QuorumMember> controllers;
};

// Moves

// The controller reassigns each partition to its `to`. An empty list cancels a reassignment.
struct MoveOrder {
    std::string node;
    std::vector<PartitionMove> moves;
};

// The broker moves each replica to the log directory `to`.
struct DiskMoveOrder {
    std::string node;
    std::vector<DiskMove> moves;
};

struct BrokerThrottleOrder {
    std::string node;
    std::int32_t broker = 0;
    std::int64_t rate = 0;  // It is in bytes per second, and 0 removes the throttle.
    bool of_disks = false;  // It limits the moves between log directories.
};

// Sets the replicas to which the brokers' throttles apply.
struct TopicThrottleOrder {
    std::string node;
    std::vector<TopicLimit> topics;      // A topic without replicas loses its lists.
    std::vector<std::size_t> throttled;  // These are the indexes of the moves that they list.
};

using Order = std::variant<ClaimOrder, RestartOrder, AgentUpgradeOrder, OfferOrder, ElectionOrder,
                           ReorderOrder, CanaryOrder, TrySettingsOrder, SetSettingsOrder,
                           StoreSettingsOrder, VoteOrder, StopOrder, HandBackOrder, MoveOrder,
                           DiskMoveOrder, BrokerThrottleOrder, TopicThrottleOrder>;

const std::string& node_of(const Order& order);

// What an agent that has an order says of it.
enum class OrderState : std::uint8_t { accepted, done };

// Whether the agent or Kafka has said no. After any other error, the order may have had its effect.
bool is_refusal(const Result<OrderState>& answer);
// Returns the message of the error, or an empty text.
std::string problem_in(const Result<OrderState>& answer);

}  // namespace ballast::coordinator
