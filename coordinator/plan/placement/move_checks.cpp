#include "coordinator/plan/placement/move_checks.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/min_isr.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::size_t kPunctuation = 8;  // around a topic or a move in the journal's JSON

std::size_t journal_bytes(const PartitionMove& move) {
    return fmt::formatted_size("{}{}{}{}", move.partition, fmt::join(move.from, ","),
                               fmt::join(move.to, ","), move.bytes);
}

// The journal has the numbers of the directories, not their paths.
std::size_t journal_bytes(const DiskMove& move) {
    return fmt::formatted_size("{}{}999999{}", move.partition, move.broker, move.bytes);
}

template <class Move>
std::size_t count_fitting(const std::vector<Move>& moves) {
    std::set<std::string> topics;
    std::size_t bytes = 0;
    std::size_t kept = 0;
    for (; kept < std::min(moves.size(), kMostMoves); ++kept) {
        const auto& move = moves[kept];
        bytes += journal_bytes(move) + kPunctuation;
        bytes += topics.insert(move.topic).second ? move.topic.size() + kPunctuation : 0;
        if (bytes > kMostJournalBytes) {
            break;
        }
    }
    return kept;
}

template <class Move>
std::size_t keep_largest(std::vector<Move>& moves) {
    const auto all = moves.size();
    if (count_fitting(moves) < all) {
        std::ranges::sort(moves, std::greater{}, &Move::bytes);
        moves.resize(count_fitting(moves));
    }
    return all - moves.size();
}

using TopicStarts = std::map<std::string_view, std::size_t>;

TopicStarts starts_of(const PartitionTable& table) {
    TopicStarts starts;
    for (const auto& topic : table.topics()) {
        starts.emplace(topic.name, topic.first);
    }
    return starts;
}

std::size_t place_of(const TopicStarts& starts, const PartitionMove& move) {
    return starts.at(move.topic) + static_cast<std::size_t>(move.partition);
}

// If the leader has just died, another in-sync replica is about to take over.
bool has_live_leader(const KafkaView& kafka, const PartitionView& partition) {
    for (std::size_t i = 0; partition.leader >= 0 && i < partition.replicas.size(); ++i) {
        if ((partition.isr >> i & 1U) != 0 &&
            is_registered(kafka, kafka.partitions.brokers()[partition.replicas[i]])) {
            return true;
        }
    }
    return false;
}

// Kafka applies the smaller of min.insync.replicas and the number of replicas.
// Source: kafka.cluster.Partition.effectiveMinIsr.
std::string consequences(int replicas, std::optional<int> min_isr) {
    std::string text = replicas == 1
                           ? "A partition with one replica is offline whenever its broker "
                             "is down, and is lost with its disk. "
                           : "";
    if (!min_isr) {
        return text + "min.insync.replicas is not known at the moment.";
    }
    text += fmt::format("min.insync.replicas is {}", *min_isr);
    if (replicas < *min_isr) {
        text += fmt::format(", but Kafka will acknowledge acks=all writes with only {} {}",
                            replicas, replicas == 1 ? "copy" : "copies");
    }
    if (replicas <= *min_isr) {
        return text + ". Writes with acks=all will fail whenever one replica is down.";
    }
    return text + fmt::format(", so writes with acks=all will fail once {} replicas are down.",
                              replicas - *min_isr + 1);
}

}  // namespace

std::size_t keep_what_fits(std::vector<PartitionMove>& moves) {
    const auto later = keep_largest(moves);
    std::ranges::sort(moves, {}, [](const PartitionMove& move) {
        return std::pair(std::string_view(move.topic), move.partition);
    });
    return later;
}

std::size_t keep_what_fits(std::vector<DiskMove>& moves) {
    return keep_largest(moves);
}

std::vector<Blocker> check_leaders(const KafkaView& kafka, std::vector<PartitionMove>& moves,
                                   const std::vector<std::string>& exclude) {
    const auto starts = starts_of(kafka.partitions);
    NamedPartitions leaderless;
    std::erase_if(moves, [&](const PartitionMove& move) {
        const auto place = place_of(starts, move);
        if (has_live_leader(kafka, kafka.partitions.at(place))) {
            return false;
        }
        if (std::ranges::find(exclude, move.topic) == exclude.end()) {
            leaderless.add(kafka.partitions.name(place));
        }
        return true;
    });
    if (leaderless.count == 0) {
        return {};
    }
    return {{.code = "NO_LEADER",
             .message = fmt::format("there is no live leader to copy from for {}: start the broker "
                                    "that has the data, or leave the topic out with "
                                    "`ballast rebalance --exclude TOPIC`",
                                    words(leaderless)),
             .partitions = leaderless}};
}

std::vector<Blocker> warn_of_fewer_replicas(const KafkaView& kafka,
                                            const std::vector<PartitionMove>& moves) {
    const auto starts = starts_of(kafka.partitions);
    const MinIsr min_isr(kafka);
    using Change = std::tuple<std::string_view, std::size_t, std::size_t, std::optional<int>>;
    std::map<Change, NamedPartitions> changes;
    for (const auto& move : moves) {
        if (move.to.size() < move.from.size()) {
            const auto place = place_of(starts, move);
            changes[{move.topic, move.to.size(), move.from.size(),
                     min_isr.most(kafka.partitions.at(place))}]
                .add(kafka.partitions.name(place));
        }
    }
    std::vector<Blocker> warnings;
    warnings.reserve(changes.size());
    for (const auto& [change, partitions] : changes) {
        const auto& [topic, after, before, minimum] = change;
        warnings.push_back(
            {.code = "FEWER_REPLICAS",
             .message = fmt::format("The replication factor of {} falls from {} to {}. {}",
                                    words(partitions), before, after,
                                    consequences(static_cast<int>(after), minimum)),
             .partitions = partitions});
    }
    return warnings;
}

}  // namespace ballast::coordinator
