#include "coordinator/operations/drains/draining.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <algorithm>
#include <ranges>
#include "common/base/collect.hpp"
#include "coordinator/operations/clients/canaries.hpp"
#include "coordinator/operations/drains/drain_survey.hpp"
#include "coordinator/operations/leaders/handover.hpp"
#include "coordinator/operations/leaders/leaders_return.hpp"
#include "coordinator/operations/leaders/replica_orders.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/stops/settled.hpp"

namespace ballast::coordinator {
namespace {

// A drain reports a problem after this long without progress, and keeps trying.
constexpr std::chrono::seconds kDrainFails{15};
constexpr std::chrono::seconds kDrainStalls = kLateReorder + kDrainFails;

// A drain that halts, or continues after that, also counts as changed.
void enter_phase(Drain& drain, DrainPhase phase, bool has_problem, std::string message) {
    if (drain.phase != phase ||
        (phase == DrainPhase::draining && drain.has_problem != has_problem)) {
        ++drain.revision;
    }
    drain.phase = phase;
    drain.has_problem = has_problem;
    drain.message = std::move(message);
}

// A later broker with the same name is not drained.
void forget_removed_brokers(Drain& drain, const ClusterView& view) {
    if (!drain.keeps_drained() || view.own.doubt) {
        return;
    }
    drain.revision += static_cast<std::int64_t>(std::erase_if(drain.brokers, [&](const auto& one) {
        return find_node(view, one.second) == nullptr &&
               !view.kafka.partitions.find_broker(one.first);
    }));
    if (drain.brokers.empty()) {
        drain.is_paused = false;
        enter_phase(drain, DrainPhase::ended, false, {});
    }
}

// An order is kept for a while, in case a late request or a lagging broker shows another one.
void forget_unneeded_orders(Drain& drain, const std::set<std::size_t>& needed,
                            DrainWatch::Progress& progress, SteadyTime taken) {
    std::map<std::string, SteadyTime> unneeded;
    auto entries = std::exchange(drain.orders, {});
    for (std::size_t i = 0; i < entries.size(); ++i) {
        auto& entry = entries[i];
        if (!needed.contains(i)) {
            const auto key = fmt::format("{}-{} {}", entry.topic, entry.partition, entry.from);
            const auto since = progress.unneeded.try_emplace(key, taken).first->second;
            if (taken - since >= kLateReorder) {
                ++drain.revision;
                continue;
            }
            unneeded[key] = since;
        }
        drain.orders.push_back(std::move(entry));
    }
    progress.unneeded = std::move(unneeded);
}

// Returns whether a correction was sent for the first time.
bool send_corrections(const std::vector<DrainCorrection>& corrections, DrainWatch& watch,
                      const Situation& now, Step& step) {
    constexpr unsigned kMostDoublings = 4;
    const auto& table = now.view.kafka.partitions;
    watch.most_corrections =
        corrections.empty() ? 0 : std::max(watch.most_corrections, corrections.size());
    auto earlier = std::exchange(watch.attempts, {});
    // Those that were tried least go first, so that refused ones do not hold up the others.
    std::multimap<unsigned, std::pair<const DrainCorrection*, DrainWatch::Attempt*>> due;
    for (const auto& correction : corrections) {
        const auto key = fmt::format("{} {}", table.name(correction.place), correction.move.to);
        if (auto& attempt = watch.attempts[key] = earlier[key]; now.now >= attempt.again) {
            due.emplace(attempt.count, std::pair(&correction, &attempt));
        }
    }
    watch.wants_to_send = !due.empty();
    if (!watch.is_caught_up) {
        return false;
    }
    const auto& controller = *way_to_controller(now.view);
    std::map<std::size_t, PartitionMove> moves;
    std::vector<Election> elected;
    for (const auto& [correction, attempt] : due | std::views::values) {
        if (moves.size() >= kRestoredAtOnce ||
            elected.size() >= handed_over_at_once(watch.most_corrections)) {
            break;
        }
        attempt->again =
            now.now + std::chrono::seconds{2U << std::min(attempt->count++, kMostDoublings)};
        watch.ordered = now.now;
        if (correction->move.from != correction->move.to) {
            moves[correction->place] = correction->move;
        }
        if (correction->elects) {
            const auto& move = correction->move;
            const auto leader = std::ranges::find(move.from, move.to.front()) - move.from.begin();
            elected.push_back(
                {.place = correction->place, .leader = static_cast<std::size_t>(leader)});
        }
    }
    if (const auto sorted = moves | std::views::values; !sorted.empty()) {
        step.orders.push_back(
            ReorderOrder{.node = controller.name, .moves = {sorted.begin(), sorted.end()}});
    }
    if (!elected.empty()) {
        order_elections(table, elected, controller, step);
    }
    return due.contains(0);
}

// `problem` is empty unless the pending partitions have waited for too long.
void report_drain(Drain& drain, const DrainSurvey::Remains& remains, const std::string& problem) {
    auto message = fmt::format("{} {}", fmt::join(drain.brokers | std::views::values, ", "),
                               drain.brokers.size() == 1 ? "is" : "are");
    if (!problem.empty() && drain.phase == DrainPhase::draining) {
        enter_phase(drain, DrainPhase::draining, true, message + " not drained yet: " + problem);
        return;
    }
    message += " drained";
    const char* conjunction = "except";
    for (const auto& [reason, partitions] : remains.stuck) {
        message += fmt::format(", {} for {}, {}", std::exchange(conjunction, "and"),
                               words(partitions), reason);
    }
    enter_phase(drain, DrainPhase::drained, !problem.empty(),
                problem.empty() ? message : message + ", but " + problem);
}

void end_drain(Drain& drain, const std::string& problem) {
    enter_phase(
        drain, DrainPhase::ended, !problem.empty(),
        problem.empty() ? "" : "the original replica order is not restored yet: " + problem);
}

LeadersReturn return_own_leaders(const Drain& drain, const OperationBook& book,
                                 LeaderState& leaders, const Situation& now, Step& step) {
    const auto restarting = planned_restarts(book.worker()).nodes;
    std::vector<std::size_t> away;
    for (const auto& [id, name] : drain.brokers) {
        if (!restarting.contains(name)) {
            std::ranges::copy(led_by_others(now.view.kafka, id), std::back_inserter(away));
        }
    }
    return return_leaders(std::move(away), leaders, kClientsMayWait, now, step);
}

DrainWatch::Progress& progress_of(const Drain& drain, DrainWatch& watch, SteadyTime now) {
    auto& progress = watch.drains[drain.id];
    if (const std::pair stage(drain.phase, drain.is_moving_leaders());
        std::exchange(progress.stage, stage) != stage) {
        progress.last = now;
        progress.least_pending = SIZE_MAX;
    }
    return progress;
}

// Returns why the pending partitions wait, or nothing while there is progress.
std::string find_drain_problem(const DrainSurvey::Remains& remains, DrainWatch::Progress& progress,
                               const std::string& failure, SteadyTime now) {
    const auto& pending = remains.pending;
    if (pending.count < progress.least_pending) {
        progress.least_pending = pending.count == 0 ? SIZE_MAX : pending.count;
        progress.last = now;
    }
    if (now - progress.last < (failure.empty() ? kDrainStalls : kDrainFails)) {
        return {};
    }
    if (remains.lacks_room) {
        return "the journal has no room for the replica order of " + words(pending);
    }
    return failure.empty() ? "Kafka has not applied the change to " + words(pending)
                           : fmt::format("the request for {} failed: {}", words(pending), failure);
}

std::int64_t sum_of_revisions(const std::vector<Drain>& drains) {
    std::int64_t sum = 0;
    for (const auto& drain : drains) {
        sum += drain.revision;
    }
    return sum;
}

Step compare_drains(std::vector<Drain>& drains, OperationBook& book, DrainWatch& watch,
                    const Situation& now) {
    const auto stored = sum_of_revisions(drains);
    OriginalOrders originals(drains);
    auto survey = survey_drains(now.view, book, drains, originals);
    Step step;
    if (sum_of_revisions(drains) != stored) {
        return step;  // The new original orders are stored first.
    }
    if (survey.corrections.empty()) {
        watch.failure.clear();
    }
    const bool has_tried_more = send_corrections(survey.corrections, watch, now, step);
    for (auto& drain : drains) {
        const auto& remains = survey.drains[&drain];
        auto& progress = progress_of(drain, watch, now.now);
        progress.last = has_tried_more ? now.now : progress.last;
        const auto problem = find_drain_problem(remains, progress, watch.failure, now.now);
        forget_unneeded_orders(drain, remains.needed, progress, *now.view.kafka.taken);
        forget_removed_brokers(drain, now.view);
        if ((remains.pending.count > 0 && problem.empty()) || drain.is_paused) {
            continue;
        }
        if (drain.keeps_drained()) {
            report_drain(drain, remains, problem);
        } else if (drain.is_moving_leaders() || drain.has_problem || !problem.empty()) {
            const auto leaders = return_own_leaders(drain, book, progress.leaders, now, step);
            if (leaders == LeadersReturn::given_up && drain.is_moving_leaders()) {
                book.find_to_change(drain.id)->tell(
                    now.wall, "not all partitions returned to their preferred leader");
            }
            if (leaders != LeadersReturn::under_way) {
                end_drain(drain, problem);
            }
        }
    }
    return step;
}

// A command that waits for a drain gets an answer even if Kafka cannot be asked.
void wait_for_facts(Drain& drain, DrainWatch& watch, const Situation& now, bool is_stored) {
    const char* const problem =
        is_stored ? "Kafka's metadata or its active controller is not known"
                  : "its record is not stored, or another coordinator is in charge";
    if (now.now - progress_of(drain, watch, now.now).last < kDrainStalls ||
        !drain.is_moving_leaders()) {
        return;
    }
    if (drain.keeps_drained()) {
        report_drain(drain, {}, problem);
    } else {
        end_drain(drain, problem);
    }
}

DrainWatch::Basis basis_of_drains(const OperationBook& book, const Situation& now, bool is_stored) {
    const auto* const worker = book.worker();
    DrainWatch::Basis basis{.snapshot = now.view.kafka.taken,
                            .period = now.now.time_since_epoch() / kDrainFails,
                            .worker = worker == nullptr ? "" : worker->id,
                            .moves_back = worker != nullptr && worker->moves.back,
                            .is_stored = is_stored,
                            .drains = {}};
    for (const auto& operation : book.all() | std::views::filter(is_open_drain)) {
        basis.drains.push_back(drain_state_of(operation));
    }
    return basis;
}

}  // namespace

DrainStep tend_drains(OperationBook& book, DrainWatch& watch, const Situation& now,
                      bool is_stored) {
    const auto basis = basis_of_drains(book, now, is_stored);
    std::erase_if(watch.drains, [&](const auto& entry) {
        return std::ranges::count(basis.drains, entry.first, &DrainState::id) == 0;
    });
    if (std::exchange(watch.basis, basis) == basis || basis.drains.empty()) {
        return {};
    }
    auto drains =
        to_vector(basis.drains, [&](const auto& state) { return drain_of(*book.find(state.id)); });
    if (const auto* const worker = book.worker(); worker != nullptr && worker->moves.all) {
        const auto stored = sum_of_revisions(drains);
        OriginalOrders(drains).follow(worker->moves);
        is_stored = is_stored && sum_of_revisions(drains) == stored;
    }
    DrainStep step;
    if (!is_stored || !missing_facts(now.view).empty() || way_to_controller(now.view) == nullptr) {
        for (auto& drain : drains) {
            wait_for_facts(drain, watch, now, is_stored);
        }
    } else if (*now.view.kafka.taken > watch.ordered) {
        auto compared = compare_drains(drains, book, watch, now);
        step.orders = std::move(compared.orders);
        step.elected = std::move(compared.elected);
    }
    for (std::size_t i = 0; i < drains.size(); ++i) {
        auto& operation = *book.find_to_change(drains[i].id);
        if (drains[i] != basis.drains[i] || operation.state == OperationState::pausing) {
            store_drain(std::move(drains[i]), operation, now.wall);
            step.changed.push_back(operation.id);
        }
    }
    return step;
}

}  // namespace ballast::coordinator
