#include "coordinator/plan/stops/batches.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace ballast::coordinator {
namespace {

constexpr std::int8_t kNoLimit = std::numeric_limits<std::int8_t>::max();

struct Membership {
    std::uint32_t place;    // of the partition
    std::uint8_t position;  // of the broker in its replicas
};

// A large plan's time goes into cache misses, so all facts about a partition are side by side.
struct PartitionState {
    const BrokerIndex* first_replica = nullptr;
    ReplicaSet in_sync = 0;
    std::uint8_t count = 0;
    std::int8_t budget = 0;   // in-sync replicas that may still go down
    std::int8_t leader = -1;  // place in the replicas, while the batch is down
    std::int8_t home = -1;    // likewise, with no broker down

    std::span<const BrokerIndex> replicas() const { return {first_replica, count}; }
};

// The partitions of which a broker is an in-sync replica, for all brokers in one array.
class Memberships {
  public:
    Memberships(const PartitionTable& table, const std::vector<PartitionState>& partitions)
        : first_(table.brokers().size() + 1) {
        const auto each = [&](auto&& visit) {
            for (std::size_t place = 0; place < table.partitions(); ++place) {
                const auto replicas = table.replicas(place);
                for (std::size_t i = 0; i < replicas.size(); ++i) {
                    if ((partitions[place].in_sync >> i & 1U) != 0) {
                        visit(replicas[i], Membership{.place = static_cast<std::uint32_t>(place),
                                                      .position = static_cast<std::uint8_t>(i)});
                    }
                }
            }
        };
        each([&](BrokerIndex broker, Membership) { ++first_[broker + 1U]; });
        for (std::size_t i = 1; i < first_.size(); ++i) {
            first_[i] += first_[i - 1];
        }
        all_.resize(first_.back());
        auto next = first_;
        each([&](BrokerIndex broker, Membership one) { all_[next[broker]++] = one; });
    }

    std::span<const Membership> of(BrokerIndex broker) const {
        return std::span(all_).subspan(first_[broker], first_[broker + 1U] - first_[broker]);
    }

  private:
    std::vector<std::size_t> first_;
    std::vector<Membership> all_;
};

class Planner {
  public:
    explicit Planner(const BatchInput& input)
        : input_(input),
          partitions_(input.table.partitions()),
          load_(input.table.brokers().size()),
          down_(input.table.brokers().size()),
          blocked_(input.table.brokers().size()),
          memberships_(read_partitions(), partitions_) {
        std::size_t leaders = 0;
        for (const auto load : load_) {
            leaders += load;
        }
        const auto living = std::ranges::count(input.alive, true);
        most_ = living == 0 ? 0
                            : input.most_leaders * static_cast<double>(leaders) /
                                  static_cast<double>(living);
    }

    std::vector<std::vector<BrokerIndex>> run() {
        auto waiting = input_.brokers;
        // The controller comes last, behind those that go with it: they are chosen first.
        std::vector<BrokerIndex> last;
        if (const auto controller = std::ranges::find(waiting, input_.controller);
            controller != waiting.end()) {
            std::rotate(waiting.begin(), controller, controller + 1);
            last = next_batch(waiting);
            clear(last);
            std::rotate(last.begin(), last.begin() + 1, last.end());
        }
        std::vector<std::vector<BrokerIndex>> batches;
        while (!waiting.empty()) {
            batches.push_back(next_batch(waiting));
            clear(batches.back());
        }
        if (!last.empty()) {
            batches.push_back(std::move(last));
        }
        return batches;
    }

  private:
    // Fills what is known of each partition; gives the table on.
    const PartitionTable& read_partitions() {
        const auto& table = input_.table;
        for (std::size_t place = 0; place < table.partitions(); ++place) {
            const auto partition = table.at(place);
            // Where the minimum is not known no two may go together.
            const int min_isr = input_.min_isr.most(partition).value_or(kMaxReplicas);
            const auto spare = spare_of(partition, min_isr, input_.alive);
            partitions_[place] = {.first_replica = partition.replicas.data(),
                                  .in_sync = spare.in_sync,
                                  .count = static_cast<std::uint8_t>(partition.replicas.size())};
            const bool excused =
                input_.policy.allow_unavailable &&
                never_spares(partition, input_.min_isr.least(partition).value_or(1));
            // Each broker may stop alone, be it that the minimum is its own and goes with it.
            partitions_[place].budget = static_cast<std::int8_t>(
                partition.replicas.size() == 1 && excused
                    ? kNoLimit
                    : std::max(1, excused ? std::popcount(spare.in_sync) - 1
                                          : may_be_down(spare, input_.policy.spare)));
            if (partition.leader >= 0) {
                partitions_[place].leader = static_cast<std::int8_t>(partition.leader);
                partitions_[place].home = partitions_[place].leader;
                ++load_[partition.replicas[static_cast<std::size_t>(partition.leader)]];
            }
        }
        return table;
    }

    std::vector<BrokerIndex> next_batch(std::vector<BrokerIndex>& waiting) {
        std::vector<BrokerIndex> batch{waiting.front()};
        // One that leaves a survivor too much to lead goes alone.
        const auto most = take(waiting.front()) ? input_.max_parallel : 1;
        const auto& rack = input_.racks[waiting.front()];
        // The rack of the first one before any other: its brokers share the fewest partitions.
        for (const bool same_rack : {true, false}) {
            for (const auto broker : std::span(waiting).subspan(1)) {
                if (batch.size() >= most) {
                    break;
                }
                const bool second_voter =
                    votes(broker) &&
                    std::ranges::any_of(batch, [this](BrokerIndex one) { return votes(one); });
                if ((input_.racks[broker] == rack) == same_rack && !second_voter &&
                    try_add(broker)) {
                    batch.push_back(broker);
                }
            }
        }
        std::erase_if(waiting, [&](BrokerIndex broker) { return down_[broker]; });
        return batch;
    }

    bool votes(BrokerIndex broker) const {
        return broker < input_.voters.size() && input_.voters[broker];
    }

    // The cache misses of these loops overlap, because no branch depends on them.
    std::span<const Membership> prefetched(BrokerIndex broker) const {
        const auto memberships = memberships_.of(broker);
        for (const auto& one : memberships) {
            __builtin_prefetch(&partitions_[one.place]);
        }
        for (const auto& one : memberships) {
            __builtin_prefetch(partitions_[one.place].first_replica);
        }
        return memberships;
    }

    bool try_add(BrokerIndex broker) {
        if (blocked_[broker] != 0) {
            return false;
        }
        const bool fits = take(broker);
        if (!fits) {
            give_back(broker);
        }
        return fits;
    }

    // Takes the broker down, and its leaders to the next in-sync replica in the order of
    // assignment. False where a survivor leads too much then.
    bool take(BrokerIndex broker) {
        down_[broker] = true;
        bool fits = true;
        for (const auto [place, position] : prefetched(broker)) {
            if (--partitions_[place].budget == 0) {
                block(place, 1);
            }
            if (partitions_[place].leader == position) {
                fits = move_leader(place) <= most_ && fits;
            }
        }
        return fits;
    }

    void give_back(BrokerIndex broker, bool unblocks = true) {
        down_[broker] = false;
        for (const auto [place, position] : prefetched(broker)) {
            if (partitions_[place].budget++ == 0 && unblocks) {
                block(place, -1);
            }
            // It may lead again what others took over.
            if (partitions_[place].leader != partitions_[place].home) {
                move_leader(place);
            }
        }
    }

    // Counts a partition that can spare no more for each of its in-sync replicas.
    void block(std::uint32_t place, int change) {
        const auto replicas = partitions_[place].replicas();
        for (std::size_t i = 0; i < replicas.size(); ++i) {
            if ((partitions_[place].in_sync >> i & 1U) != 0) {
                blocked_[replicas[i]] += change;
            }
        }
    }

    // Who leads now; the load of who took over, else 0.
    double move_leader(std::uint32_t place) {
        const auto replicas = partitions_[place].replicas();
        const auto now = leader_now(replicas, place);
        const auto before = partitions_[place].leader;
        if (now == before) {
            return 0;
        }
        partitions_[place].leader = now;
        if (before >= 0) {
            --load_[replicas[static_cast<std::size_t>(before)]];
        }
        return now < 0 ? 0 : static_cast<double>(++load_[replicas[static_cast<std::size_t>(now)]]);
    }

    std::int8_t leader_now(std::span<const BrokerIndex> replicas, std::uint32_t place) const {
        const auto home = partitions_[place].home;
        if (home < 0 || !down_[replicas[static_cast<std::size_t>(home)]]) {
            return home;
        }
        for (std::size_t i = 0; i < replicas.size(); ++i) {
            if ((partitions_[place].in_sync >> i & 1U) != 0 && !down_[replicas[i]]) {
                return static_cast<std::int8_t>(i);
            }
        }
        return -1;
    }

    void clear(const std::vector<BrokerIndex>& batch) {
        for (const auto broker : batch) {
            give_back(broker, false);
        }
        std::ranges::fill(blocked_, 0);
    }

    const BatchInput& input_;
    std::vector<PartitionState> partitions_;
    std::vector<std::size_t> load_;  // leaders by broker, while the batch is down
    BrokerSet down_;
    std::vector<int> blocked_;  // by broker: its partitions that can spare no more
    Memberships memberships_;
    double most_ = 0;
};

}  // namespace

std::vector<std::vector<BrokerIndex>> make_batches(const BatchInput& input) {
    return Planner(input).run();
}

}  // namespace ballast::coordinator
