#include "coordinator/usage/transaction_watch.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::string_view kAbortAdvice =
    "run `ballast kafka transactions find-hanging --broker-id {1}`. Abort only what it lists, with "
    "`ballast kafka transactions abort --topic TOPIC --partition N --start-offset OFFSET`, which "
    "discards the records of that transaction";
constexpr std::string_view kAgentlessAbortAdvice =
    "run Kafka's `kafka-transactions.sh find-hanging --topic {0}`, and then `abort` only for what "
    "that lists, which discards the transaction's records";

}  // namespace

std::vector<PartitionTransactions> TransactionWatch::choose(const PartitionTable& table) {
    const auto count = table.partitions();
    std::vector<std::size_t> places;
    for (std::size_t i = 0; i < std::min(count, kWindow); ++i) {
        places.push_back((next_ + i) % count);
    }
    next_ = count == 0 ? 0 : (next_ + places.size()) % count;
    auto before = std::exchange(held_, {});
    for (const auto& topic : before.empty() ? std::span<const TopicEntry>() : table.topics()) {
        for (auto one = before.lower_bound({topic.name, 0});
             one != before.end() && one->first.first == topic.name; ++one) {
            if (const auto number = static_cast<std::size_t>(one->first.second);
                number < topic.count) {
                places.push_back(topic.first + number);
                held_.insert(*one);
            }
        }
    }
    std::ranges::sort(places);
    places.erase(std::ranges::unique(places).begin(), places.end());
    std::vector<PartitionTransactions> chosen;
    for (const auto place : places) {
        if (const auto partition = table.at(place); partition.leader >= 0) {
            const auto leader = partition.replicas[static_cast<std::size_t>(partition.leader)];
            chosen.push_back({.topic = table.topics()[partition.topic].name,
                              .partition = partition.partition,
                              .leader = table.brokers()[leader]});
        }
    }
    return chosen;
}

std::vector<PartitionTransactions> TransactionWatch::choose_of(
    const PartitionTable& table, const std::set<std::int32_t>& leaders) {
    auto chosen = choose(table);
    std::erase_if(chosen, [&](const PartitionTransactions& one) {
        if (leaders.contains(one.leader)) {
            return false;
        }
        held_.erase({one.topic, one.partition});
        return true;
    });
    return chosen;
}

std::vector<PartitionTransactions> TransactionWatch::take_offsets(
    std::span<const PartitionTransactions> read, SteadyTime now) {
    constexpr std::size_t kMostDescribed = 20;
    std::vector<std::pair<SteadyTime, const PartitionTransactions*>> stuck;
    for (const auto& partition : read) {
        if (partition.stable_offset < 0 || partition.end_offset < 0) {
            continue;
        }
        const Place place(partition.topic, partition.partition);
        const auto known = held_.find(place);
        if (known == held_.end()) {
            if (partition.is_held() && held_.size() < kWindow) {
                held_[place] = {
                    .stable_offset = partition.stable_offset, .since = now, .seen = now};
            }
        } else if (!partition.is_held() || known->second.stable_offset != partition.stable_offset) {
            held_.erase(known);
        } else {
            known->second.seen = now;
            known->second.leader = partition.leader;
            if (!known->second.is_described) {
                stuck.emplace_back(known->second.since, &partition);
            }
        }
    }
    std::ranges::sort(stuck);
    stuck.resize(std::min(stuck.size(), kMostDescribed));
    std::vector<PartitionTransactions> chosen;
    std::ranges::transform(stuck, std::back_inserter(chosen),
                           [](const auto& entry) { return *entry.second; });
    return chosen;
}

// If the login may not describe producers, the age counts from when the transaction was first seen.
void TransactionWatch::take_descriptions(std::span<const PartitionTransactions> described,
                                         SteadyTime now) {
    for (const auto& partition : described) {
        const auto known = held_.find({partition.topic, partition.partition});
        if (known == held_.end()) {
            continue;
        }
        auto& held = known->second;
        if (partition.problem) {
            held.is_described = partition.problem->code == "TOPIC_AUTHORIZATION_FAILED";
            continue;
        }
        held.is_described = true;
        const auto open =
            std::ranges::find(partition.open, held.stable_offset, &OpenTransaction::start_offset);
        held.has_ended = open == partition.open.end();
        if (!held.has_ended && open->is_late && open->age) {
            held.seen = now;
            held.since = std::min<SteadyTime>(held.since, now - *open->age);
        }
    }
}

void TransactionWatch::take_loads(std::span<const TransactionLoad> loads, SteadyTime now) {
    const auto before = std::exchange(loads_, {});
    for (const auto& load : loads) {
        const auto earlier = before.find(load.broker);
        loads_[load.broker] = {.since = earlier == before.end() ? now : earlier->second.since,
                               .allowance = load.allowance};
    }
}

std::vector<Notice> TransactionWatch::notices(SteadyTime now, bool has_agents) const {
    std::vector<Notice> found;
    for (const auto& [broker, load] : loads_) {
        if (now - load.since >= std::chrono::minutes{1} + load.allowance) {
            const auto node = fmt::format("kafka-{}", broker);
            found.push_back(
                {.code = "TRANSACTION_COORDINATOR_FAILED",
                 .message = fmt::format(
                     "{} has reported for longer than its logs can explain that it is loading "
                     "__transaction_state, so transactional producers that it coordinates fail",
                     node),
                 .next_step = fmt::format(
                     "search the log of {0} for \"load-txns-for-partition\", and restart {0}",
                     node),
                 .degrades = true,
                 .is_critical = true,
                 .nodes = {node}});
        }
    }
    NamedPartitions late;
    std::string topic;
    std::int32_t leader = 0;
    std::set<std::string> leaders;
    for (const auto& [place, held] : held_) {
        if (late_after_ && !held.has_ended && held.seen - held.since > *late_after_) {
            leader = topic.empty() ? held.leader : leader;
            topic = topic.empty() ? place.first : topic;
            late.add(fmt::format("{}-{}", place.first, place.second));
            leaders.insert(fmt::format("kafka-{}", held.leader));
        }
    }
    if (late.count > 0) {
        found.push_back(
            {.code = "TRANSACTION_LATE",
             .message = fmt::format(
                 "a transaction in {} is open for longer than transaction.max.timeout.ms, so "
                 "read_committed consumers cannot read past it",
                 words(late)),
             .next_step = fmt::format(
                 fmt::runtime(has_agents ? kAbortAdvice : kAgentlessAbortAdvice), topic, leader),
             .degrades = true,
             .nodes = {leaders.begin(), leaders.end()},
             .partitions = std::move(late.names)});
    }
    return found;
}

void read_transactions(AskedBrokers& brokers, std::vector<PartitionTransactions> chosen,
                       const Clock& clock, TransactionWatch& watch) {
    read_stable_offsets(brokers, chosen);
    auto stuck = watch.take_offsets(chosen, clock.steady());
    stuck.resize(describe_transactions(brokers, stuck, clock, std::chrono::seconds{2}));
    watch.take_descriptions(stuck, clock.steady());
    if (const auto age = watch.has_open_transactions() ? read_late_after(brokers) : std::nullopt) {
        watch.set_late_after(*age);
    }
}

}  // namespace ballast::coordinator
