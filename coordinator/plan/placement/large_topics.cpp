#include "coordinator/plan/placement/large_topics.hpp"

#include <algorithm>
#include <numeric>

namespace ballast::coordinator {
namespace {

constexpr double kLargeShare = 0.05;  // of the cluster's bytes
constexpr double kLargeBytes = 16 << 20U;
// The byte balance spreads a topic with more partitions by itself, and much faster.
constexpr std::uint32_t kMostSpreadPartitions = 2000;
constexpr double kTopicTolerance = 0.25;

double sum_of(std::span<const std::int64_t> sizes) {
    return static_cast<double>(std::accumulate(sizes.begin(), sizes.end(), std::int64_t{0}));
}

}  // namespace

double LargeTopics::Topic::least(BrokerIndex broker) const {
    return bytes.even[broker] - std::max(bytes.even[broker] * kTopicTolerance, largest);
}

double LargeTopics::Topic::most(BrokerIndex broker) const {
    return 2 * bytes.even[broker] - least(broker);
}

LargeTopics::LargeTopics(const ReassignmentInput& input, const WorkingAssignment& now)
    : in_(input), now_(now), topic_of_(now.partitions()) {
    const auto threshold = std::max(sum_of(in_.sizes) * kLargeShare, kLargeBytes);
    const RackRule rule(in_.brokers);
    for (const auto& entry : in_.table.topics()) {
        if (entry.count > kMostSpreadPartitions ||
            sum_of(in_.sizes.subspan(entry.first, entry.count)) < threshold) {
            continue;
        }
        auto& topic = topics_.emplace_back();
        topic.bytes.has.resize(in_.brokers.size());
        RackRule::Weights weights{};
        for (auto place = entry.first; place < entry.first + entry.count; ++place) {
            if (!now.is_movable(place) || std::ranges::count(now.replicas(place), kNobody) > 0) {
                continue;
            }
            const auto size = static_cast<double>(in_.sizes[place]);
            topic_of_[place] = static_cast<std::uint8_t>(topics_.size());
            topic.partitions.push_back(place);
            topic.largest = std::max(topic.largest, size);
            weights.at(now.replicas(place).size()) += size;
            for (const auto broker : now.replicas(place)) {
                topic.bytes.has[broker] += size;
            }
        }
        topic.bytes.even = rule.shares(weights);
        std::ranges::sort(topic.partitions, {},
                          [&](std::uint32_t place) { return std::pair(in_.sizes[place], place); });
    }
}

ForcedBytes LargeTopics::forced() const {
    ForcedBytes forced{.in = std::vector<double>(in_.brokers.size()),
                       .out = std::vector<double>(in_.brokers.size())};
    for (const auto& topic : topics_) {
        for (BrokerIndex broker = 0; broker < in_.brokers.size(); ++broker) {
            forced.in[broker] += std::max(0.0, topic.least(broker) - topic.bytes.has[broker]);
            forced.out[broker] += std::max(0.0, topic.bytes.has[broker] - topic.most(broker));
        }
    }
    return forced;
}

bool LargeTopics::allows(std::uint32_t partition, BrokerIndex from, BrokerIndex to) const {
    if (topic_of_[partition] == 0) {
        return true;
    }
    const auto& topic = topics_[topic_of_[partition] - 1U];
    const auto size = static_cast<double>(in_.sizes[partition]);
    return topic.bytes.has[from] - size >= topic.least(from) &&
           topic.bytes.has[to] + size <= topic.most(to);
}

void LargeTopics::note_move(std::uint32_t partition, BrokerIndex from, BrokerIndex to) {
    if (topic_of_[partition] != 0) {
        auto& has = topics_[topic_of_[partition] - 1U].bytes.has;
        has[from] -= static_cast<double>(in_.sizes[partition]);
        has[to] += static_cast<double>(in_.sizes[partition]);
    }
}

// Takes the largest partition that fits the gap, or else the smallest, and the partner that gains
// most.
bool LargeTopics::move_one(const Topic& topic, BrokerIndex broker, const MoveReplica& move) const {
    const auto lacks = topic.least(broker) - topic.bytes.has[broker];
    const auto gap = std::max(lacks, topic.bytes.has[broker] - topic.most(broker));
    if (gap <= 0 || !in_.brokers[broker].takes) {
        return false;
    }
    std::vector<std::pair<double, BrokerIndex>> partners;
    for (BrokerIndex other = 0; other < in_.brokers.size(); ++other) {
        if (other != broker && in_.brokers[other].takes) {
            const auto fullness = topic.bytes.part(other) + now_.weight().part(other);
            partners.emplace_back(lacks > 0 ? -fullness : fullness, other);
        }
    }
    std::ranges::sort(partners);
    for (const auto& [fullness, other] : partners) {
        const auto from = lacks > 0 ? other : broker;
        const auto to = lacks > 0 ? broker : other;
        std::optional<std::uint32_t> best;
        for (const auto place : topic.partitions) {
            if (best && static_cast<double>(in_.sizes[place]) > gap) {
                break;
            }
            if (in_.sizes[place] > 0 && std::ranges::count(now_.replicas(place), from) > 0 &&
                allows(place, from, to) && now_.may_have(to, place, from)) {
                best = place;
            }
        }
        if (best) {
            move(*best, from, to);
            return true;
        }
    }
    return false;
}

void LargeTopics::spread(const MoveReplica& move) const {
    for (const auto& topic : topics_) {
        for (bool has_moved = true; has_moved;) {
            has_moved = false;
            for (BrokerIndex broker = 0; broker < in_.brokers.size(); ++broker) {
                has_moved = move_one(topic, broker, move) || has_moved;
            }
        }
    }
}

}  // namespace ballast::coordinator
