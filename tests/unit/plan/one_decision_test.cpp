// Whatever `health` and the page say about restarts follows from what `may-stop` and `plan roll`
// say of the same view.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <set>

#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/verdict.hpp"
#include "coordinator/plan/stops/may_stop.hpp"
#include "coordinator/plan/stops/roll_plan.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

using test::TopicOf;

rc::Gen<std::vector<TopicOf>> any_topics(int brokers) {
    return rc::gen::exec([brokers] {
        std::vector<TopicOf> topics;
        const int count = *rc::gen::inRange(0, 4);
        for (int t = 0; t < count; ++t) {
            const auto min_isr = static_cast<std::int16_t>(*rc::gen::inRange(0, 4));
            TopicOf topic{.name = "t" + std::to_string(t), .min_isr = min_isr, .partitions = {}};
            const int replicas = *rc::gen::inRange(1, std::min(brokers, 3) + 1);
            const int first = *rc::gen::inRange(0, brokers);
            std::vector<std::int32_t> all;
            std::vector<std::int32_t> isr;
            for (int i = 0; i < replicas; ++i) {
                all.push_back((first + i) % brokers);
                if (*rc::gen::inRange(0, 6) != 0) {
                    isr.push_back(all.back());
                }
            }
            topic.partitions.emplace_back(all, isr);
            if (replicas > 1 && *rc::gen::inRange(0, 6) == 0) {
                topic.removing = {all.back()};
            }
            topics.push_back(std::move(topic));
        }
        return topics;
    });
}

// What can be true of one node.
void change(ClusterView& view, NodeView& node) {
    switch (*rc::gen::inRange(0, 20)) {
        case 0:
            test::take_down(view, node.name);
            break;
        case 1:
            node.heard.reset();
            break;
        case 2:
            node.on_hold = true;
            break;
        case 3:
            node.state = "STARTING";
            node.ready = false;
            break;
        case 4:
            node.next_start_held = "DISK_FULL: no space";
            break;
        case 5:
            node.state = "FROZEN";
            node.ready = false;
            break;
        case 6:
            node.ready = false;
            break;
        default:
            break;
    }
}

ClusterView any_view() {
    const int brokers = *rc::gen::inRange(1, 6);
    const int servers = *rc::gen::inRange(1, 6);
    auto view = test::cluster_of(brokers, servers, *any_topics(brokers));
    std::vector<std::optional<std::int16_t>> minima;
    for (int i = 0; i < brokers; ++i) {
        const auto value = static_cast<std::int16_t>(*rc::gen::inRange(0, 4));
        minima.push_back(value == 0 ? std::nullopt : std::optional(value));
    }
    test::set_min_isr(view, minima);
    for (auto& node : view.nodes) {
        node.incarnation = node.name + "/1";
        change(view, node);
    }
    switch (*rc::gen::inRange(0, 12)) {
        case 0:
            view.kafka.taken.reset();
            break;
        case 1:
            *view.kafka.taken -= std::chrono::minutes{1};
            break;
        case 2:
            view.kafka.reassignments_known = false;
            break;
        case 3:
            view.kafka.controller.reset();
            break;
        case 4:
            view.zookeeper.front().heard.reset();
            break;
        case 5:
            view.zookeeper.back().mode = "follower";
            break;
        case 6:
            view.zookeeper.back().synced_followers = 0;
            break;
        default:
            break;
    }
    return view;
}

RC_GTEST_PROP(OneDecision, HealthSaysOfRestartsWhatPlanAndMayStopSay, ()) {
    const auto view = any_view();
    const auto health = judge(view);
    std::set<std::string> refused;
    for (const auto& blocker : health.restart_blockers) {
        RC_ASSERT(find_node(view, blocker.node) != nullptr);
        refused.insert(blocker.node);
    }
    std::set<std::string> planned;
    for (const auto& batch : plan_roll(view, {}).batches) {
        planned.insert(batch.nodes.begin(), batch.nodes.end());
    }
    for (const auto& node : view.nodes) {
        RC_LOG() << node.name << " " << node.state << "\n";
        RC_ASSERT(planned.contains(node.name) != refused.contains(node.name));
        const auto may = may_stop(view, std::vector{node.name}, {});
        // Kafka speaks for a broker whose agent is silent, and a roll has nobody to give orders to.
        if (node.role == Role::zookeeper || is_fresh(view, node.heard)) {
            RC_ASSERT((may.answer == Answer::yes) == planned.contains(node.name));
        }
    }
    const bool told = std::ranges::any_of(health.findings, &Finding::blocks_restart);
    RC_ASSERT(told == health.restart_blocked());
}

}  // namespace
}  // namespace ballast::coordinator
