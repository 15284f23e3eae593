#include "coordinator/plan/placement/leader_balance.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include "coordinator/plan/placement/leader_shares.hpp"

namespace ballast::coordinator {
namespace {

// A plan reacts at one deviation and aims for a smaller one, so that noise starts no second plan.
constexpr double kTrafficTolerance = 0.10;
constexpr double kTrafficAim = 0.05;
constexpr double kCopyAim = 0.09;
constexpr double kWorthwhile = 0.02;
constexpr double kLeastTraffic = 100 << 10U;  // of the whole cluster, in bytes per second
// The partitions that are not busy have at most this share of the traffic together.
constexpr double kIdleShare = 0.005;
constexpr std::int64_t kCopySearchBudget = 5'000'000;

struct TrafficCopy {
    std::uint32_t partition = 0;
    BrokerIndex from = kNobody;
    BrokerIndex to = kNobody;
    double worth = 0;  // the deviation that it removes, per byte
};

double deviation(double share) {
    return std::max(0.0, std::abs(share - 1) - kCopyAim);
}

// The best replica that `to` could receive in order to lead it.
TrafficCopy find_copy(BrokerIndex to, std::span<const std::uint32_t> busy,
                      const LeaderShares& shares, const WorkingAssignment& now,
                      const LargeTopics& large) {
    TrafficCopy best;
    for (const auto place : busy) {
        const auto weight = shares.weight(place);
        const auto of_leader = shares.share(now.replicas(place).front());
        const auto removed = deviation(of_leader) - deviation(of_leader - weight) +
                             deviation(shares.share(to)) - deviation(shares.share(to) + weight);
        const auto worth = removed / static_cast<double>(now.weights()[place]);
        if (removed < std::min(kWorthwhile, weight / 2) || worth <= best.worth ||
            !now.is_movable(place)) {
            continue;
        }
        auto from = kNobody;
        for (const auto broker : now.replicas(place)) {
            if (now.may_have(to, place, broker) && large.allows(place, broker, to) &&
                (from == kNobody || now.weight().part(broker) > now.weight().part(from))) {
                from = broker;
            }
        }
        if (from != kNobody) {
            best = {.partition = place, .from = from, .to = to, .worth = worth};
        }
    }
    return best;
}

}  // namespace

LeaderBalance::LeaderBalance(const ReassignmentInput& input, WorkingAssignment& now,
                             const LargeTopics& large)
    : in_(input), now_(now), large_(large), roles_(now.partitions()) {
    for (const auto& topic : large.topics()) {
        for (const auto place : topic.partitions) {
            roles_[place] = Use::large;
        }
    }
    const auto all = std::accumulate(in_.traffic.begin(), in_.traffic.end(), 0.0);
    for (std::uint32_t place = 0; all >= kLeastTraffic && place < now.partitions(); ++place) {
        if (in_.traffic[place] > all * kIdleShare / now.partitions()) {
            busy_.push_back(place);
            roles_[place] = Use::busy;
        }
    }
}

void LeaderBalance::add_forced(ForcedBytes& forced) const {
    const LeaderShares shares(in_, now_, busy_, in_.traffic);
    std::vector<double> reachable(in_.brokers.size());
    std::optional<double> cheapest;  // in bytes per share
    for (const auto place : busy_) {
        if (now_.is_movable(place)) {
            const auto cost = static_cast<double>(in_.sizes[place]) / shares.weight(place);
            cheapest = std::min(cheapest.value_or(cost), cost);
        }
        for (const auto broker : in_.table.replicas(place)) {
            reachable[broker] += shares.weight(place);
        }
    }
    for (const auto broker : shares.by_share()) {
        forced.in[broker] = std::max(
            forced.in[broker], (1 - kTrafficTolerance - reachable[broker]) * cheapest.value_or(0));
    }
}

bool LeaderBalance::balance_traffic(const MoveReplica& move) {
    const auto before = LeaderShares(in_, now_, busy_, in_.traffic).excess(kTrafficTolerance);
    if (busy_.empty() || before == 0) {
        return false;
    }
    std::vector<std::vector<BrokerIndex>> orders;
    for (const auto place : busy_) {
        orders.emplace_back(now_.replicas(place).begin(), now_.replicas(place).end());
    }
    LeaderShares shares(in_, now_, busy_, in_.traffic);
    shares.even_out(kTrafficAim);
    bool has_copied = false;
    for (auto budget = kCopySearchBudget;
         move && shares.excess(has_copied ? kCopyAim : kTrafficTolerance) > 0;) {
        TrafficCopy copy;
        for (const auto to : shares.by_share()) {
            if (copy.to == kNobody && shares.share(to) < 1 && budget > 0) {
                budget -= std::ssize(busy_);
                copy = find_copy(to, busy_, shares, now_, large_);
            }
        }
        if (copy.to == kNobody) {
            break;
        }
        const auto leader = now_.replicas(copy.partition).front();
        move(copy.partition, copy.from, copy.to);
        shares.pass(copy.partition, leader, copy.to);
        shares.even_out(kTrafficAim);
        has_copied = true;
    }
    // Where a few hot partitions make the goal unreachable, small gains are only noise.
    if (const auto after = shares.excess(kTrafficTolerance);
        !has_copied && after > 0 && after > before - kWorthwhile) {
        for (std::size_t i = 0; i < busy_.size(); ++i) {
            std::for_each(orders[i].rbegin(), orders[i].rend(),
                          [&](BrokerIndex broker) { now_.prefer(busy_[i], broker); });
        }
    }
    return has_copied;
}

void LeaderBalance::spread_idle_topics() {
    for (const auto& topic : large_.topics()) {
        auto idle = topic.partitions;
        std::erase_if(idle, [this](std::uint32_t place) { return is_busy(place); });
        LeaderShares(in_, now_, idle, {}).even_out(in_.tolerance);
    }
}

}  // namespace ballast::coordinator
