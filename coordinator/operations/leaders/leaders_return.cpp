#include "coordinator/operations/leaders/leaders_return.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

#include "common/base/plural.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/model/node_symptoms.hpp"
#include "coordinator/operations/leaders/handover.hpp"
#include "coordinator/operations/leaders/replica_orders.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/settled.hpp"

namespace ballast::coordinator {
namespace {

using std::chrono::seconds;

// Leaders that do not return are a nuisance, not a danger: the operation goes on without them.
constexpr seconds kPatience{60};
// Clients that wait put that off, but not for ever: they may wait for another reason.
constexpr seconds kPatienceWithClients{180};
// A pause, another operation or missing facts use up no more of either patience than this.
constexpr seconds kLongestGap{15};
// Leaders that return with each order; the last number holds for all further ones. A broker takes
// over one partition after the other, each with an fsync, and the last client waits for all.
constexpr std::array<std::size_t, 6> kElectedAtOnce{10, 10, 20, 40, 80, 160};
constexpr std::size_t kWarmStep = 2;
constexpr std::size_t kIdleAtOnce = 250;
constexpr std::chrono::minutes kIdleFor{10};  // After that, the traffic is unknown again.
constexpr seconds kWarmUp{1};  // At most so long, only the canary writes to a broker that is back.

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

// The canary's and the idle partitions go first: what a broker does for the first time it does on
// them, and no client waits for it.
std::vector<std::size_t> next_to_return(const PartitionTable& table,
                                        const std::vector<std::size_t>& away,
                                        LeaderState& leaders) {
    auto& handover = leaders.handover;
    std::vector<std::size_t> next;
    std::size_t idle = 0;
    for (const auto place : away) {
        if (leaders.elections == 0 && is_canary(table, place)) {
            next.push_back(place);
        } else if (idle < kIdleAtOnce && is_idle(handover, table, place) &&
                   handover.tried.insert(table.name(place)).second) {
            // Each idle partition has one early attempt, so that it cannot hold up the busy ones.
            next.push_back(place);
            ++idle;
        }
    }
    if (!next.empty()) {
        leaders.elections = std::max<std::size_t>(leaders.elections, 1);
        return next;
    }
    const auto step = std::min(leaders.elections++, kElectedAtOnce.size() - 1);
    next = away;
    const auto most = std::min(next.size(), kElectedAtOnce.at(step));
    if (!handover.idle_topics.empty()) {
        // Most partitions of the coordinators have no traffic, so they precede the busy topics.
        std::ranges::nth_element(
            next, next.begin() + static_cast<std::ptrdiff_t>(most), {}, [&](std::size_t place) {
                return std::tuple(is_idle(handover, table, place),
                                  !table.topics()[table.at(place).topic].internal, place);
            });
    }
    next.resize(most);
    return next;
}

// As their leader, such a broker would fail every read of records in tiered storage.
const NodeView* loading_leader(const std::vector<std::size_t>& away, const ClusterView& view) {
    const auto& table = view.kafka.partitions;
    for (const auto& node : view.nodes) {
        const auto* const loading = find_symptom(node, agent_api::kRemoteIndexLoading);
        if (is_fresh(view, node.heard) && loading != nullptr &&
            loading->severity == agent_api::kInformation &&
            std::ranges::any_of(away, [&](std::size_t place) {
                return table.brokers()[table.replicas(place).front()] == node.id;
            })) {
            return &node;
        }
    }
    return nullptr;
}

// The next ones once the metadata tell of the last ones.
void elect(const std::vector<std::size_t>& away, LeaderState& leaders, const Situation& now,
           Step& step) {
    const auto& kafka = now.view.kafka;
    const auto* const controller = way_to_controller(now.view);
    if (now.now - leaders.handover.began > kIdleFor) {
        leaders.handover.idle_topics.clear();
    }
    if (controller == nullptr || std::max(kafka.taken, kafka.followed) <= leaders.elected) {
        return;
    }
    if (leaders.elections == 1 && now.now - leaders.elected < kWarmUp &&
        !have_canaries_passed(leaders, now.view)) {
        step.waits.push_back({.code = "CANARY_FIRST",
                              .message = "waiting for the canary to write to the new leader"});
        return;
    }
    leaders.elected = now.now;
    std::vector<Election> elections;
    for (const auto place : next_to_return(kafka.partitions, away, leaders)) {
        elections.push_back({.place = place});
    }
    order_elections(kafka.partitions, elections, *controller, step);
}

}  // namespace

void skip_warm_up(LeaderState& leaders) {
    leaders.elections = std::max(leaders.elections, kWarmStep);
}

bool have_canaries_passed(const LeaderState& leaders, const ClusterView& view) {
    // Such a record was written after the election.
    return leaders.served >= leaders.elected &&
           std::ranges::all_of(view.nodes, [&](const NodeView& node) {
               return node.role != Role::kafka ||
                      (node.heard && node.clients_wait &&
                       *node.heard - *node.clients_wait > leaders.served + kafka::kCanaryPeriod);
           });
}

LeadersReturn return_leaders(std::vector<std::size_t> away, LeaderState& leaders,
                             std::chrono::milliseconds clients_may_wait, const Situation& now,
                             Step& step) {
    const auto& table = now.view.kafka.partitions;
    std::erase_if(away, [&](std::size_t place) {
        return now.view.own.drained.contains(table.brokers()[table.replicas(place).front()]) &&
               !is_canary(table, place);
    });
    if (const auto gap = now.now - std::exchange(leaders.tended, now.now); gap > kLongestGap) {
        leaders.moved += gap - kLongestGap;
        leaders.excused += gap - kLongestGap;
    }
    const auto before = std::exchange(leaders.away, away.size());
    step.leaders_away = away.size();
    if (away.empty()) {
        return LeadersReturn::done;
    }
    // A broker that has taken this many at once needs neither a warm-up nor smaller steps.
    if (before >= away.size() + kElectedAtOnce[kWarmStep]) {
        skip_warm_up(leaders);
    }
    // Each move costs clients a moment: not while they still wait because of the last one.
    auto blocker = clients_waiting(now.view, clients_may_wait);
    if (before == 0 || away.size() < before) {
        leaders.moved = now.now;
    }
    if (blocker && now.now - leaders.moved < kPatienceWithClients) {
        leaders.excused = now.now;
    }
    if (const auto* const loading = loading_leader(away, now.view)) {
        leaders.excused = now.now;  // Its agent limits this wait.
        blocker = Blocker{.code = agent_api::kRemoteIndexLoading,
                          .message = loading->name + " is loading the index of tiered storage",
                          .node = loading->name};
    }
    if (now.now - std::max(leaders.moved, leaders.excused) >= kPatience) {
        return LeadersReturn::given_up;
    }
    step.waits.push_back({.code = "LEADERS_AWAY",
                          .message = fmt::format("waiting for preferred leader election of {}",
                                                 counted(away.size(), "partition"))});
    if (blocker) {
        step.waits.push_back(*std::move(blocker));
    } else {
        elect(away, leaders, now, step);
    }
    return LeadersReturn::under_way;
}

bool leaders_are_back(Operation& operation, LeaderState& leaders,
                      std::chrono::milliseconds clients_may_wait, const Situation& now,
                      Step& step) {
    const auto away = leaders_away(operation, now.view);
    const auto result = return_leaders(away, leaders, clients_may_wait, now, step);
    if (result == LeadersReturn::given_up) {
        operation.tell(now.wall, fmt::format("{} did not return to the preferred leader",
                                             counted(away.size(), "partition")));
    }
    return result != LeadersReturn::under_way;
}

void order_elections(const PartitionTable& table, const std::vector<Election>& elections,
                     const NodeView& controller, Step& step) {
    std::map<std::size_t, std::int32_t> leaders;  // A request names each topic once.
    for (const auto& [place, leader] : elections) {
        leaders[place] = table.brokers()[table.replicas(place)[leader]];
    }
    std::vector<std::size_t> all;
    std::map<std::int32_t, std::vector<std::size_t>> by_leader;
    for (const auto& [place, broker] : leaders) {
        all.push_back(place);
        by_leader[broker].push_back(place);
    }
    step.orders.push_back(
        ElectionOrder{.node = controller.name, .partitions = by_topic(table, all)});
    for (const auto& [broker, places] : by_leader) {
        step.elected[broker] = by_topic(table, places);
    }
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
