// What is true of Kafka and ZooKeeper: partitions with their ISR, the ensemble with its leader.
#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "tests/sim/agent/random.hpp"
#include "tests/sim/agent/timeline.hpp"
#include "tests/sim/coordinator/kafka_reassignment.hpp"
#include "tests/sim/coordinator/planted_bugs.hpp"

namespace ballast::sim::rolls {

using sim::Milliseconds;

class ClusterModel {
  public:
    static constexpr int kServers = 3;
    static constexpr int kSettingSteps = 8;
    // min.insync.replicas of a broker itself; the topic has none of its own.
    static constexpr std::int16_t min_isr_of(std::int32_t broker) { return broker == 0 ? 1 : 2; }

    struct Partition : KafkaReassignment {
        std::int32_t leader = -1;
        Milliseconds moves_since = 0;  // while it does
        int move = 0;                  // how many were asked for
    };

    // `topics_are_late`: a broker that has started knows them only after a while.
    ClusterModel(Timeline& timeline, Random& random, int brokers, bool topics_are_late,
                 Quorum reassigns_as);

    void broker_serves(std::int32_t id);
    // A clean stop leaves the ISR at once, another one when its session ends.
    void broker_ends(std::int32_t id, bool clean);
    void server_serves(int id);
    void server_ends(int id);
    void elect_preferred();
    // One step of the many in which Kafka lets thread pools grow; all brokers hear of it at once.
    bool give_settings() {
        setting_steps_ = std::min(kSettingSteps, setting_steps_ + 1);
        return has_settings();
    }
    bool has_settings() const { return setting_steps_ == kSettingSteps; }
    // One partition moves from a broker to another one, by somebody else's wish.
    void reassign(std::uint32_t which, Milliseconds span);
    // One that we asked for; an empty list cancels. False: Kafka refuses it.
    bool move(std::size_t place, const std::vector<std::int32_t>& to);
    void limit(std::int32_t broker, bool is_limited) {
        if (is_limited) {
            limited_.insert(broker);
        } else {
            limited_.erase(broker);
        }
    }
    void limit_topics(bool are_limited) { topics_limited_ = are_limited; }

    // As Kafka's and ZooKeeper's own words have it now.
    void tell(coordinator::KafkaView& view, Plant plant) const;
    void tell(int server, coordinator::ZooKeeperView& view, Plant plant) const;

    bool is_limited(std::int32_t broker) const { return limited_.contains(broker); }
    bool has_limits() const { return topics_limited_ || !limited_.empty(); }
    bool topics_limited() const { return topics_limited_; }
    bool moved_by_others() const { return moved_by_others_; }
    bool is_in_sync(std::int32_t broker) const;  // of all its partitions
    // Grows while a new replica is copied.
    std::int64_t bytes_of(std::size_t place, std::int32_t broker) const;
    // Otherwise every other partition is too large to be copied without a throttle.
    void make_tiny() { is_tiny_ = true; }
    bool is_tiny() const { return is_tiny_; }
    bool leaders_are_home() const;
    bool knows_topics(std::int32_t broker) const {
        return timeline_.now() >= knows_topics_from_[static_cast<std::size_t>(broker)];
    }
    bool is_synced(int server) const { return synced_.contains(server); }
    int leader() const { return leader_; }
    Milliseconds leads_since() const { return leads_since_; }
    const std::vector<Partition>& partitions() const { return partitions_; }
    std::size_t serving_servers() const { return servers_.size(); }

    Milliseconds catch_up_until = 0;  // nobody is in sync again before

  private:
    bool is_tiny_ = false;
    Timeline& timeline_;
    Random& random_;
    int brokers_;
    bool topics_are_late_;
    Quorum reassigns_as_;
    std::vector<Partition> partitions_;
    std::set<std::int32_t> registered_;
    std::set<std::int32_t> serving_;
    std::vector<int> lives_;  // of each broker: a session's end means the life that it was of
    std::vector<Milliseconds> knows_topics_from_;  // each broker
    std::set<int> servers_;
    std::set<int> synced_;
    int setting_steps_ = 0;
    std::set<std::int32_t> limited_;
    bool topics_limited_ = false;
    bool moved_by_others_ = false;
    int leader_ = 0;  // of the ensemble; 0: none
    Milliseconds leads_since_ = 0;

    void leave(std::int32_t id);
    void join(std::int32_t id, std::size_t partition);
    void choose_leader();
    void finish(std::size_t place, int move);
};

}  // namespace ballast::sim::rolls
