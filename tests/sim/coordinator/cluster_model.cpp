#include "tests/sim/coordinator/cluster_model.hpp"

#include <algorithm>
#include <iterator>
#include <stdexcept>

namespace ballast::sim::rolls {

namespace {

constexpr Milliseconds kSession = 6000;

template <class List>
bool has(const List& list, std::int32_t id) {
    return std::ranges::find(list, id) != list.end();
}

}  // namespace

ClusterModel::ClusterModel(Timeline& timeline, Random& random, int brokers, bool topics_are_late,
                           Quorum reassigns_as)
    : timeline_(timeline),
      random_(random),
      brokers_(brokers),
      topics_are_late_(topics_are_late),
      reassigns_as_(reassigns_as),
      lives_(static_cast<std::size_t>(brokers)),
      knows_topics_from_(static_cast<std::size_t>(brokers)) {
    for (int first = 0; first < brokers; ++first) {
        Partition partition;
        for (int i = 0; i < 3; ++i) {
            partition.replicas.push_back((first + i) % brokers);
        }
        partition.isr = {partition.replicas.begin(), partition.replicas.end()};
        partition.leader = partition.replicas.front();
        partitions_.push_back(std::move(partition));
    }
}

void ClusterModel::broker_serves(std::int32_t id) {
    registered_.insert(id);
    serving_.insert(id);
    ++lives_[static_cast<std::size_t>(id)];
    constexpr Milliseconds kLate = 20'000;
    knows_topics_from_[static_cast<std::size_t>(id)] =
        timeline_.now() + (topics_are_late_ ? kLate : 0);
    for (std::size_t i = 0; i < partitions_.size(); ++i) {
        join(id, i);
    }
}

void ClusterModel::join(std::int32_t id, std::size_t partition) {
    const auto least = std::max<Milliseconds>(0, catch_up_until - timeline_.now());
    timeline_.after(least + random_.between(200, 6000), [this, id, partition] {
        auto& one = partitions_[partition];
        if (serving_.contains(id) && has(one.replicas, id)) {
            one.isr.insert(id);
            if (one.leader < 0) {
                one.leader = id;
            }
        }
    });
}

void ClusterModel::leave(std::int32_t id) {
    registered_.erase(id);
    for (auto& partition : partitions_) {
        if (partition.isr.size() > 1) {  // the last one stays in it
            partition.isr.erase(id);
        }
        if (partition.leader == id) {
            const auto next = std::ranges::find_if(partition.replicas, [&](auto other) {
                return partition.isr.contains(other) && serving_.contains(other);
            });
            partition.leader = next == partition.replicas.end() ? -1 : *next;
        }
    }
}

void ClusterModel::broker_ends(std::int32_t id, bool clean) {
    serving_.erase(id);
    if (clean) {
        leave(id);
        return;
    }
    timeline_.after(kSession, [this, id, life = lives_[static_cast<std::size_t>(id)]] {
        if (life == lives_[static_cast<std::size_t>(id)]) {
            leave(id);
        }
    });
}

void ClusterModel::elect_preferred() {
    for (auto& partition : partitions_) {
        const auto preferred = partition.replicas.front();
        if (partition.isr.contains(preferred) && serving_.contains(preferred)) {
            partition.leader = preferred;
        }
    }
}

void ClusterModel::reassign(std::uint32_t which, Milliseconds span) {
    const auto place = which % partitions_.size();
    auto& partition = partitions_[place];
    if (brokers_ == 3 || !partition.adding.empty()) {
        return;
    }
    std::int32_t target = 0;
    while (has(partition.replicas, target)) {
        ++target;
    }
    const auto leaving = partition.replicas.back();
    moved_by_others_ = true;
    partition.adding = {target};
    partition.removing = {leaving};
    partition.moves_since = timeline_.now();
    partition.replicas.push_back(target);
    join(target, place);
    timeline_.after(span, [this, place, target, leaving, number = ++partition.move] {
        auto& moved = partitions_[place];
        if (moved.move != number) {
            return;
        }
        // Kafka ends it only when the new replica is in sync; else it is cancelled here.
        const auto gone = moved.isr.contains(target) ? leaving : target;
        std::erase(moved.replicas, gone);
        moved.isr.erase(gone);
        moved.adding.clear();
        moved.removing.clear();
        if (moved.leader == gone) {
            moved.leader = moved.isr.empty() ? -1 : *moved.isr.begin();
        }
    });
}

bool ClusterModel::move(std::size_t place, const std::vector<std::int32_t>& to) {
    auto& partition = partitions_[place];
    const auto before = partition.adding;
    if (to.empty()) {
        if (!partition.cancel(reassigns_as_)) {
            return !partition.is_running();
        }
    } else if (reassigns_as_ == Quorum::zookeeper && !std::ranges::all_of(to, [&](auto id) {
                   return (has(partition.replicas, id) && !has(before, id)) ||
                          registered_.contains(id);
               })) {
        return false;
    } else {
        partition.submit(reassigns_as_, to);
    }
    for (const auto id : partition.adding) {
        if (!has(before, id)) {  // it copies for a while
            partition.moves_since = timeline_.now();
            timeline_.after(random_.between(5'000, 60'000), [this, id, place] { join(id, place); });
        }
    }
    finish(place, ++partition.move);
    return true;
}

void ClusterModel::finish(std::size_t place, int move) {
    auto& partition = partitions_[place];
    if (partition.move != move) {
        return;
    }
    partition.complete(reassigns_as_);
    if (!partition.isr.contains(partition.leader)) {
        const auto next = std::ranges::find_if(partition.replicas, [&](auto id) {
            return partition.isr.contains(id) && serving_.contains(id);
        });
        partition.leader = next == partition.replicas.end() ? -1 : *next;
    }
    if (partition.is_running()) {
        timeline_.after(500, [this, place, move] { finish(place, move); });
    }
}

std::int64_t ClusterModel::bytes_of(std::size_t place, std::int32_t broker) const {
    constexpr Milliseconds kLongestCopy = 66'000;
    const auto& partition = partitions_[place];
    const auto copied = partition.isr.contains(broker)
                            ? kLongestCopy
                            : std::min(kLongestCopy, timeline_.now() - partition.moves_since);
    return is_tiny_ || place % 2 == 1 ? copied : copied * 1000;
}

void ClusterModel::server_serves(int id) {
    servers_.insert(id);
    timeline_.after(random_.between(100, 3000), [this, id] {
        if (servers_.contains(id)) {
            synced_.insert(id);
        }
    });
    choose_leader();
}

void ClusterModel::server_ends(int id) {
    servers_.erase(id);
    synced_.erase(id);
    if (leader_ == id) {
        leader_ = 0;
        timeline_.after(random_.between(200, 1500), [this] { choose_leader(); });
    }
}

void ClusterModel::choose_leader() {
    if (leader_ == 0 && servers_.size() * 2 > kServers) {
        leader_ = *servers_.rbegin();
        leads_since_ = timeline_.now();
    }
}

bool ClusterModel::is_in_sync(std::int32_t broker) const {
    return std::ranges::all_of(partitions_, [&](const auto& partition) {
        return !has(partition.replicas, broker) || has(partition.adding, broker) ||
               has(partition.removing, broker) || partition.isr.contains(broker);
    });
}

bool ClusterModel::leaders_are_home() const {
    return std::ranges::all_of(partitions_, [](const auto& partition) {
        return partition.leader == partition.replicas.front();
    });
}

void ClusterModel::tell(coordinator::KafkaView& view, Plant plant) const {
    coordinator::PartitionTableBuilder table;
    view.brokers.clear();
    for (int id = 0; id < brokers_; ++id) {
        table.add_broker(id);
        if (registered_.contains(id)) {
            const int asked = plant == Plant::one_broker_asked_for_all ? 0 : id;
            view.brokers.push_back(
                {.id = id, .host = {}, .rack = {}, .min_isr = min_isr_of(asked)});
        }
    }
    table.begin_topic("orders", false,
                      plant == Plant::min_isr_misread ? 1 : coordinator::kOfTheLeader);
    for (std::size_t i = 0; i < partitions_.size(); ++i) {
        const auto& partition = partitions_[i];
        std::vector<std::int32_t> isr(partition.isr.begin(), partition.isr.end());
        if (plant == Plant::catch_up_unseen) {
            isr.clear();
            std::ranges::copy_if(partition.replicas, std::back_inserter(isr),
                                 [&](auto id) { return registered_.contains(id); });
        }
        auto replicas = partition.replicas;
        auto adding = partition.adding;
        auto removing = partition.removing;
        if (plant == Plant::removal_unseen) {
            removing.clear();
        }
        if (plant == Plant::copying_unseen) {
            std::erase_if(replicas, [&](auto id) { return has(removing, id); });
            std::erase_if(isr, [&](auto id) { return has(removing, id); });
            adding.clear();
            removing.clear();
        }
        const auto added = table.add_partition(
            {.partition = static_cast<std::int32_t>(i),
             .replicas = replicas,
             .isr = isr,
             .adding = adding,
             .removing = removing,
             .leader = has(replicas, partition.leader) ? partition.leader : -1});
        if (!added) {
            throw std::logic_error(added.error().message);
        }
    }
    view.partitions = std::move(table).build();
    view.reassignments_known = true;
    view.controller = registered_.empty() ? std::nullopt : std::optional(*registered_.begin());
    view.failure.clear();
}

void ClusterModel::tell(int server, coordinator::ZooKeeperView& view, Plant plant) const {
    const bool lie = plant == Plant::followers_unseen || plant == Plant::silence_unseen ||
                     plant == Plant::last_server_unseen;
    const bool quorum = leader_ != 0;
    const int leader = quorum && plant == Plant::leader_misread ? leader_ % kServers + 1 : leader_;
    view.serving = lie || (servers_.contains(server) && quorum);
    view.mode = !view.serving ? "" : server == leader ? "leader" : "follower";
    view.synced_followers.reset();
    if (server == leader) {
        view.synced_followers =
            lie ? kServers - 1
                : static_cast<std::int64_t>(synced_.size()) - (synced_.contains(leader_) ? 1 : 0);
    }
}

}  // namespace ballast::sim::rolls
