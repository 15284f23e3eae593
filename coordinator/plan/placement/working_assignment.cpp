#include "coordinator/plan/placement/working_assignment.hpp"

#include <algorithm>
#include <numeric>

namespace ballast::coordinator {
namespace {

// What a replica weighs at least, as a part of the mean: brokers with many small ones work, too.
constexpr std::int64_t kLeastPart = 100;

std::size_t wished(const ReassignmentInput& input, const PartitionView& partition) {
    const std::size_t wish = input.replicas.empty() ? 0 : input.replicas[partition.topic];
    return wish == 0 ? partition.replicas.size() : wish;
}

bool stays_pinned(const ReassignmentInput& input, const PartitionView& partition) {
    const auto has = [&](auto is_such) {
        return std::ranges::any_of(
            partition.replicas, [&](BrokerIndex broker) { return is_such(input.brokers[broker]); });
    };
    return has([](const BrokerSpace& broker) { return broker.keeps; }) &&
           !has([](const BrokerSpace& broker) { return !broker.takes && !broker.keeps; }) &&
           wished(input, partition) == partition.replicas.size();
}

}  // namespace

WorkingAssignment::WorkingAssignment(const ReassignmentInput& input)
    : in_(input), rule_(in_.brokers) {
    const auto brokers = in_.brokers.size();
    const auto partitions = in_.table.partitions();
    const auto total = std::accumulate(in_.sizes.begin(), in_.sizes.end(), std::int64_t{0});
    const auto mean = total / static_cast<std::int64_t>(std::max<std::size_t>(partitions, 1));
    const auto least = std::max<std::int64_t>(mean / kLeastPart, 1);
    settled_.resize(brokers);
    for (auto* loads : {&weight_, &bytes_, &number_}) {
        loads->has.resize(brokers);
    }
    for (const auto& broker : in_.brokers) {
        room_.push_back(broker.room);
    }
    RackRule::Weights of_weight{};
    RackRule::Weights of_bytes{};
    RackRule::Weights of_number{};
    for (std::uint32_t place = 0; place < partitions; ++place) {
        const auto partition = in_.table.at(place);
        const auto size = wished(in_, partition);
        weights_.push_back(in_.sizes[place] + least);
        of_weight.at(size) += static_cast<double>(weights_.back());
        of_bytes.at(size) += static_cast<double>(in_.sizes[place]);
        of_number.at(size) += 1;
        take_in(place);
        pinned_.push_back(stays_pinned(in_, partition));
        replicas_.resize(std::max<std::size_t>(replicas_.size(), first_.back() + size), kNobody);
        count_.back() = static_cast<std::uint8_t>(std::max<std::size_t>(count_.back(), size));
    }
    weight_.even = rule_.shares(of_weight);
    bytes_.even = rule_.shares(of_bytes);
    number_.even = rule_.shares(of_number);
    for (auto* loads : {&weight_, &bytes_, &number_}) {
        leave_out_kept(*loads);
    }
    for (std::uint32_t place = 0; place < partitions; ++place) {
        drop_the_many(place, wished(in_, in_.table.at(place)));
    }
    for (BrokerIndex broker = 0; broker < brokers; ++broker) {
        const auto& space = in_.brokers[broker];
        if (space.rack >= racks_.size()) {
            racks_.resize(space.rack + 1U);
        }
        settled_[broker] = !space.takes;
        if (space.takes) {
            racks_[space.rack].emplace(weight_.part(broker), broker);
        }
    }
}

// The other brokers share only what the cordoned ones do not keep.
void WorkingAssignment::leave_out_kept(Loads& loads) const {
    double all = 0;
    double kept = 0;
    for (std::size_t broker = 0; broker < loads.has.size(); ++broker) {
        all += loads.has[broker];
        kept += in_.brokers[broker].keeps ? loads.has[broker] : 0;
    }
    const auto shared = std::accumulate(loads.even.begin(), loads.even.end(), 0.0);
    if (kept > 0 && shared > all - kept) {
        for (auto& even : loads.even) {
            even *= (all - kept) / shared;
        }
    }
}

void WorkingAssignment::take_in(std::uint32_t partition) {
    const auto present = in_.table.replicas(partition);
    first_.push_back(static_cast<std::uint32_t>(replicas_.size()));
    count_.push_back(static_cast<std::uint8_t>(present.size()));
    replicas_.insert(replicas_.end(), present.begin(), present.end());
    for (const auto broker : present) {
        weight_.has[broker] += static_cast<double>(weights_[partition]);
        bytes_.has[broker] += static_cast<double>(in_.sizes[partition]);
        number_.has[broker] += 1;
    }
}

// That of the fullest broker goes first, the preferred leader never.
void WorkingAssignment::drop_the_many(std::uint32_t partition, std::size_t wish) {
    const auto begin = replicas_.begin() + first_[partition];
    while (count_[partition] > wish) {
        const auto fullest = std::max_element(begin + 1, begin + count_[partition],
                                              [this](BrokerIndex one, BrokerIndex other) {
                                                  return weight_.part(one) < weight_.part(other);
                                              });
        add(*fullest, partition, -1);
        std::rotate(fullest, fullest + 1, begin + count_[partition]);
        --count_[partition];
    }
}

void WorkingAssignment::add(BrokerIndex broker, std::uint32_t partition, double times) {
    const auto rack = in_.brokers[broker].rack;
    const bool is_open = rack < racks_.size() && !settled_[broker];
    if (is_open) {
        racks_[rack].erase({weight_.part(broker), broker});
    }
    weight_.has[broker] += times * static_cast<double>(weights_[partition]);
    bytes_.has[broker] += times * static_cast<double>(in_.sizes[partition]);
    number_.has[broker] += times;
    if (is_open) {
        racks_[rack].emplace(weight_.part(broker), broker);
    }
}

bool WorkingAssignment::rack_may_have(std::uint16_t rack, std::uint32_t partition,
                                      BrokerIndex from) const {
    const auto all = replicas(partition);
    const auto others = std::ranges::count_if(all, [&](BrokerIndex other) {
        return other != kNobody && other != from && in_.brokers[other].rack == rack;
    });
    return others < rule_.most_in_a_rack(all.size());
}

bool WorkingAssignment::may_have(BrokerIndex broker, std::uint32_t partition,
                                 BrokerIndex from) const {
    return in_.sizes[partition] <= room_[broker] &&
           std::ranges::find(replicas(partition), broker) == replicas(partition).end() &&
           rack_may_have(in_.brokers[broker].rack, partition, from);
}

bool WorkingAssignment::racks_are_apart() const {
    const auto racks =
        std::ranges::count_if(racks_, [](const Order& rack) { return !rack.empty(); });
    return std::ranges::all_of(count_, [&](std::uint8_t replicas) {
        return rule_.most_in_a_rack(replicas) * racks == replicas;
    });
}

bool WorkingAssignment::has_to_go(std::uint32_t partition, BrokerIndex broker) const {
    if (is_pinned(partition)) {
        return false;
    }
    if (broker == kNobody || !in_.brokers[broker].takes) {
        return true;
    }
    const auto all = replicas(partition);
    const auto rack = in_.brokers[broker].rack;
    // Of those in one rack the first ones stay.
    const auto before =
        std::count_if(all.begin(), std::ranges::find(all, broker), [&](BrokerIndex other) {
            return other != kNobody && in_.brokers[other].takes && in_.brokers[other].rack == rack;
        });
    const auto most = rule_.most_in_a_rack(all.size());
    return most > 0 && before >= most;
}

void WorkingAssignment::move(std::uint32_t partition, BrokerIndex from, BrokerIndex to) {
    if (from != kNobody) {
        add(from, partition, -1);
    }
    add(to, partition, 1);
    // What leaves a disk is gone only once all is there: nobody counts on that.
    room_[to] -= in_.sizes[partition];
    const auto begin = replicas_.begin() + first_[partition];
    *std::find(begin, begin + count_[partition], from) = to;
}

void WorkingAssignment::give_up_new(std::uint32_t partition) {
    const auto begin = replicas_.begin() + first_[partition];
    const auto end = std::remove(begin, begin + count_[partition], kNobody);
    count_[partition] = static_cast<std::uint8_t>(end - begin);
}

void WorkingAssignment::settle(BrokerIndex broker) {
    racks_[in_.brokers[broker].rack].erase({weight_.part(broker), broker});
    settled_[broker] = true;
}

void WorkingAssignment::prefer(std::uint32_t partition, BrokerIndex leader) {
    const auto begin = replicas_.begin() + first_[partition];
    const auto found = std::find(begin, begin + count_[partition], leader);
    std::rotate(begin, found, found + 1);
}

void WorkingAssignment::unsettle_all() {
    for (BrokerIndex broker = 0; broker < in_.brokers.size(); ++broker) {
        if (const auto& space = in_.brokers[broker]; space.takes) {
            settled_[broker] = false;
            racks_[space.rack].emplace(weight_.part(broker), broker);
        }
    }
}

bool WorkingAssignment::is_movable(std::uint32_t partition) const {
    return !is_pinned(partition) &&
           (in_.stays.empty() || !in_.stays[in_.table.at(partition).topic]);
}

}  // namespace ballast::coordinator
