// Finds late transactions and failed transaction coordinators through Kafka's protocol. With
// agents, it only examines the brokers whose gauges suspect a late transaction. Pure, except for
// read_transactions().
#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/admin/groups/coordinator_checks.hpp"
#include "coordinator/admin/topics/open_transactions.hpp"
#include "coordinator/model/cluster_view.hpp"

namespace ballast::coordinator {

class TransactionWatch {
  public:
    static constexpr std::size_t kWindow = 20'000;

    // Returns the partitions of the next reading: a window that moves through the cluster, and
    // at most as many again that had an open transaction before.
    std::vector<PartitionTransactions> choose(const PartitionTable& table);
    // The same for these leaders only. It forgets the partitions of all others.
    std::vector<PartitionTransactions> choose_of(const PartitionTable& table,
                                                 const std::set<std::int32_t>& leaders);
    // Takes their offsets, and returns at most 20 whose transactions should now be described.
    std::vector<PartitionTransactions> take_offsets(std::span<const PartitionTransactions> read,
                                                    SteadyTime now);
    void take_descriptions(std::span<const PartitionTransactions> described, SteadyTime now);
    void take_loads(std::span<const TransactionLoad> loads, SteadyTime now);
    bool has_open_transactions() const { return !held_.empty(); }
    void set_late_after(std::chrono::milliseconds age) { late_after_ = age; }

    std::vector<Notice> notices(SteadyTime now, bool has_agents = false) const;

  private:
    using Place = std::pair<std::string, std::int32_t>;
    struct Held {
        std::int64_t stable_offset = 0;
        SteadyTime since;  // The transaction began then or earlier.
        SteadyTime seen;   // It was still open then.
        std::int32_t leader = -1;
        bool is_described = false;
        bool has_ended = false;  // Only its marker has not been replicated.
    };
    struct Load {
        SteadyTime since;
        std::chrono::seconds allowance{0};
    };
    std::size_t next_ = 0;
    std::map<Place, Held> held_;
    std::map<std::int32_t, Load> loads_;
    std::optional<std::chrono::milliseconds> late_after_;
};

// Makes one reading of what choose() has returned. Blocks.
void read_transactions(AskedBrokers& brokers, std::vector<PartitionTransactions> chosen,
                       const Clock& clock, TransactionWatch& watch);

}  // namespace ballast::coordinator
