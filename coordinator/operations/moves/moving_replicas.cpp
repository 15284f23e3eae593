#include "coordinator/operations/moves/moving_replicas.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "common/base/collect.hpp"
#include "common/base/plural.hpp"
#include "common/base/units.hpp"
#include "coordinator/operations/leaders/leaders_return.hpp"
#include "coordinator/operations/leaders/replica_orders.hpp"
#include "coordinator/operations/moves/move_cancel.hpp"
#include "coordinator/operations/moves/move_limits.hpp"
#include "coordinator/operations/moves/move_measures.hpp"
#include "coordinator/operations/moves/move_steps.hpp"
#include "coordinator/operations/moves/move_survey.hpp"
#include "coordinator/operations/stalls.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/placement/rebalance_plan.hpp"
#include "coordinator/plan/stops/settled.hpp"

namespace ballast::coordinator {
namespace {

// Kafka lists no reassignment for a topic that was just deleted, while a broker may still report
// its replicas. Such a partition seems to have arrived, except that its new replicas are not in
// sync.
bool is_doubtful(const Moves& moves, const MoveSurvey& survey, std::size_t i) {
    const auto& move = (*moves.all)[i];
    return !moves.back && survey.place(i) == MovePlace::there &&
           copies_made(move.from, survey.out_of_sync(i, move.to)) > 0;
}

bool has_doubtful(const Moves& moves, const MoveSurvey& survey) {
    for (std::size_t i = 0; i < moves.all->size(); ++i) {
        if (is_doubtful(moves, survey, i)) {
            return true;
        }
    }
    return false;
}

void count_progress(const Moves& moves, const MoveSurvey& survey, const MoveState& moving,
                    MoveProgress& progress) {
    progress = {};
    for (std::size_t i = 0; i < moves.all->size(); ++i) {
        const auto& move = (*moves.all)[i];
        if (survey.place(i) == MovePlace::gone || survey.place(i) == MovePlace::elsewhere) {
            continue;
        }
        const bool is_done = survey.place(i) == MovePlace::there && !is_doubtful(moves, survey, i);
        const bool is_copied = is_done || survey.place(i) == MovePlace::doubled;
        progress.partitions_done += is_done ? 1 : 0;
        const auto& have = moves.back ? move.to : move.from;
        for (const auto id : survey.target(move)) {
            if (std::ranges::find(have, id) == have.end()) {
                auto& bytes = progress.brokers[id];
                bytes.all += move.bytes;
                bytes.done += is_copied ? move.bytes : 0;
            }
        }
    }
    for (auto& [id, bytes] : progress.brokers) {
        const auto copied = moving.copied.find(id);
        bytes.done += copied == moving.copied.end() ? 0 : copied->second;
    }
}

void ask_for_measures(const Moves& moves, const MoveSurvey& survey, Step& step) {
    for (std::size_t i = 0; i < moves.all->size(); ++i) {
        const auto& move = (*moves.all)[i];
        if (const auto leader = survey.leader(i)) {
            ask_about(step.written, *leader, move.topic, move.partition);
        }
        if (survey.place(i) == MovePlace::moves) {
            for (const auto id : survey.takers(i)) {
                ask_about(step.copying, id, move.topic, move.partition);
            }
        }
    }
}

// The indexes of the moves that are not finished.
struct OpenMoves {
    std::vector<std::size_t> running;
    std::vector<std::size_t> ready;  // The largest come first, so that none is left to run alone.
    std::vector<std::size_t> blocked;
};

void wait_on(const char* code, NamedPartitions partitions, std::string_view what, Step& step) {
    if (partitions.count > 0) {
        auto message = fmt::format("{} {}", what, words(partitions));
        step.waits.push_back(
            {.code = code, .message = std::move(message), .partitions = std::move(partitions)});
    }
}

// Also adds to the waits what blocks them.
OpenMoves find_open_moves(const Moves& moves, const MoveSurvey& survey, const ClusterView& view,
                          Step& step) {
    const auto& table = view.kafka.partitions;
    OpenMoves open;
    std::set<std::int32_t> away;
    NamedPartitions leaderless;
    NamedPartitions needed;
    for (std::size_t i = 0; i < moves.all->size(); ++i) {
        const auto place = survey.place(i);
        const auto at = survey.in_table(i);
        const bool is_running = place == MovePlace::moves || place == MovePlace::doubled;
        if (!at || (place != MovePlace::waits && !is_running)) {
            continue;
        }
        bool is_blocked = false;
        for (const auto id : survey.takers(i)) {
            if (serving_broker(view, id) == nullptr || !is_registered(view.kafka, id)) {
                away.insert(id);
                is_blocked = true;
            }
        }
        if (!survey.takers(i).empty() && !survey.leader(i)) {
            leaderless.add(table.name(*at));
            is_blocked = true;
        }
        if (moves.back && place == MovePlace::waits &&
            !may_go_back(view.kafka, table.at(*at), (*moves.all)[i].from)) {
            needed.add(table.name(*at));
            is_blocked = true;
        }
        auto& waiting = is_blocked ? open.blocked : open.ready;
        (is_running ? open.running : waiting).push_back(i);
    }
    std::ranges::sort(open.ready, {},
                      [&](std::size_t i) { return std::pair(-(*moves.all)[i].bytes, i); });
    for (const auto id : away) {
        step.waits.push_back(broker_away(id));
    }
    wait_on("NO_LEADER", std::move(leaderless), "there is no leader to copy from for", step);
    wait_on("UNDER_MIN_ISR", std::move(needed),
            "the original assignment has too few in-sync replicas for", step);
    return open;
}

void name_running(const Moves& moves, const OpenMoves& open, Step& step) {
    NamedPartitions running;
    for (const auto i : open.running) {
        running.add(fmt::format("{}-{}", (*moves.all)[i].topic, (*moves.all)[i].partition));
    }
    wait_on("REASSIGNING", std::move(running), "Kafka has not finished reassigning", step);
}

std::vector<std::size_t> by_urgency(const OpenMoves& open) {
    auto all = open.running;
    all.insert(all.end(), open.ready.begin(), open.ready.end());
    all.insert(all.end(), open.blocked.begin(), open.blocked.end());
    return all;
}

void submit(std::vector<PartitionMove> moves, const ClusterView& view, Step& step) {
    const auto* const broker = reassignment_broker(view);
    if (moves.empty()) {
        return;
    }
    if (broker == nullptr) {
        step.waits.push_back(
            {.code = "NO_CONTROLLER", .message = "Kafka has no active controller"});
        return;
    }
    step.orders.push_back(MoveOrder{.node = broker->name, .moves = std::move(moves)});
}

// The plan has no size if the partition is empty, or if no broker has reported it.
bool is_small(const Moves& moves, const MoveState& moving, std::size_t move) {
    const auto planned = (*moves.all)[move].bytes;
    const auto measured = move < moving.sizes.size() ? moving.sizes[move] : MoveState::Size();
    return (planned > 0 || measured.broker >= 0) &&
           std::max(planned, measured.bytes) < kSmallPartition;
}

void note_shares(const MoveSurvey& survey, const OpenMoves& open, MoveState& moving) {
    std::map<std::int32_t, std::pair<int, int>> sent_and_taken;
    int copies = 0;
    for (const auto i : open.running) {
        for (const auto id : survey.takers(i)) {
            ++sent_and_taken[survey.leader(i).value_or(-1)].first;
            ++sent_and_taken[id].second;
            ++copies;
        }
    }
    if (copies > 0) {
        moving.throttle.shares.clear();
    }
    for (const auto& [id, counts] : sent_and_taken) {
        moving.throttle.shares[id] =
            static_cast<double>(std::max(counts.first, counts.second)) / copies;
    }
}

// A replica may go only if its ISR was read just now. The snapshot of a large cluster is still
// good enough for other steps when it is many seconds old.
bool is_current(const std::string& topic, const MoveState& moving, const Situation& now) {
    const auto& kafka = now.view.kafka;
    const auto since = now.now - std::max<SteadyTime::duration>(std::chrono::seconds{3},
                                                                now.view.metadata_fresh / 8);
    return kafka.taken >= since || (kafka.followed >= std::max(since, moving.followed_since) &&
                                    moving.followed.contains(topic));
}

// A removal raises the leader epoch, and the partition's clients wait until every replica has seen
// that. A broker that is still creating small replicas sees it only after the last one.
std::size_t small_removals_allowed(const Moves& moves, const MoveSurvey& survey,
                                   const OpenMoves& open, const MoveState& moving,
                                   const Situation& now) {
    constexpr std::chrono::seconds kCreationTakes{10};
    const bool is_creating =
        now.now - moving.small_submitted < kCreationTakes &&
        std::ranges::any_of(
            open.running,
            [&](std::size_t i) {
                return survey.place(i) == MovePlace::moves && is_small(moves, moving, i);
            });
    return moves.back ? moving.request.most() : is_creating ? 0 : moving.window.removals();
}

// The replicas of one side go once all of the other side are in sync. A cancel that has given up
// keeps whichever side is. True if there is such a partition.
bool remove_old_replicas(const Moves& moves, const MoveSurvey& survey, const OpenMoves& open,
                         MoveState& moving, const Situation& now, Step& step) {
    std::vector<PartitionMove> due;
    auto small_left = small_removals_allowed(moves, survey, open, moving, now);
    const bool may_remove_small = small_left > 0;
    moving.removes_small = false;
    bool awaits_reading = false;
    for (const auto i : open.running) {
        const auto& move = (*moves.all)[i];
        if (survey.place(i) != MovePlace::doubled || due.size() >= moving.request.most()) {
            continue;
        }
        auto kept = moving.abandoned && !survey.takers(i).empty() ? move.to : survey.target(move);
        if (!survey.out_of_sync(i, kept).empty()) {
            continue;
        }
        if (!is_current(move.topic, moving, now)) {
            awaits_reading = true;
            continue;
        }
        if (is_small(moves, moving, i)) {
            moving.removes_small = may_remove_small;
            if (small_left == 0) {
                continue;
            }
            --small_left;
        }
        due.push_back(
            {.topic = move.topic, .partition = move.partition, .from = {}, .to = std::move(kept)});
    }
    const bool is_any_due = awaits_reading || !due.empty();
    submit(std::move(due), now.view, step);
    return is_any_due;
}

// The controller learns only with the next heartbeat that a cordon was removed.
void note_invalid_lists(Operation& operation, MoveState& moving, const Situation& now) {
    constexpr std::chrono::seconds kLasts{10};
    if (!std::exchange(moving.is_list_invalid, false)) {
        return;
    }
    if (!moving.invalid_since || now.now - moving.last_invalid >= kLasts) {
        moving.invalid_since = now.now;
    }
    moving.last_invalid = now.now;
    if (now.now - *moving.invalid_since >= kLasts &&
        !std::exchange(moving.replaces_at_once, true)) {
        operation.tell(
            now.wall,
            "warning: Kafka refuses a list of both the old and the new replicas, so one "
            "reassignment replaces them, and `ballast health` does not count the old ones");
    }
}

// As many as each broker may take at a time, and only those that Kafka throttles. It returns the
// topics of these moves, and of those that wait for a reading.
std::set<std::string> begin_next(const Moves& moves, const MoveSurvey& survey,
                                 const OpenMoves& open, MoveState& moving, const Situation& now,
                                 Step& step) {
    std::map<std::int32_t, std::size_t> small_takes;
    std::map<std::int32_t, std::size_t> large_takes;
    std::map<std::optional<std::int32_t>, std::size_t> large_sends;
    const auto count = [&](std::size_t i) {
        const bool small = is_small(moves, moving, i);
        for (const auto id : survey.takers(i)) {
            ++(small ? small_takes : large_takes)[id];
            large_sends[survey.leader(i)] += small ? 0 : 1;
        }
    };
    std::ranges::for_each(open.running, count);
    std::vector<PartitionMove> next;
    std::set<std::string> topics;
    std::size_t chosen = 0;
    for (const auto i : open.ready) {
        const auto& takers = survey.takers(i);
        const bool small = is_small(moves, moving, i);
        auto& takes = small ? small_takes : large_takes;
        const auto most = small ? moving.window.size() : kTakenAtOnce;
        const bool is_full = std::ranges::any_of(takers, [&](auto id) {
            return takes[id] >= most || (!small && large_sends[survey.leader(i)] >= kSentAtOnce);
        });
        if (small && is_full) {
            moving.window.note_full();
        }
        if (chosen >= moving.request.most() || is_full || (small && moving.removes_small)) {
            continue;
        }
        if (!takers.empty() && moving.throttle.is_needed &&
            !moving.throttle.throttled.contains(i)) {
            if (std::ranges::binary_search(moving.throttle.to_throttle, i)) {
                moving.throttle.topics =
                    ThrottleState::Topics::not_known;  // the lists are written again
            }
            continue;
        }
        count(i);
        ++chosen;
        const auto& move = (*moves.all)[i];
        topics.insert(move.topic);
        auto to = moving.replaces_at_once ? survey.target(move) : survey.first_target(i);
        const auto present = replica_ids(now.view.kafka.partitions, survey.in_table(i).value_or(0));
        if (copies_made(to, present) == 0 || is_current(move.topic, moving, now)) {
            moving.small_submitted = small ? now.now : moving.small_submitted;
            next.push_back({.topic = move.topic,
                            .partition = move.partition,
                            .from = {},
                            .to = std::move(to)});
        }
    }
    submit(std::move(next), now.view, step);
    return topics;
}

// The next step reads these topics, and those in which a move runs.
void follow(std::set<std::string> topics, const Moves& moves, const MoveSurvey& survey,
            MoveState& moving, SteadyTime now, Step& step) {
    for (std::size_t i = 0; i < moves.all->size(); ++i) {
        if (const auto place = survey.place(i); place == MovePlace::moves ||
                                                place == MovePlace::doubled ||
                                                place == MovePlace::outbound) {
            topics.insert((*moves.all)[i].topic);
        }
    }
    step.followed.emplace(topics.begin(), topics.end());
    moving.followed = std::move(topics);
    moving.followed_since = now;
}

std::set<std::string> topics_at(const PartitionTable& table,
                                const std::vector<std::size_t>& places) {
    return to_set(places,
                  [&](const auto place) { return table.topics()[table.at(place).topic].name; });
}

// One snapshot is no proof that a cancel or a pause is finished: it may be older than the last
// reassignment that was submitted, or have the replicas and the reassignments of two different
// moments.
bool has_settled(MoveState& moving, const KafkaView& kafka) {
    constexpr std::chrono::seconds kConfirmed{3};
    const auto taken = kafka.taken.value_or(SteadyTime{});
    moving.settled = moving.settled.value_or(taken);
    return taken - *moving.settled >= kConfirmed;
}

}  // namespace

RollPlan plan_moves(const ClusterView& view, const RollOptions& options) {
    RollPlan plan;
    Batch batch{.nodes = {}, .why = "replicas are reassigned"};
    for (const auto& name : options.nodes) {
        if (find_node(view, name) == nullptr) {
            plan.refused.push_back({.code = "NO_SUCH_NODE",
                                    .message = fmt::format("there is no node {}", name),
                                    .node = name});
        } else {
            batch.nodes.push_back(name);
        }
    }
    if (!batch.nodes.empty()) {
        plan.batches.push_back(std::move(batch));
    }
    return plan;
}

Batch next_moves(const Operation& operation, MoveState& moving) {
    if (operation.moves.round > 1) {
        moving = {};  // It refers to the moves of the last round by their indexes.
    }
    const auto bytes = operation.moves.bytes();
    Batch batch{.nodes = {},
                .why = fmt::format("{}, {}", counted(operation.moves.count(), "partition"),
                                   bytes == 0 ? "no data to copy" : rounded_size(bytes))};
    if (operation.moves.later > 0) {
        batch.why += "; " + describe_later_moves(operation.moves.later);
    }
    for (const auto& node : operation.nodes) {
        batch.nodes.push_back(node.name);
    }
    return batch;
}

bool follow_moves(Operation& operation, const MoveParts& parts, const Situation& now, Step& step) {
    auto& moving = parts.moving;
    if (!begin_move_step(operation, moving, parts.last_progress, now, step)) {
        return true;
    }
    const auto& moves = operation.moves;
    if (auto missing = missing_facts(now.view); !missing.empty()) {
        step.waits = std::move(missing);
        return false;
    }
    moving.request.begin(has_controllers(now.view));
    moving.window.begin(has_controllers(now.view));
    const MoveSurvey survey(moves, now.view);
    count_progress(moves, survey, moving, step.moved);
    sum_up_moves(moves, moving, now.now, step);
    ask_for_measures(moves, survey, step);
    const auto open = find_open_moves(moves, survey, now.view, step);
    const auto waits = survey.count(MovePlace::waits);
    bool is_finished = open.running.empty() && survey.count(MovePlace::outbound) == 0 &&
                       (waits == 0 || operation.state == OperationState::pausing);
    const bool removes = remove_old_replicas(moves, survey, open, moving, now, step);
    if (moves.back) {
        step.remains = describe_remains(moves, survey);
        const bool cancels = cancel_reassignments(moves, survey, moving, now, step);
        is_finished = is_finished || (moving.abandoned && !cancels && !removes) ||
                      is_out_of_time(moving, now.now);
    }
    if (is_finished) {
        skip_warm_up(parts.leaders);
        if (waits == 0 && !moving.abandoned &&
            return_leaders(survey.led_by_others(), parts.leaders, parts.clients_may_wait, now,
                           step) == LeadersReturn::under_way) {
            follow(topics_at(now.view.kafka.partitions, survey.led_by_others()), moves, survey,
                   moving, now.now, step);
            return false;
        }
        if ((moves.back || waits > 0 || has_doubtful(moves, survey)) &&
            !has_settled(moving, now.view.kafka)) {
            return false;
        }
        follow({}, moves, survey, moving, now.now, step);
        return end_moves(operation, moving, now, step, waits, survey.places());
    }
    moving.settled.reset();
    moving.window.adjust(clients_waiting(now.view, parts.clients_may_wait).has_value(), now.now);
    moving.throttle.to_throttle = choose_throttled(moves, by_urgency(open));
    note_shares(survey, open, moving);
    std::set<std::string> begun;
    if (moving.abandoned) {
        tell_problems(moving, step);
    } else if (go_on_moving(operation, moving, now, step)) {
        note_invalid_lists(operation, moving, now);
        begun = begin_next(moves, survey, open, moving, now, step);
    }
    if (now.now - parts.last_progress >= kLookForFailures) {
        name_running(moves, open, step);
    }
    follow(std::move(begun), moves, survey, moving, now.now, step);
    return false;
}

}  // namespace ballast::coordinator
