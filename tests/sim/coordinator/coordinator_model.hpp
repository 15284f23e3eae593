// A coordinator: its own decisions (OperationBook, advance) around a view that comes by messages, a
// journal that takes time, and orders that get lost. The steps are those of OperationRunner.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "coordinator/operations/advance.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/operations/leaders/preferred_leaders.hpp"
#include "tests/sim/agent/random.hpp"
#include "tests/sim/agent/timeline.hpp"
#include "tests/sim/coordinator/cluster_model.hpp"
#include "tests/sim/coordinator/node_model.hpp"

namespace ballast::sim::rolls {

// What happens to messages of a node's agent, as long as a fault lasts.
struct Trouble {
    Milliseconds lost_until = 0;
    Milliseconds slow_until = 0;
    Milliseconds twice_until = 0;
    Milliseconds frozen_until = 0;
};

// The journal, as it is on the disk.
struct Disk {
    std::uint64_t epoch = 0;
    std::map<std::uint64_t, coordinator::Operation> operations;
    Milliseconds full_until = 0;
};

class CoordinatorModel {
  public:
    struct Parts {
        Timeline& timeline;
        Random& random;
        ClusterModel& cluster;
        std::vector<std::unique_ptr<NodeModel>>& nodes;
        std::vector<Trouble>& trouble;  // of each node
        Plant plant = Plant::none;
        std::function<void(const std::string&)> trace;
        std::function<void(std::int32_t broker, const coordinator::Moves& ledger)> on_limit;
        std::function<void(const coordinator::PartitionMove&)> on_move;
    };

    CoordinatorModel(Parts parts, Disk disk);

    void begin(const coordinator::OperationRequest& request);
    void steer(coordinator::OperationEvent event);
    // The one that is not over, else the last one; null: there was none yet.
    const coordinator::Operation* operation() const;
    const Disk& disk() const { return disk_; }

    void fill_disk(Milliseconds until) { disk_.full_until = until; }
    // At the n-th from now on, which then is or is not on the disk.
    void die_at_write(int number, bool written) {
        dies_at_ = writes_ + number;
        dies_written_ = written;
    }
    // Between a write and the orders that it allows.
    void freeze_after_a_write(Milliseconds span) { freezes_for_ = span; }
    void die() { dead_ = true; }
    bool frozen() const { return parts_.timeline.now() < frozen_until_; }
    bool dead() const { return dead_; }
    bool in_charge() const { return epoch_ > 0; }

  private:
    Parts parts_;
    Disk disk_;
    VirtualClock clock_;
    coordinator::OperationBook book_;
    coordinator::RuntimeState runtime_;
    coordinator::LeaderWatch leaders_;
    coordinator::ClusterView view_;
    std::optional<coordinator::KafkaView> old_kafka_;
    std::uint64_t epoch_ = 0;
    Milliseconds began_;
    Milliseconds written_ = 0;  // when the last write ends
    Milliseconds frozen_until_ = 0;
    bool dead_ = false;
    bool kept_ = true;
    int writes_ = 0;
    int dies_at_ = 0;
    bool dies_written_ = false;
    std::set<std::string> sent_;  // restarts, for a planted bug
    Milliseconds freezes_for_ = 0;

    // Its own time: stands still while it is frozen, and ends with it.
    void later(Milliseconds delay, std::function<void()> what);
    void pass_over(const std::string& node);
    void measure(const coordinator::Moves& moves, const coordinator::Step& step);
    void tend_leaders();
    void lift_limits_left();
    std::size_t place_of(const std::string& node) const;
    coordinator::Moves ledger() const;
    Result<coordinator::OrderState> reassign(const std::vector<coordinator::PartitionMove>& moves);
    void send_to_kafka(std::size_t place, const coordinator::Order& order);
    void look();
    bool all_servers_had_their_turn() const;
    void ask(std::size_t place);
    void decide();
    bool take_charge();
    void save(const coordinator::Operation& operation, std::function<void()> then);
    void send(const coordinator::Order& order, WallTime decided);
    void hear(const coordinator::Order& order, const Result<coordinator::OrderState>& answer);
    void deliver(std::size_t place, Milliseconds delay, const std::function<void()>& what);
};

}  // namespace ballast::sim::rolls
