#include "coordinator/agents/read_schedule.hpp"

#include <algorithm>
#include <bit>
#include <boost/container_hash/hash.hpp>
#include <utility>

namespace ballast::coordinator {
namespace {

using std::chrono::milliseconds;

// It is empty unless every node serves and every replica is in sync.
std::optional<std::size_t> healthy_digest(const ClusterView& view) {
    const auto serves = [](const NodeView& node) {
        return node.state == node_state::kServing && node.silence.empty();
    };
    const auto& kafka = view.kafka;
    if (!kafka.failure.empty() || !kafka.reassignments_known ||
        !std::ranges::all_of(view.nodes, serves) ||
        !std::ranges::all_of(kafka.quorum.voters, &QuorumView::Voter::follows)) {
        return std::nullopt;
    }
    std::size_t digest = kafka.brokers.size();
    boost::hash_combine(digest, kafka.controller.value_or(-1));
    for (std::size_t place = 0; place < kafka.partitions.partitions(); ++place) {
        const auto partition = kafka.partitions.at(place);
        if (partition.leader < 0 || std::popcount(partition.isr) < std::ssize(partition.replicas)) {
            return std::nullopt;
        }
        boost::hash_combine(digest, partition.replicas[static_cast<std::size_t>(partition.leader)]);
    }
    return digest;
}

// A snapshot reads the min ISR of 500 topics and 20 brokers. Even at rest, each is read within ten
// periods.
int rest_factor(const KafkaView& kafka) {
    const auto rounds = std::max({(kafka.partitions.topics().size() + 499) / 500,
                                  (kafka.brokers.size() + 19) / 20, std::size_t{1}});
    return std::clamp(static_cast<int>(10 / rounds), 1, 4);
}

}  // namespace

milliseconds snapshot_period(milliseconds cost, milliseconds least) {
    return std::max(least, cost * 10);
}

void ReadSchedule::want_snapshot(SteadyTime now) {
    snapshot_.wanted = now;
    note_change(now);
}

void ReadSchedule::want_topics(SteadyTime now) {
    topics_.wanted = now;
    note_change(now);
}

void ReadSchedule::note_change(SteadyTime now) {
    changed_ = now;
    rest_factor_ = 1;
}

void ReadSchedule::note_snapshot(const ClusterView& view, milliseconds cost, SteadyTime began,
                                 SteadyTime ended) {
    snapshot_.began = began;
    snapshot_.ended = ended;
    // The first one comes as soon as an agent has answered.
    period_ = view.kafka.taken ? snapshot_period(cost, least_) : least_ / 10;
    const auto digest = healthy_digest(view);
    if (std::exchange(digest_, digest) != digest || !digest) {
        note_change(ended);
    } else if (may_rest_ && ended - changed_ >= least_ * 10) {
        // An expensive snapshot cannot be had on demand, so it must not get any older.
        rest_factor_ = period_ > least_ ? 1 : rest_factor(view.kafka);
    }
}

void ReadSchedule::note_topics(SteadyTime began, SteadyTime ended) {
    topics_.began = began;
    topics_.ended = ended;
}

ReadSchedule::Read ReadSchedule::next() const {
    // A broker that is slower than the period is not asked without a pause.
    auto due = std::max(snapshot_.began + period(), snapshot_.ended + period_ / 10);
    if (period_ <= least_ && snapshot_.wanted > snapshot_.began) {
        const auto after = snapshot_.wanted > snapshot_.ended ? snapshot_.began : snapshot_.ended;
        due = std::min(due, after + period_ / 20);
    }
    // The reads of a move take at most half of the time.
    const auto topics_due =
        std::max(topics_.wanted, topics_.ended + (topics_.ended - topics_.began));
    if (topics_.wanted > std::max(topics_.began, snapshot_.began) && topics_due < due) {
        return {.at = topics_due, .is_snapshot = false};
    }
    return {.at = due};
}

}  // namespace ballast::coordinator
