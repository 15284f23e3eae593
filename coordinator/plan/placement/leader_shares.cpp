#include "coordinator/plan/placement/leader_shares.hpp"

#include <algorithm>
#include <cmath>

namespace ballast::coordinator {
namespace {

constexpr double kLeastGain = 1e-9;

}  // namespace

LeaderShares::LeaderShares(const ReassignmentInput& input, WorkingAssignment& now,
                           std::span<const std::uint32_t> partitions, std::span<const double> loads)
    : in_(input),
      now_(now),
      loads_(loads),
      shares_(input.brokers.size()),
      led_(input.brokers.size()) {
    double all = 0;
    for (const auto place : partitions) {
        all += in_.brokers[now.replicas(place).front()].takes ? weight(place) : 0;
    }
    if (all > 0) {
        even_ = all / static_cast<double>(by_share().size());
    }
    for (const auto place : partitions) {
        const auto leader = now.replicas(place).front();
        shares_[leader] += weight(place);
        if (now.is_movable(place)) {
            led_[leader].push_back(place);
        }
    }
}

std::vector<BrokerIndex> LeaderShares::by_share() const {
    std::vector<BrokerIndex> brokers;
    for (BrokerIndex broker = 0; broker < shares_.size(); ++broker) {
        if (in_.brokers[broker].takes) {
            brokers.push_back(broker);
        }
    }
    std::ranges::sort(brokers, {},
                      [this](BrokerIndex broker) { return std::pair(shares_[broker], broker); });
    return brokers;
}

double LeaderShares::excess(double tolerance) const {
    double sum = 0;
    for (std::size_t broker = 0; broker < shares_.size(); ++broker) {
        sum += in_.brokers[broker].takes ? std::max(0.0, std::abs(shares_[broker] - 1) - tolerance)
                                         : 0;
    }
    return sum;
}

// By how much the sum of squared shares falls.
double LeaderShares::gain(BrokerIndex broker, double change) const {
    return -change * (2 * shares_[broker] + change);
}

void LeaderShares::pass(std::uint32_t partition, BrokerIndex from, BrokerIndex to) {
    now_.prefer(partition, to);
    shares_[from] -= weight(partition);
    shares_[to] += weight(partition);
    std::erase(led_[from], partition);
    led_[to].push_back(partition);
}

// A broker often shares no partition with the one that has room, so each broker on a path takes one
// partition and passes on another. This is a breadth-first search for the shortest path that helps.
bool LeaderShares::pass_along_path(BrokerIndex source) {
    std::vector<Hop> hops(shares_.size());
    std::vector<bool> is_final(shares_.size());
    const auto total = [&](const Hop& hop, BrokerIndex to) {
        return hop.gain + gain(to, weight(hop.partition));
    };
    for (std::vector level{source}; !level.empty();) {
        std::vector<BrokerIndex> next;
        for (const auto from : level) {
            is_final[from] = true;
        }
        for (const auto from : level) {
            const auto received = from == source ? 0 : weight(hops[from].partition);
            budget_ -= std::ssize(led_[from]);
            for (const auto place : led_[from]) {
                const Hop hop{.partition = place,
                              .from = from,
                              .gain = hops[from].gain + gain(from, received - weight(place))};
                for (const auto to : now_.replicas(place)) {
                    if (is_final[to] || !in_.brokers[to].takes) {
                        continue;
                    }
                    if (hops[to].from == kNobody) {
                        next.push_back(to);
                    } else if (total(hop, to) <= total(hops[to], to)) {
                        continue;
                    }
                    hops[to] = hop;
                }
            }
        }
        const auto best =
            std::ranges::max_element(next, {}, [&](BrokerIndex to) { return total(hops[to], to); });
        if (best != next.end() && total(hops[*best], *best) > kLeastGain) {
            for (auto to = *best; to != source; to = hops[to].from) {
                pass(hops[to].partition, hops[to].from, to);
            }
            return true;
        }
        level = std::move(next);
    }
    return false;
}

// Exchanges a partition for a lighter one, where every single partition is too heavy to pass.
bool LeaderShares::swap_two(BrokerIndex source) {
    for (const auto heavy : led_[source]) {
        for (const auto other : now_.replicas(heavy).subspan(1)) {
            budget_ -= std::ssize(led_[other]);
            const auto light = std::ranges::find_if(led_[other], [&](std::uint32_t place) {
                const auto change = weight(heavy) - weight(place);
                return gain(source, -change) + gain(other, change) > kLeastGain &&
                       std::ranges::count(now_.replicas(place), source) > 0;
            });
            if (light != led_[other].end() && in_.brokers[other].takes) {
                pass(*light, other, source);
                pass(heavy, source, other);
                return true;
            }
        }
    }
    return false;
}

void LeaderShares::even_out(double tolerance) {
    for (bool has_changed = true; has_changed;) {
        has_changed = false;
        auto brokers = by_share();
        std::ranges::reverse(brokers);
        for (const auto broker : brokers) {
            budget_ -= std::ssize(brokers);
            if (budget_ < 0 || excess(tolerance) == 0) {
                return;
            }
            // Brokers below the average pass something on only when the others cannot.
            if (has_changed && shares_[broker] <= 1) {
                break;
            }
            has_changed =
                pass_along_path(broker) || (!loads_.empty() && swap_two(broker)) || has_changed;
        }
    }
}

}  // namespace ballast::coordinator
