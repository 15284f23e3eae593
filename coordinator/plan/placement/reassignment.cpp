#include "coordinator/plan/placement/reassignment.hpp"

#include <algorithm>
#include <numeric>
#include <optional>
#include <ranges>
#include <utility>

#include "common/base/collect.hpp"
#include "coordinator/plan/placement/leader_balance.hpp"
#include "coordinator/plan/placement/replica_stock.hpp"
#include "coordinator/plan/placement/working_assignment.hpp"

namespace ballast::coordinator {
namespace {

class ReplicaMover {
  public:
    explicit ReplicaMover(const ReassignmentInput& input) : in_(input), now_(input) {}

    Reassignment move_replicas() {
        out_.before = spread();
        out_.bound = bound();
        place_the_homeless();
        out_.bound = std::max(out_.bound, out_.bytes);
        const MoveReplica mover = [this](std::uint32_t partition, BrokerIndex from,
                                         BrokerIndex to) { move(partition, from, to); };
        large_.spread(mover);
        balance(false);
        if (leaders_.balance_traffic(mover)) {
            now_.unsettle_all();
            balance(true);
        }
        out_.after = spread();
        share_leaders(false);
        return finish();
    }

    Reassignment move_leaders() {
        out_.before = out_.after = spread();
        leaders_.balance_traffic({});
        share_leaders(true);
        return finish();
    }

    Reassignment measure(const std::vector<NewReplicas>& moves) {
        out_.before = spread();
        auto loads = now_.bytes();
        const auto total = [&] { return std::accumulate(loads.has.begin(), loads.has.end(), 0.0); };
        const auto total_before = total();
        for (const auto& [place, replicas] : moves) {
            const auto size = static_cast<double>(in_.sizes[place]);
            for (const auto broker : in_.table.replicas(place)) {
                loads.has[broker] -= size;
            }
            for (const auto broker : replicas) {
                loads.has[broker] += size;
            }
        }
        // The target follows the total when the moves change a replication factor.
        const auto growth = total_before > 0 ? total() / total_before : 1;
        for (auto& target : loads.even) {
            target *= growth;
        }
        out_.after = spread(loads);
        return std::move(out_);
    }

  private:
    using Order = WorkingAssignment::Order;

    const ReassignmentInput& in_;
    WorkingAssignment now_;
    LargeTopics large_{in_, now_};
    LeaderBalance leaders_{in_, now_, large_};
    Reassignment out_;

    bool is_moved(std::uint32_t partition) const {
        return !std::ranges::equal(in_.table.replicas(partition), now_.replicas(partition));
    }

    Reassignment finish() {
        for (std::uint32_t place = 0; place < now_.partitions(); ++place) {
            if (is_moved(place)) {
                const auto after = now_.replicas(place);
                out_.moves.push_back({.place = place, .replicas = {after.begin(), after.end()}});
            }
        }
        return std::move(out_);
    }

    Spread spread() const { return spread(now_.bytes()); }

    Spread spread(const Loads& loads) const {
        Spread found{.least = 1e9, .most = 0};
        for (BrokerIndex broker = 0; broker < in_.brokers.size(); ++broker) {
            if (in_.brokers[broker].takes) {
                found.least = std::min(found.least, loads.part(broker));
                found.most = std::max(found.most, loads.part(broker));
            }
        }
        return found;
    }

    // What leaves those that have too much, or what others lack.
    std::int64_t bound() const {
        std::vector<double> leaves(now_.racks().size());
        std::vector<double> lacks(leaves.size());
        const auto& bytes = now_.bytes();
        const bool are_apart = now_.racks_are_apart();
        auto forced = large_.forced();
        leaders_.add_forced(forced);
        for (std::size_t broker = 0; broker < in_.brokers.size(); ++broker) {
            const std::size_t rack = are_apart ? in_.brokers[broker].rack : 0;
            const auto even = bytes.even[broker];
            if (in_.brokers[broker].keeps) {
                continue;
            }
            leaves[rack] += std::max(forced.out[broker], forced.in[broker] + bytes.has[broker] -
                                                             even * (1 + in_.tolerance));
            lacks[rack] +=
                std::max(forced.in[broker],
                         forced.out[broker] + even * (1 - in_.tolerance) - bytes.has[broker]);
        }
        double all = 0;
        for (std::size_t rack = 0; rack < leaves.size(); ++rack) {
            all += std::max(leaves[rack], lacks[rack]);
        }
        return static_cast<std::int64_t>(all);
    }

    void move(std::uint32_t partition, BrokerIndex from, BrokerIndex to) {
        now_.move(partition, from, to);
        large_.note_move(partition, from, to);
        out_.bytes += in_.sizes[partition];
    }

    // The emptiest broker that may have it.
    std::optional<BrokerIndex> find_place(std::uint32_t partition, BrokerIndex from) const {
        std::optional<std::pair<double, BrokerIndex>> best;
        for (const auto& rack : now_.racks()) {
            if (rack.empty() ||
                !now_.rack_may_have(in_.brokers[rack.begin()->second].rack, partition, from)) {
                continue;
            }
            const auto found = std::ranges::find_if(rack, [&](const auto& one) {
                return (best && one >= *best) || now_.may_have(one.second, partition, from);
            });
            if (found != rack.end() && (!best || *found < *best)) {
                best = *found;
            }
        }
        return best ? std::optional(best->second) : std::nullopt;
    }

    // What has to go or to come, whatever it costs; the largest first.
    void place_the_homeless() {
        std::vector<ReplicaStock::Replica> homeless;
        for (std::uint32_t place = 0; place < now_.partitions(); ++place) {
            for (const auto broker : now_.replicas(place)) {
                if (now_.has_to_go(place, broker)) {
                    homeless.push_back({.broker = broker, .partition = place});
                }
            }
        }
        std::ranges::sort(homeless, std::greater{}, [this](const auto& replica) {
            return std::pair(now_.weights()[replica.partition], replica.partition);
        });
        for (const auto& [from, partition] : homeless) {
            if (const auto to = find_place(partition, from)) {
                move(partition, from, *to);
            } else {
                out_.stuck.push_back(partition);
            }
        }
        std::ranges::sort(out_.stuck);
        for (const auto partition : out_.stuck) {
            now_.give_up_new(partition);
        }
    }

    std::vector<ReplicaStock::Replica> what_may_move(bool keeps_busy_leaders) const {
        std::vector<ReplicaStock::Replica> all;
        for (std::uint32_t place = 0; place < now_.partitions(); ++place) {
            if (now_.is_movable(place)) {
                const bool keeps_leader = keeps_busy_leaders && leaders_.is_busy(place);
                for (const auto broker : now_.replicas(place).subspan(keeps_leader ? 1 : 0)) {
                    all.push_back({.broker = broker, .partition = place});
                }
            }
        }
        return all;
    }

    // From who has too much to who lacks some, the furthest off first, until all are within the
    // tolerance or nothing helps.
    void balance(bool keeps_busy_leaders) {
        const auto all = what_may_move(keeps_busy_leaders);
        ReplicaStock stock(all, in_.brokers.size(), now_.weights());
        for (;;) {
            std::optional<std::pair<double, BrokerIndex>> emptiest;
            std::optional<std::pair<double, BrokerIndex>> fullest;
            for (const auto& rack : now_.racks()) {
                if (!rack.empty()) {
                    emptiest = std::min(emptiest.value_or(*rack.begin()), *rack.begin());
                    fullest = std::max(fullest.value_or(*rack.rbegin()), *rack.rbegin());
                }
            }
            if (!emptiest) {
                return;
            }
            const auto lacks = 1 - in_.tolerance - emptiest->first;
            const auto leaves = fullest->first - 1 - in_.tolerance;
            if (std::max(lacks, leaves) <= 0) {
                return;
            }
            const auto [part, broker] = lacks >= leaves ? *emptiest : *fullest;
            if (!(lacks >= leaves ? fill(broker, stock) : relieve(broker, stock))) {
                now_.settle(broker);
            }
        }
    }

    // Brokers at one end of each rack's order; that of `home` first, since a replica that stays in
    // its rack breaks no rule.
    std::vector<BrokerIndex> ends(bool fullest, BrokerIndex home) const {
        auto found = to_vector_if(
            now_.racks(), [](const auto& rack) { return !rack.empty(); },
            [&](const auto& rack) { return fullest ? *rack.rbegin() : *rack.begin(); });
        std::ranges::sort(found, [&](const auto& one, const auto& other) {
            const bool one_is_near = in_.brokers[one.second].rack == in_.brokers[home].rack;
            const bool other_is_near = in_.brokers[other.second].rack == in_.brokers[home].rack;
            return one_is_near != other_is_near ? one_is_near
                                                : (fullest ? one > other : one < other);
        });
        return to_vector(std::views::values(found));
    }

    bool fill(BrokerIndex to, ReplicaStock& stock) {
        const auto& weight = now_.weight();
        const auto lacks = weight.even[to] * (1 - in_.tolerance) - weight.has[to];
        const auto number = now_.number().even[to] - now_.number().has[to];
        const auto sources = ends(true, to);
        if (std::ranges::any_of(sources, [&](BrokerIndex from) {
                return move_one(from, to, lacks / std::max(number, 1.0), stock);
            })) {
            return true;
        }
        // Who has but a few large ones left stands in the way of the next fullest.
        const auto nearest = sources.front();
        if (nearest == to || weight.part(nearest) <= 1) {
            return false;
        }
        now_.settle(nearest);
        return true;
    }

    bool relieve(BrokerIndex from, ReplicaStock& stock) {
        const auto& weight = now_.weight();
        const auto leaves = weight.has[from] - weight.even[from] * (1 + in_.tolerance);
        const auto number = now_.number().has[from] - now_.number().even[from];
        return std::ranges::any_of(ends(false, from), [&](BrokerIndex to) {
            return move_one(from, to, leaves / std::max(number, 1.0), stock);
        });
    }

    // Neither passes the middle by more than the tolerance.
    bool move_one(BrokerIndex from, BrokerIndex to, double wish, ReplicaStock& stock) {
        const auto& weight = now_.weight();
        const auto most = std::min(weight.has[from] - weight.even[from] * (1 - in_.tolerance),
                                   weight.even[to] * (1 + in_.tolerance) - weight.has[to]);
        if (from == to || most < 1) {
            return false;
        }
        const auto found = stock.take(
            from, static_cast<std::int64_t>(wish), static_cast<std::int64_t>(most),
            [&](std::uint32_t partition) {
                return now_.may_have(to, partition, from) && large_.allows(partition, from, to);
            });
        if (found) {
            move(*found, from, to);
        }
        return found.has_value();
    }

    // Partitions that stay where they are keep their leaders, unless leaders are what is asked for.
    void share_leaders(bool of_all) {
        leaders_.spread_idle_topics();
        std::vector<double> leads(in_.brokers.size());  // as parts of what would be even
        const auto takers = std::ranges::count_if(in_.brokers, &BrokerSpace::takes);
        const auto one = static_cast<double>(takers) / static_cast<double>(now_.partitions());
        for (std::uint32_t place = 0; place < now_.partitions(); ++place) {
            leads[now_.replicas(place).front()] += one;
        }
        for (std::uint32_t place = 0; place < now_.partitions(); ++place) {
            const auto leader = now_.replicas(place).front();
            const auto next = *std::ranges::min_element(
                now_.replicas(place), {}, [&](BrokerIndex broker) { return leads[broker]; });
            const bool is_off =
                leads[leader] > 1 + in_.tolerance || leads[next] + one < 1 - in_.tolerance;
            if ((of_all ? is_off && !now_.is_pinned(place) : is_moved(place)) &&
                !leaders_.has_chosen(place) && leads[next] + one < leads[leader]) {
                leads[leader] -= one;
                leads[next] += one;
                now_.prefer(place, next);
            }
        }
    }
};

}  // namespace

Reassignment plan_reassignment(const ReassignmentInput& input) {
    return ReplicaMover(input).move_replicas();
}

Reassignment measure_moves(const ReassignmentInput& input, const std::vector<NewReplicas>& moves) {
    return ReplicaMover(input).measure(moves);
}

Reassignment plan_leaders(const ReassignmentInput& input) {
    return ReplicaMover(input).move_leaders();
}

}  // namespace ballast::coordinator
