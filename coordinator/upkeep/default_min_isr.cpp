#include "coordinator/upkeep/default_min_isr.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <cstdint>
#include <limits>
#include <string>
#include <utility>

#include "common/base/text.hpp"
#include "common/document/config_values.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/agents/min_isr_cache.hpp"
#include "coordinator/agents/setting_rules.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

std::optional<int> as_min_isr(const std::optional<std::string>& text) {
    const auto number = text ? parse_integer(trim(*text)) : std::nullopt;
    return number && *number >= 1 && *number <= std::numeric_limits<std::int32_t>::max()
               ? std::optional(static_cast<int>(*number))
               : std::nullopt;
}

std::optional<int> min_isr_in_file(const BrokerConfigs& broker) {
    return as_min_isr(file_value(broker.entries, kMinIsrKey));
}

// Only a broker that started with the document knows a value like ${dir:...}.
std::optional<int> documented_min_isr(const SettingsFacts& facts, const std::string& configured) {
    if (configured.empty()) {
        return document::replication_of(facts.document.kafka).min_insync;
    }
    if (const auto number = as_min_isr(configured)) {
        return number;
    }
    const auto broker = std::ranges::find(facts.brokers, facts.revision, &BrokerConfigs::revision);
    return broker == facts.brokers.end() ? std::nullopt : min_isr_in_file(*broker);
}

// The default that topics have had so far, unless it was the user's own value.
std::optional<int> earlier_default(const SettingsFacts& facts, std::optional<int> in_kafka) {
    if (const auto& record = facts.record.min_isr) {
        return record->configured.empty() ? std::optional(record->value) : std::nullopt;
    }
    if (facts.eligible_leaders && in_kafka) {
        return in_kafka;
    }
    std::optional<int> lowest;
    for (const auto& broker : facts.brokers) {
        if (const auto value = min_isr_in_file(broker)) {
            lowest = std::min(*value, lowest.value_or(*value));
        }
    }
    return lowest;
}

struct Hold {
    bool holds = false;
    std::optional<Notice> notice;  // empty if it ends without the user
};

// A higher default must leave every topic that inherits it a replica to spare. That includes
// topics with one replica: during a reassignment they have two, and only one is in sync.
Hold hold_against(int higher, int present, const SettingsFacts& facts,
                  const OutdatedDefaults& outdated) {
    constexpr std::size_t kShownTopics = 5;
    const auto& table = facts.view.kafka.partitions;
    Hold hold{.holds = !facts.are_all_brokers || !has_fresh_metadata(facts.view), .notice = {}};
    std::vector<std::string> small;
    for (const auto& topic : table.topics()) {
        hold.holds = hold.holds || !topic.min_isr;
        if (topic.min_isr.value_or(kOfTheLeader) != kOfTheLeader) {
            continue;
        }
        bool is_small = false;
        for (std::size_t i = 0; i < topic.count; ++i) {
            const auto partition = table.at(topic.first + i);
            const auto staying = std::ssize(partition.replicas) - std::popcount(partition.removing);
            is_small = is_small || staying <= higher;
            hold.holds = hold.holds || std::popcount(partition.isr & ~partition.removing) <= higher;
        }
        if (is_small && topic.min_isr) {
            small.push_back(topic.name);
        }
    }
    const auto notice = [&](const std::string& why, const std::string& step) {
        return Notice{.code = "MIN_ISR_HELD",
                      .message = fmt::format("the default min.insync.replicas stays at {} instead "
                                             "of {}, because {}",
                                             present, higher, why),
                      .next_step = step + "; Ballast then raises the default"};
    };
    if (!small.empty()) {
        const bool has_more = small.size() > kShownTopics;
        small.resize(std::min(small.size(), kShownTopics));
        return {.holds = true,
                .notice = notice(
                    fmt::format("stopping one broker would block writes to {}{}", join(small, ", "),
                                has_more ? " and more topics" : ""),
                    fmt::format("run `ballast rebalance --topic NAME --replication-factor {}` for "
                                "each topic, or give it a min.insync.replicas of its own",
                                higher + 1))};
    }
    if (std::ranges::any_of(outdated.nodes, [&](const auto& node) {
            return node.factor > 1 && node.factor <= higher;
        })) {
        return {.holds = true,
                .notice = notice("new topics can still get too few replicas for it",
                                 "restart the nodes that DEFAULTS_OUTDATED names")};
    }
    return hold;
}

// With ELR the value cannot be deleted, so the document replaces whatever is there when the user
// changes it. Otherwise a value set by hand stays, as it may be the answer to an outage.
bool takes_over(const SettingsFacts& facts, const std::string& configured, int in_kafka,
                int documented) {
    if (!facts.eligible_leaders) {
        return false;
    }
    const auto& record = facts.record.min_isr;
    if (!record) {
        return !configured.empty() || in_kafka <= documented;
    }
    const bool was_written_by_kafka = !record->eligible_leaders && !record->by_hand;
    return was_written_by_kafka || configured != record->configured;
}

// Changing the value clears all ELRs, which a partition without a leader needs to get one safely.
bool has_all_leaders(const ClusterView& view) {
    const auto& table = view.kafka.partitions;
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        // The canary's records are disposable, and its replicas may be on removed brokers.
        const auto partition = table.at(place);
        if (partition.leader < 0 && table.topics()[partition.topic].name != kafka::kCanaryTopic) {
            return false;
        }
    }
    return true;
}

}  // namespace

MinIsrPlan plan_default_min_isr(const SettingsFacts& facts, const OutdatedDefaults& outdated) {
    const auto& config = facts.document.kafka.config;
    const auto configured = config.contains(kMinIsrKey) ? config.at(kMinIsrKey) : std::string();
    const auto documented = documented_min_isr(facts, configured);
    const auto dynamic = cluster_value(facts.brokers.front().entries, kMinIsrKey);
    const auto in_kafka = as_min_isr(dynamic);
    const BrokerSetting present{.name = kMinIsrKey, .value = dynamic};
    const bool is_recorded =
        is_own(facts.record.settings, present) || is_own(facts.recent, present);
    MinIsrPlan plan{.record = facts.record.min_isr};
    if (!documented) {
        plan.own = is_recorded ? BrokerSettings{present} : BrokerSettings{};
        return plan;
    }
    int wanted = *documented;
    if (const auto earlier = earlier_default(facts, in_kafka);
        configured.empty() && earlier && *earlier < wanted) {
        auto hold = hold_against(wanted, *earlier, facts, outdated);
        wanted = hold.holds ? *earlier : wanted;
        plan.notice = std::move(hold.notice);
    }
    const bool by_hand = in_kafka && !is_recorded && *in_kafka != wanted &&
                         !takes_over(facts, configured, *in_kafka, *documented);
    plan.record = MinIsrRecord{.value = wanted,
                               .configured = configured,
                               .eligible_leaders = facts.eligible_leaders && in_kafka,
                               .by_hand = by_hand};
    if (by_hand) {
        plan.notice.reset();
        return plan;
    }
    if (in_kafka) {
        plan.own.push_back(present);
    }
    const bool files_suffice = !facts.eligible_leaders && wanted == *documented &&
                               std::ranges::all_of(facts.brokers, [&](const auto& broker) {
                                   return min_isr_in_file(broker) == wanted;
                               });
    if (files_suffice && (!in_kafka || facts.are_all_brokers)) {
        if (in_kafka) {
            plan.change = BrokerSetting{.name = kMinIsrKey, .value = std::nullopt};
        }
        return plan;
    }
    if (in_kafka == wanted || (facts.eligible_leaders && !has_fresh_metadata(facts.view))) {
        return plan;
    }
    if (facts.eligible_leaders && !has_all_leaders(facts.view)) {
        plan.notice = Notice{
            .code = "MIN_ISR_HELD",
            .message = fmt::format("the default min.insync.replicas is not set to {} yet: that "
                                   "would clear the eligible leader replicas of offline partitions",
                                   wanted),
            .next_step = "start the brokers that are down; Ballast then sets it"};
        return plan;
    }
    plan.change = BrokerSetting{.name = kMinIsrKey, .value = std::to_string(wanted)};
    plan.own.push_back(*plan.change);
    return plan;
}

}  // namespace ballast::coordinator
