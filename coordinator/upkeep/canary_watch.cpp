#include "coordinator/upkeep/canary_watch.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <set>

#include "common/agent_api/error_table.hpp"
#include "common/base/plural.hpp"
#include "coordinator/model/node_symptoms.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::chrono::seconds kProbePeriod{10};
constexpr std::chrono::seconds kSuspectPeriod{1};
constexpr std::chrono::seconds kBrokerSettles{10};
constexpr std::size_t kKeptRounds = 10;
constexpr std::ptrdiff_t kLeastBadRounds = 4;
constexpr std::size_t kRoundsToRecover = 4;

// Other findings describe the rest.
std::vector<const NodeView*> settled_brokers(const ClusterView& view) {
    auto brokers = nodes_of(view, Role::kafka);
    std::erase_if(brokers, [&](const NodeView* node) {
        return !is_fresh(view, node->heard) || node->state != node_state::kServing ||
               !is_registered(view.kafka, node->id) ||
               view.now - node->serves_from.value_or(view.now) < kBrokerSettles;
    });
    return brokers;
}

std::optional<std::int32_t> canary_partition(const PartitionTable& table, std::int32_t broker,
                                             bool is_leader) {
    const auto* const topic = table.canary();
    for (std::size_t i = 0; topic != nullptr && i < topic->count; ++i) {
        const auto partition = table.at(topic->first + i);
        const auto place = is_leader ? partition.leader : 0;
        if (place >= 0 && place < std::ssize(partition.replicas) &&
            table.brokers()[partition.replicas[static_cast<std::size_t>(place)]] == broker) {
            return partition.partition;
        }
    }
    return std::nullopt;
}

void add_evidence(const NodeView& node, std::int64_t retransmissions, Notice& notice) {
    std::vector<std::string_view> strains;
    for (const auto* const code : {agent_api::kCpuThrottled, agent_api::kCpuPressure,
                                   agent_api::kGcPausesLong, agent_api::kConnectionLimitReached}) {
        if (find_symptom(node, code) != nullptr) {
            strains.emplace_back(code);
        }
    }
    notice.message += fmt::format(
        ". {}; {}; {}",
        retransmissions > 0 ? fmt::format("The network loses packets, because TCP had to repeat {}",
                                          retransmissions)
                            : "No request is known to be lost in the network",
        has_sick_disk(node) ? "a disk is slow" : "its disks answer",
        strains.empty() ? "no lack of CPU is reported"
                        : fmt::format("it also has {}", fmt::join(strains, ", ")));
    notice.next_step =
        retransmissions == 0 && (has_sick_disk(node) || !strains.empty())
            ? fmt::format("follow the other findings about {}", node.name)
            : fmt::format(
                  "check the network of {0}: its link errors (ip -s link), its firewall, and "
                  "whether large packets arrive (ping -M do -s 1472 {1}){2}. Meanwhile, `ballast "
                  "node drain {0}` moves its clients to other brokers",
                  node.name, node.address,
                  retransmissions > 0
                      ? ""
                      : fmt::format("; also read `ballast logs {} --level WARN`", node.name));
}

}  // namespace

bool CanaryWatch::Target::is_suspect() const {
    return std::ranges::any_of(rounds | std::views::reverse | std::views::take(kRoundsToRecover),
                               &Round::is_bad);
}

// What only one of several probers sees may be due to its own network.
bool CanaryWatch::Target::is_failing() const {
    std::set<std::string_view> witnesses;
    for (const auto& round : rounds | std::views::filter(&Round::is_bad)) {
        witnesses.insert(round.prober);
    }
    return is_suspect() && witnesses.size() >= probers &&
           std::ranges::count_if(rounds, &Round::is_bad) >= kLeastBadRounds;
}

std::vector<ProbeOrder> CanaryWatch::due(const ClusterView& view, bool spares_client_ports) {
    std::erase_if(targets_, [&](const auto& one) { return find_node(view, one.first) == nullptr; });
    const auto brokers = settled_brokers(view);
    for (auto& [name, target] : targets_) {
        if (std::ranges::count(brokers, name, &NodeView::name) == 0) {
            target.rounds.clear();
            target.figures.latency.reset();
        }
    }
    std::vector<ProbeOrder> orders;
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        const auto& node = *brokers[i];
        auto& target = targets_[node.name];
        if (std::exchange(target.incarnation, node.incarnation) != node.incarnation) {
            target.rounds.clear();
        }
        if (view.now < target.next) {
            continue;
        }
        target.next = SteadyTime::max();
        target.probers = brokers.size() > 2 ? 2 : 1;
        // Its two neighbors take turns.
        const auto turn = target.turns++;
        const auto distance = turn % 2 == 0 ? 1 : brokers.size() - 1;
        orders.push_back(
            {.prober = brokers[(i + distance) % brokers.size()]->name,
             .target = node.name,
             .incarnation = node.incarnation,
             .request = {
                 .broker = node.id,
                 .partition = view.now < next_write_
                                  ? std::nullopt
                                  : canary_partition(view.kafka.partitions, node.id, true),
                 .is_thorough = !spares_client_ports && (target.is_suspect() || turn % 3 == 0)}});
    }
    return orders;
}

void CanaryWatch::take(const ProbeOrder& order, const std::optional<agent_api::CanaryProbe>& result,
                       SteadyTime now) {
    const auto found = targets_.find(order.target);
    if (found == targets_.end()) {
        return;
    }
    auto& target = found->second;
    target.next = now + kProbePeriod;
    if (!result || target.incarnation != order.incarnation) {
        return;
    }
    const auto& round = target.rounds.emplace_back(order.prober, *result);
    ++target.figures.probes;
    target.figures.failures += round.is_bad() ? 1 : 0;
    target.figures.latency =
        result->latency.count() > 0 ? std::optional(result->latency) : std::nullopt;
    if (!result->refusal.empty() &&
        agent_api::classify_error("Produce", result->refusal) == agent_api::ErrorClass::failure) {
        next_write_ = now + std::chrono::hours{1};
    }
    if (target.rounds.size() > kKeptRounds) {
        target.rounds.pop_front();
    }
    target.next = target.is_suspect() ? now + kSuspectPeriod : target.next;
}

std::vector<Notice> CanaryWatch::notices(const ClusterView& view) const {
    std::vector<Notice> notices;
    for (const auto& [name, target] : targets_) {
        const auto* const node = find_node(view, name);
        if (node == nullptr || !target.is_failing()) {
            continue;
        }
        std::set<std::string_view> probers;
        std::string failure;
        std::int64_t retransmissions = 0;
        for (const auto& round : target.rounds | std::views::filter(&Round::is_bad)) {
            probers.insert(round.prober);
            retransmissions += round.result.retransmissions;
            failure = round.result.failure.empty() ? failure : round.result.failure;
        }
        auto& notice = notices.emplace_back(Notice{
            .code = kCanaryFailing,
            .message =
                fmt::format("{}: {} of the canary's last {} from {} failed or were slow{}{}", name,
                            std::ranges::count_if(target.rounds, &Round::is_bad),
                            counted(target.rounds.size(), "probe"), fmt::join(probers, " and "),
                            failure.empty() ? "" : "; ", failure),
            .degrades = true,
            .nodes = {name}});
        add_evidence(*node, retransmissions, notice);
    }
    return notices;
}

std::map<std::string, ProbedBroker> CanaryWatch::figures() const {
    std::map<std::string, ProbedBroker> all;
    for (const auto& [name, target] : targets_) {
        (all[name] = target.figures).is_failing = target.is_failing();
    }
    return all;
}

const NodeView* choose_topic_maker(const ClusterView& view, std::size_t attempt) {
    const auto brokers = settled_brokers(view);
    const auto& table = view.kafka.partitions;
    // A topic that is made while brokers are missing would have too few replicas, or too many here.
    if (!has_fresh_metadata(view) || brokers.size() < nodes_of(view, Role::kafka).size()) {
        return nullptr;
    }
    auto lacking = brokers;
    std::erase_if(lacking, [&](const NodeView* node) {
        return canary_partition(table, node->id, false).has_value();
    });
    if (lacking.empty()) {
        return nullptr;
    }
    // With ZooKeeper, only the controller creates topics.
    const auto controller = std::ranges::find(brokers, view.kafka.controller, &NodeView::id);
    return needs_zookeeper(view) && controller != brokers.end() ? *controller
                                                                : lacking[attempt % lacking.size()];
}

}  // namespace ballast::coordinator
