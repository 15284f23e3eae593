#include "coordinator/plan/placement/rebalance_plan.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/stray_rules.hpp"
#include "coordinator/plan/held_replicas.hpp"
#include "coordinator/plan/placement/broker_loads.hpp"
#include "coordinator/plan/placement/disk_plan.hpp"
#include "coordinator/plan/placement/move_checks.hpp"

namespace ballast::coordinator {
namespace {

// The canary may have more replicas than brokers remain. canary_repair.hpp drops those later.
using kafka::is_canary_partition;

Blocker blocker(const char* code, std::string message, std::string node = {}) {
    return {.code = code, .message = std::move(message), .node = std::move(node)};
}

// The plan of another cluster has an error in each of its thousands of entries.
void keep_first_errors(std::vector<Blocker>& errors) {
    if (errors.size() > kMostNamed + 1) {
        errors[kMostNamed].message =
            fmt::format("the request has {} more errors like these", errors.size() - kMostNamed);
        errors.resize(kMostNamed + 1);
    }
}

// A broker that is no node any more may still have replicas in Kafka's metadata.
bool names(const std::string& name, std::int32_t id) {
    return name == fmt::format("kafka-{}", id) || name == std::to_string(id);
}

class Maker {
  public:
    Maker(const ClusterView& view, const std::map<std::int32_t, DiskUse>& disks,
          const RebalanceOptions& options)
        : view_(view), table_(view.kafka.partitions), disks_(disks), options_(options) {}

    RebalancePlan make() {
        plan_.refused = missing_facts(view_);
        if (!plan_.refused.empty()) {
            return std::move(plan_);
        }
        for (const auto& topic : table_.topics()) {
            topics_.emplace(topic.name, &topic);
        }
        check_names();
        keep_first_errors(plan_.refused);
        refuse_others_moves();
        if (options_.disks) {
            return plan_.refused.empty() ? on_disks() : std::move(plan_);
        }
        auto input = ReassignmentInput{.table = table_, .sizes = sizes(), .brokers = spaces()};
        choose_topics(input);
        input.traffic = partition_traffic(view_.kafka, disks_, sizes_);
        if (!plan_.refused.empty()) {
            return std::move(plan_);
        }
        if (options_.given.empty()) {
            take(options_.leaders ? plan_leaders(input) : plan_reassignment(input));
        } else {
            take_given(input);
        }
        look_at_leavers();
        refuse_cordoned_targets();
        std::ranges::move(check_leaders(view_.kafka, plan_.moves, options_.exclude),
                          std::back_inserter(plan_.refused));
        std::ranges::move(check_stray_targets(view_, plan_.moves),
                          std::back_inserter(plan_.refused));
        // The consent covers the later rounds too.
        plan_.warnings = warn_of_fewer_replicas(view_.kafka, plan_.moves);
        keep_the_largest();
        name_nodes();
        plan_.knows_traffic = !input.traffic.empty();
        plan_.brokers = broker_loads(input, plan_.moves);
        return std::move(plan_);
    }

  private:
    const ClusterView& view_;
    const PartitionTable& table_;
    const std::map<std::int32_t, DiskUse>& disks_;
    const RebalanceOptions& options_;
    std::vector<std::int64_t> sizes_;
    std::unordered_map<std::string_view, const TopicEntry*> topics_;
    RebalancePlan plan_;

    bool leaves(std::int32_t id) const {
        return std::ranges::any_of(options_.leave,
                                   [id](const std::string& name) { return names(name, id); });
    }

    bool is_cordoned(std::int32_t id) const {
        const auto use = disks_.find(id);
        return use != disks_.end() && kafka::is_cordoned(use->second.directories);
    }

    void refuse_cordoned_targets() {
        std::map<std::int32_t, NamedPartitions> by_broker;
        for (const auto& move : plan_.moves) {
            for (const auto id : move.to) {
                if (is_cordoned(id)) {
                    by_broker[id].add(fmt::format("{}-{}", move.topic, move.partition));
                }
            }
        }
        for (auto& [id, partitions] : by_broker) {
            auto why = blocker(
                "BROKER_CORDONED",
                fmt::format("kafka-{} is cordoned, so Kafka refuses the new replica lists of {}; "
                            "remove its cordoned.log.dirs, or leave it out of these lists",
                            id, words(partitions)),
                fmt::format("kafka-{}", id));
            why.partitions = std::move(partitions);
            plan_.refused.push_back(std::move(why));
        }
    }

    RebalancePlan on_disks() const {
        auto plan = plan_disks(view_, disks_, options_);
        plan.later += keep_what_fits(plan.disk_moves);
        plan.bytes = 0;
        for (const auto& move : plan.disk_moves) {
            plan.bytes += move.bytes;
        }
        return plan;
    }

    const TopicEntry* find_topic(const std::string& name) const {
        const auto found = topics_.find(name);
        return found == topics_.end() ? nullptr : found->second;
    }

    void check_names() {
        for (const auto& name : options_.leave) {
            if (std::ranges::none_of(table_.brokers(), [&](auto id) { return names(name, id); }) &&
                std::ranges::none_of(view_.nodes, [&](const NodeView& node) {
                    return node.role == Role::kafka && names(name, node.id);
                })) {
                plan_.refused.push_back(
                    blocker("NO_SUCH_NODE", fmt::format("there is no broker {}", name), name));
            }
        }
        auto topics = options_.exclude;
        if (!options_.topic.empty()) {
            topics.push_back(options_.topic);
        }
        for (const auto& topic : topics) {
            if (find_topic(topic) == nullptr) {
                plan_.refused.push_back(
                    blocker("NO_SUCH_TOPIC", fmt::format("there is no topic {}", topic)));
            }
        }
    }

    void refuse_others_moves() {
        NamedPartitions moving;
        for (std::size_t place = 0; place < table_.partitions(); ++place) {
            const auto partition = table_.at(place);
            if (partition.adding != 0 || partition.removing != 0) {
                moving.add(table_.name(place));
            }
        }
        if (moving.count > 0) {
            auto why = blocker(
                "REASSIGNING",
                fmt::format(
                    "a reassignment is already in progress for {}; wait until it has finished",
                    words(moving)));
            why.partitions = std::move(moving);
            plan_.refused.push_back(std::move(why));
        }
    }

    // The most that a broker has of it: who copies it still has less.
    std::span<const std::int64_t> sizes() {
        sizes_.resize(table_.partitions());
        for (const auto& [id, use] : disks_) {
            for (const auto& topic : table_.topics()) {
                const auto found = use.partitions.find(topic.name);
                const auto count = found == use.partitions.end()
                                       ? 0
                                       : std::min<std::size_t>(topic.count, found->second.size());
                for (std::size_t i = 0; i < count; ++i) {
                    auto& size = sizes_[topic.first + i];
                    size = std::max(size, found->second[i]);
                }
            }
        }
        return sizes_;
    }

    std::int64_t room_of(std::int32_t id) const {
        const auto use = disks_.find(id);
        if (use == disks_.end() || !use->second.total_bytes) {
            return INT64_MAX;
        }
        return std::max<std::int64_t>(
            *use->second.free_bytes - *use->second.total_bytes / kKeptFree, 0);
    }

    std::vector<BrokerSpace> spaces() {
        std::map<std::string, std::uint16_t> racks;
        std::vector<BrokerSpace> out;
        for (const auto id : table_.brokers()) {
            const auto broker = std::ranges::find(view_.kafka.brokers, id, &KafkaView::Broker::id);
            const bool is_there = broker != view_.kafka.brokers.end();
            const auto rack = is_there ? broker->rack : std::string();
            // The coordinator's upkeep moves the canary off a removed broker.
            const bool is_removed = !is_there && find_broker(view_, id) == nullptr &&
                                    replicas_on(table_, id).count == 0;
            const bool keeps = (is_cordoned(id) || is_removed) && !leaves(id);
            if (keeps && !is_removed) {
                plan_.cordoned.push_back(fmt::format("kafka-{}", id));
            }
            out.push_back({.rack = racks.try_emplace(rack, racks.size()).first->second,
                           .takes = !leaves(id) && !keeps,
                           .room = room_of(id),
                           .keeps = keeps});
            if (!is_there && !leaves(id) && !is_removed) {
                plan_.refused.push_back(
                    blocker("BROKER_DOWN",
                            fmt::format("kafka-{0} is not serving; start it, or re-create its "
                                        "replicas on other brokers with "
                                        "`ballast rebalance --leave kafka-{0}`",
                                        id),
                            fmt::format("kafka-{}", id)));
            }
        }
        weigh_by_disks(out);
        return out;
    }

    // The brokers count as equal if one size is not known, or if all are nearly the same.
    void weigh_by_disks(std::vector<BrokerSpace>& spaces) const {
        constexpr double kNearlyEqual = 0.9;
        std::map<std::size_t, double> totals;
        double largest = 0;
        for (std::size_t i = 0; i < spaces.size(); ++i) {
            if (!spaces[i].takes) {
                continue;
            }
            const auto use = disks_.find(table_.brokers()[i]);
            const auto total = use == disks_.end() ? 0 : use->second.total_bytes.value_or(0);
            if (total <= 0) {
                return;
            }
            totals[i] = static_cast<double>(total);
            largest = std::max(largest, totals[i]);
        }
        for (const auto& [i, total] : totals) {
            spaces[i].size = total < kNearlyEqual * largest ? total / largest : 1;
        }
    }

    void choose_topics(ReassignmentInput& input) {
        const auto topics = table_.topics();
        input.stays.resize(topics.size(), options_.only_required);
        for (const auto& name : options_.exclude) {
            if (const auto* const topic = find_topic(name)) {
                input.stays[static_cast<std::size_t>(topic - topics.data())] = true;
            }
        }
        if (const auto* const topic = find_topic(options_.topic)) {
            const auto least = topic->min_isr.value_or(0);
            if (options_.replicas < least) {
                plan_.refused.push_back(blocker(
                    "UNDER_MIN_ISR", fmt::format("{} has min.insync.replicas={}; lower that "
                                                 "setting first, or keep at least {} replicas",
                                                 topic->name, least, least)));
            }
            // Nothing else moves then.
            input.stays.assign(topics.size(), true);
            input.replicas.resize(topics.size());
            input.replicas[static_cast<std::size_t>(topic - topics.data())] =
                static_cast<std::uint8_t>(options_.replicas);
        }
    }

    PartitionMove move_of(std::size_t place) const {
        const auto partition = table_.at(place);
        PartitionMove move{.topic = table_.topics()[partition.topic].name,
                           .partition = partition.partition,
                           .from = {},
                           .to = {},
                           .bytes = sizes_[place]};
        for (const auto broker : partition.replicas) {
            move.from.push_back(table_.brokers()[broker]);
        }
        return move;
    }

    void take(const Reassignment& result) {
        plan_.bound = result.bound;
        plan_.before = result.before;
        plan_.after = result.after;
        NamedPartitions stuck;
        for (const auto place : result.stuck) {
            if (!is_canary_partition(table_.name(place))) {
                stuck.add(table_.name(place));
            }
        }
        if (stuck.count > 0) {
            auto why = blocker(
                "NO_PLACE",
                fmt::format("no remaining broker can take a replica of {}: each one "
                            "already has a replica, is cordoned or has too little disk space",
                            words(stuck)));
            why.partitions = std::move(stuck);
            plan_.refused.push_back(std::move(why));
            return;
        }
        for (const auto& [place, replicas] : result.moves) {
            auto move = move_of(place);
            for (const auto broker : replicas) {
                move.to.push_back(table_.brokers()[broker]);
            }
            // Kafka would refuse such a move of the canary, or never finish it.
            if (!table_.at(place).is_canary || std::ranges::all_of(move.to, [&](std::int32_t id) {
                    return is_registered(view_.kafka, id);
                })) {
                plan_.moves.push_back(std::move(move));
            }
        }
    }

    void take_given(const ReassignmentInput& input) {
        std::vector<NewReplicas> placed;
        for (const auto& given : options_.given) {
            const auto* const topic = find_topic(given.topic);
            const auto number = static_cast<std::uint32_t>(given.partition);
            if (topic == nullptr || number >= topic->count) {
                plan_.refused.push_back(blocker(
                    "NO_SUCH_PARTITION",
                    fmt::format("there is no partition {}-{}", given.topic, given.partition)));
                continue;
            }
            placed.push_back({.place = topic->first + number, .replicas = {}});
            for (const auto id : given.to) {
                if (const auto broker = table_.find_broker(id)) {
                    placed.back().replicas.push_back(*broker);
                }
                if (!is_registered(view_.kafka, id)) {
                    plan_.refused.push_back(blocker(
                        "NO_SUCH_BROKER", fmt::format("{}-{}: broker {} is not registered in Kafka",
                                                      given.topic, given.partition, id)));
                }
            }
            auto move = move_of(topic->first + number);
            move.to = given.to;
            if (move.to != move.from) {
                plan_.moves.push_back(std::move(move));
            }
        }
        keep_first_errors(plan_.refused);
        const auto measured = measure_moves(input, placed);
        plan_.before = measured.before;
        plan_.after = measured.after;
    }

    // Kafka deletes on their disks a moment after metadata. Who is gone cannot tell.
    void look_at_leavers() {
        if (options_.leave.empty()) {
            return;
        }
        BrokerSet leaving;
        for (const auto id : table_.brokers()) {
            leaving.push_back(leaves(id));
        }
        std::set<std::string> held;
        for (std::size_t place = 0; place < table_.partitions(); ++place) {
            if (std::ranges::any_of(table_.replicas(place),
                                    [&](auto broker) { return leaving[broker]; })) {
                held.insert(table_.name(place));
            }
        }
        for (const auto& [id, use] : disks_) {
            if (!leaves(id)) {
                continue;
            }
            for (const auto& [topic, sizes] : use.partitions) {
                for (std::size_t i = 0; i < sizes.size(); ++i) {
                    if (sizes[i] >= 0) {
                        held.insert(fmt::format("{}-{}", topic, i));
                    }
                }
            }
        }
        std::erase_if(held, is_canary_partition);
        for (const auto& name : held) {
            plan_.held.add(name);
        }
    }

    void keep_the_largest() {
        plan_.later = keep_what_fits(plan_.moves);
        for (const auto& move : plan_.moves) {
            for (const auto id : move.to) {
                plan_.bytes += std::ranges::find(move.from, id) == move.from.end() ? move.bytes : 0;
            }
        }
    }

    void name_nodes() {
        std::set<std::int32_t> ids;
        for (const auto& move : plan_.moves) {
            ids.insert(move.from.begin(), move.from.end());
            ids.insert(move.to.begin(), move.to.end());
        }
        for (const auto& node : view_.nodes) {
            if (node.role == Role::kafka && ids.contains(node.id)) {
                plan_.nodes.push_back(node.name);
            }
        }
    }
};

}  // namespace

RebalancePlan plan_rebalance(const ClusterView& view, const std::map<std::int32_t, DiskUse>& disks,
                             const RebalanceOptions& options) {
    return Maker(view, disks, options).make();
}

std::string describe_later_moves(std::size_t count) {
    return fmt::format("further rounds move {} more", count);
}

}  // namespace ballast::coordinator
