// What is made of a Metadata answer's topics, as they are decoded one by one.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "common/kafka/list_partition_reassignments.hpp"
#include "common/kafka/metadata.hpp"
#include "coordinator/agents/min_isr_cache.hpp"
#include "coordinator/model/partition_table.hpp"

namespace ballast::coordinator {

// First pass: which topics there are. The cache outlives it.
class TopicNames final : public kafka::TopicVisitor {
  public:
    explicit TopicNames(MinIsrCache& cache) : cache_(cache) { cache_.begin(); }
    Result<void> begin_topic(const kafka::Topic& topic) override;
    Result<void> add_partition(const kafka::Partition& partition) override;
    // Once the answer is known to be whole.
    void end() { cache_.end(); }

  private:
    MinIsrCache& cache_;
};

// Second pass: the table. All it is given outlives it.
class TableFiller final : public kafka::TopicVisitor {
  public:
    // What is being added and removed, by topic and partition.
    using Moves = std::map<std::pair<std::string, std::int32_t>, kafka::OngoingReassignment>;

    TableFiller(PartitionTableBuilder& builder, const MinIsrCache& cache, const Moves& moves,
                SteadyTime now)
        : builder_(builder), cache_(cache), moves_(moves), now_(now) {}
    Result<void> begin_topic(const kafka::Topic& topic) override;
    Result<void> add_partition(const kafka::Partition& partition) override;

    // Metadata omits a running broker that lacks the listener which was asked. From now on, such
    // brokers are recognized by their place in the ISR of a partition that has a leader.
    void find_unlisted(const std::vector<kafka::Broker>& listed);
    const std::set<std::int32_t>& unlisted() const { return unlisted_; }

  private:
    PartitionTableBuilder& builder_;
    const MinIsrCache& cache_;
    const Moves& moves_;
    SteadyTime now_;
    std::string topic_;
    PartitionTable::NewPartition partition_;  // its memory is used again for the next
    std::set<std::int32_t> listed_;
    std::set<std::int32_t> unlisted_;

    void note_unlisted(std::int16_t error);
};

void add_reassignments(const std::vector<kafka::OngoingReassignment>& listed,
                       TableFiller::Moves& into);

}  // namespace ballast::coordinator
