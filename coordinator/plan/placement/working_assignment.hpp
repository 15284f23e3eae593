// An assignment of replicas to brokers while it is planned: who has what, and who could have more.
// Pure.
#pragma once

#include <cstdint>
#include <limits>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "coordinator/plan/placement/reassignment.hpp"

namespace ballast::coordinator {

// In place of a replica that is to come.
constexpr BrokerIndex kNobody = std::numeric_limits<BrokerIndex>::max();

// Of all brokers, in one measure: bytes, replicas.
struct Loads {
    std::vector<double> has;
    std::vector<double> even;  // what each should have

    double part(BrokerIndex broker) const {
        const auto should = even[broker];
        return should > 0 ? has[broker] / should : has[broker] > 0 ? 1e9 : 1;
    }
};

class WorkingAssignment {
  public:
    // With places for replicas that are to come, and without those that are too many.
    explicit WorkingAssignment(const ReassignmentInput& input);

    std::uint32_t partitions() const { return static_cast<std::uint32_t>(count_.size()); }
    std::span<const BrokerIndex> replicas(std::uint32_t partition) const {
        return std::span(replicas_).subspan(first_[partition], count_[partition]);
    }
    std::span<const std::int64_t> weights() const { return weights_; }

    const Loads& weight() const { return weight_; }  // bytes, and a little for each replica
    const Loads& bytes() const { return bytes_; }
    const Loads& number() const { return number_; }  // of replicas
    // Brokers that take replicas, by rack and ascending by their part of the weight.
    using Order = std::set<std::pair<double, BrokerIndex>>;
    std::span<const Order> racks() const { return racks_; }
    // No replica can leave its rack for another one without breaking the rule.
    bool racks_are_apart() const;

    // Whether the replica of `from`, or one that is to come, could be there: in the rack, and on
    // the broker.
    bool rack_may_have(std::uint16_t rack, std::uint32_t partition, BrokerIndex from) const;
    bool may_have(BrokerIndex broker, std::uint32_t partition, BrokerIndex from) const;
    // It breaks the rule of racks, or is on a broker that takes none, or on none.
    bool has_to_go(std::uint32_t partition, BrokerIndex broker) const;
    // It has a replica on a broker that only keeps, and needs no change. Kafka would refuse every
    // new replica list for it that has that broker.
    bool is_pinned(std::uint32_t partition) const { return pinned_[partition]; }
    void move(std::uint32_t partition, BrokerIndex from, BrokerIndex to);
    // Nothing that is to come finds a place.
    void give_up_new(std::uint32_t partition);
    // It leaves the order for good.
    void settle(BrokerIndex broker);
    void unsettle_all();
    // Balancing may change its replicas and their order.
    bool is_movable(std::uint32_t partition) const;
    void prefer(std::uint32_t partition, BrokerIndex leader);

  private:
    const ReassignmentInput& in_;
    RackRule rule_;
    std::vector<std::int64_t> room_;
    std::vector<std::int64_t> weights_;
    std::vector<std::uint32_t> first_;
    std::vector<std::uint8_t> count_;
    std::vector<BrokerIndex> replicas_;
    Loads weight_;
    Loads bytes_;
    Loads number_;
    std::vector<Order> racks_;
    std::vector<bool> settled_;
    std::vector<bool> pinned_;

    void add(BrokerIndex broker, std::uint32_t partition, double times);
    void leave_out_kept(Loads& loads) const;
    void take_in(std::uint32_t partition);
    void drop_the_many(std::uint32_t partition, std::size_t wish);
};

}  // namespace ballast::coordinator
