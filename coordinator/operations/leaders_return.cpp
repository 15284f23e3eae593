#include "coordinator/operations/leaders_return.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/base/plural.hpp"
#include "coordinator/operations/replica_orders.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/settled.hpp"

namespace ballast::coordinator {
namespace {

using std::chrono::seconds;

// Leaders that do not return are a nuisance, not a danger: the operation goes on without them.
constexpr seconds kPatience{60};
// Clients that wait put that off, but not for ever: they may wait for another reason.
constexpr seconds kPatienceWithClients{180};
// Leaders that return with each order; the last number holds for all further ones. A broker takes
// over one partition after the other, each with an fsync, and the last client waits for all.
constexpr std::array<std::size_t, 6> kElectedAtOnce{10, 10, 20, 40, 80, 160};
constexpr seconds kWarmUp{1};  // in which only the canary writes to a broker that is back

// Places of the partitions that the brokers in hand should lead, and do not.
std::vector<std::size_t> leaders_away(const Operation& operation, const ClusterView& view) {
    std::vector<std::size_t> away;
    for (const auto& node : operation.nodes) {
        if (node.turn == Turn::in_hand && node.role == Role::kafka) {
            std::ranges::copy(led_by_others(view.kafka, find_node(view, node.name)->id),
                              std::back_inserter(away));
        }
    }
    return away;
}

// The canary's partitions go first and alone: what a broker does for the first time it does on
// them, and no client waits for it.
std::vector<std::size_t> next_to_return(const PartitionTable& table,
                                        const std::vector<std::size_t>& away,
                                        std::size_t elections) {
    const auto step = std::min(elections, kElectedAtOnce.size() - 1);
    if (step == 0) {
        std::vector<std::size_t> canaries;
        std::ranges::copy_if(away, std::back_inserter(canaries),
                             [&](std::size_t place) { return is_canary(table, place); });
        if (!canaries.empty()) {
            return canaries;
        }
    }
    const auto most = std::min(away.size(), kElectedAtOnce.at(step));
    return {away.begin(), away.begin() + static_cast<std::ptrdiff_t>(most)};
}

// The next ones once the metadata tell of the last ones.
void elect(const std::vector<std::size_t>& away, Attention& attention, const Situation& now,
           Step& step) {
    const auto& kafka = now.view.kafka;
    const auto* const controller = way_to_controller(now.view);
    const bool is_warm = attention.elections != 1 || now.now - attention.elected >= kWarmUp;
    if (controller == nullptr || *kafka.taken <= attention.elected || !is_warm) {
        return;
    }
    attention.elected = now.now;
    step.orders.push_back(
        {.kind = OrderKind::elect,
         .node = controller->name,
         .command_id = {},
         .incarnation = {},
         .reason = {},
         .partitions = by_topic(kafka.partitions,
                                next_to_return(kafka.partitions, away, attention.elections++))});
}

}  // namespace

LeadersReturn return_leaders(std::vector<std::size_t> away, Attention& attention,
                             const Situation& now, Step& step) {
    const auto& table = now.view.kafka.partitions;
    std::erase_if(away, [&](std::size_t place) {
        return now.view.own.drained.contains(table.brokers()[table.replicas(place).front()]) &&
               !is_canary(table, place);
    });
    const auto before = std::exchange(attention.leaders_away, away.size());
    step.leaders_away = away.size();
    if (away.empty()) {
        return LeadersReturn::done;
    }
    // Each move costs clients a moment: not while they still wait because of the last one.
    auto blocker = clients_waiting(now.view, attention.clients_may_wait);
    if (before == 0 || away.size() < before) {
        attention.leaders_moved = now.now;
    }
    if (blocker && now.now - attention.leaders_moved < kPatienceWithClients) {
        attention.leaders_excused = now.now;
    }
    if (now.now - std::max(attention.leaders_moved, attention.leaders_excused) >= kPatience) {
        return LeadersReturn::given_up;
    }
    step.waits.push_back({.code = "LEADERS_AWAY",
                          .message = fmt::format("waiting for preferred leader election of {}",
                                                 counted(away.size(), "partition"))});
    if (blocker) {
        step.waits.push_back(*std::move(blocker));
    } else {
        elect(away, attention, now, step);
    }
    return LeadersReturn::under_way;
}

bool leaders_are_back(Operation& operation, Attention& attention, const Situation& now,
                      Step& step) {
    const auto away = leaders_away(operation, now.view);
    const auto result = return_leaders(away, attention, now, step);
    if (result == LeadersReturn::given_up) {
        operation.tell(now.wall, fmt::format("{} did not return to the preferred leader",
                                             counted(away.size(), "partition")));
    }
    return result != LeadersReturn::under_way;
}

std::vector<kafka::TopicPartitions> by_topic(const PartitionTable& table,
                                             const std::vector<std::size_t>& places) {
    std::vector<kafka::TopicPartitions> topics;
    for (const auto place : places) {
        const auto partition = table.at(place);
        const auto& topic = table.topics()[partition.topic].name;
        if (topics.empty() || topics.back().topic != topic) {
            topics.push_back({.topic = topic, .partitions = {}});
        }
        topics.back().partitions.push_back(partition.partition);
    }
    return topics;
}

}  // namespace ballast::coordinator
