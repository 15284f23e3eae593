#include "coordinator/operations/drains/drain_survey.hpp"

#include <algorithm>
#include <bit>
#include "coordinator/operations/drains/drained_brokers.hpp"
#include "coordinator/operations/kinds.hpp"
#include "coordinator/operations/leaders/handover.hpp"
#include "coordinator/operations/leaders/replica_orders.hpp"
#include "coordinator/plan/ensemble.hpp"

namespace ballast::coordinator {
namespace {

const Operation* restarting_operation(const OperationBook& book) {
    const auto* const worker = book.worker();
    return worker != nullptr && acts(worker->state) && row_of(worker->work.kind).turns.ends_jvm
               ? worker
               : nullptr;
}

class DrainSurveyor {
  public:
    DrainSurveyor(const ClusterView& view, const OperationBook& book,
                  const std::vector<Drain>& drains, OriginalOrders& orders)
        : table_(view.kafka.partitions),
          partitions_(table_),
          successors_(view, restarting_operation(book)),
          orders_(orders),
          uses_zookeeper_(!has_controllers(view) || needs_zookeeper(view)) {
        if (const auto* const worker = book.worker(); worker != nullptr && worker->moves.all) {
            add_places(*worker->moves.all, planned_);
            rebalance_acts_ = acts(worker->state);
        }
        for (const auto& operation : book.all()) {
            if (operation.work.kind != OperationKind::drain) {
                add_places(operation.handover.reordered, handed_over_);
            }
        }
        for (const auto& drain : drains) {
            add_places(drain.orders, recorded_);
            for (std::size_t i = 0; i < drain.orders.size(); ++i) {
                // It is not known yet which replicas such a partition will have.
                if (const auto place = partitions_.place_of(drain.orders[i]);
                    place && (planned_.contains(*place) || is_reassigned(*place))) {
                    survey_.drains[&drain].needed.insert(i);
                }
            }
        }
    }

    DrainSurvey run() && {
        for (std::size_t place = 0; place < table_.partitions(); ++place) {
            const auto partition = table_.at(place);
            if (!partition.replicas.empty() &&
                (drain_at(partition, 0) != nullptr ||
                 drain_at(partition, partition.leader) != nullptr || recorded_.contains(place)) &&
                !is_canary(table_, place)) {
                look_at(place, partition);
            }
        }
        return std::move(survey_);
    }

  private:
    const PartitionTable& table_;
    ReorderedPartitions partitions_;
    Successors successors_;
    OriginalOrders& orders_;
    bool uses_zookeeper_;
    bool rebalance_acts_ = false;
    std::set<std::size_t> planned_;      // by the unfinished rebalance
    std::set<std::size_t> recorded_;     // by a drain
    std::set<std::size_t> handed_over_;  // by a rolling restart, which restores the order itself
    DrainSurvey survey_;

    void add_places(const std::vector<PartitionMove>& moves, std::set<std::size_t>& places) const {
        for (const auto& move : moves) {
            if (const auto place = partitions_.place_of(move)) {
                places.insert(*place);
            }
        }
    }

    // A reorder could replace a reassignment that this snapshot does not show yet.
    bool is_reassigned(std::size_t place) const {
        const auto partition = table_.at(place);
        return (partition.adding | partition.removing) != 0 ||
               (rebalance_acts_ && planned_.contains(place));
    }

    Drain* drain_at(const PartitionView& partition, int position) const {
        return position < 0
                   ? nullptr
                   : orders_.drain_of(
                         table_.brokers()[partition.replicas[static_cast<std::size_t>(position)]]);
    }

    void look_at(std::size_t place, const PartitionView& partition) {
        PartitionMove actual{.topic = table_.topics()[partition.topic].name,
                             .partition = partition.partition,
                             .from = replica_ids(table_, place)};
        const auto entries = orders_.find(actual);
        const auto original = entries.empty() ? actual : entries.front().move();
        auto* const leading = drain_at(partition, partition.leader);
        // The drain of the original preferred leader keeps the order until it ends.
        auto* const preferred = orders_.drain_of(original.from.front());
        auto* const keeper = preferred == nullptr ? leading : preferred;
        const bool is_kept =
            keeper != nullptr && !entries.empty() && orders_.record(*keeper, original);
        for (const auto& entry : entries) {
            // A drain that has ended well does not insist for long on an order that somebody
            // changes.
            const bool insists =
                entry.drain->phase != DrainPhase::ended || entry.drain->has_problem;
            if (is_kept
                    ? entry.drain == keeper
                    : (insists && actual.from != original.from) || handed_over_.contains(place)) {
                survey_.drains[entry.drain].needed.insert(entry.index);
            }
        }
        if (keeper != nullptr) {
            if (auto* const drain = leading == nullptr ? drain_at(partition, 0) : leading) {
                move_away(*drain, *keeper, {.place = place, .move = std::move(actual)}, original);
            }
        } else if (actual.from != original.from && !is_reassigned(place)) {
            actual.to = original.from;
            correct(*entries.back().drain, {.place = place, .move = std::move(actual)});
        }
    }

    // The order changes too, or Kafka's own leader balancer would undo the drain.
    void move_away(const Drain& drain, Drain& keeper, DrainCorrection next,
                   const PartitionMove& original) {
        const auto partition = table_.at(next.place);
        if (partition.leader < 0) {
            return;
        }
        next.elects = drain_at(partition, partition.leader) != nullptr;
        const auto successor = next.elects ? successors_.find(partition)
                                           : std::optional<std::size_t>(partition.leader);
        std::string_view obstacle;
        if (!successor) {
            obstacle = "which no other in-sync replica could take over";
        } else if (*successor != 0) {
            obstacle = obstacle_to_reorder(drain, next.place);
            if (obstacle.empty() && !handed_over_.contains(next.place) &&
                !orders_.record(keeper, original)) {
                survey_.drains[&drain].lacks_room = true;
                survey_.drains[&drain].pending.add(table_.name(next.place));
                return;
            }
        }
        if (obstacle.empty()) {
            auto& order = next.move.to = next.move.from;
            std::ranges::rotate(order, order.begin() + static_cast<std::ptrdiff_t>(*successor));
            correct(drain, std::move(next));
        } else if (next.elects) {
            survey_.drains[&drain].stuck[std::string(obstacle)].add(table_.name(next.place));
        }
    }

    std::string_view obstacle_to_reorder(const Drain& drain, std::size_t place) const {
        if (is_reassigned(place)) {
            return "whose reassignment must finish first";
        }
        // With ZooKeeper, a reorder counts as a running reassignment until all replicas are in
        // sync, and that blocks the deletion of the topic. Only a command may cause this.
        if (const auto partition = table_.at(place);
            uses_zookeeper_ && drain.phase != DrainPhase::draining &&
            std::popcount(partition.isr) < std::ssize(partition.replicas)) {
            return "whose replicas must be in sync first";
        }
        return {};
    }

    void correct(const Drain& drain, DrainCorrection correction) {
        survey_.drains[&drain].pending.add(table_.name(correction.place));
        if (!handed_over_.contains(correction.place) && !drain.is_paused) {
            survey_.corrections.push_back(std::move(correction));
        }
    }
};

}  // namespace

DrainSurvey survey_drains(const ClusterView& view, const OperationBook& book,
                          const std::vector<Drain>& drains, OriginalOrders& orders) {
    return DrainSurveyor(view, book, drains, orders).run();
}

}  // namespace ballast::coordinator
