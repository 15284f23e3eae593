#include "coordinator/usage/usage_keeper.hpp"

#include <algorithm>
#include <cstdlib>
#include <set>
#include "common/cluster/limits.hpp"
#include "common/net/pause.hpp"
#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/admin/groups/group_reader.hpp"
#include "coordinator/agents/jmx_beans.hpp"
#include "coordinator/agents/topic_traffic.hpp"
#include "coordinator/model/node_symptoms.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/client_errors.hpp"
#include "coordinator/plan/health/partition_counts.hpp"
#include "coordinator/usage/borrowed_agents.hpp"
#include "coordinator/usage/group_findings.hpp"
#include "coordinator/usage/lag_metrics.hpp"
#include "coordinator/usage/log_tails.hpp"
#include "coordinator/usage/loss_watch.hpp"
#include "coordinator/usage/offset_watch.hpp"
#include "coordinator/usage/read_findings.hpp"
#include "coordinator/usage/share_watch.hpp"
#include "coordinator/usage/stall_causes.hpp"
#include "coordinator/usage/transaction_watch.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;
using namespace std::chrono_literals;

// A large cluster spends at most a fifth of the time on a measurement.
net::awaitable<void> pause_after(SteadyTime::duration took) {
    return async_pause(std::clamp<SteadyTime::duration>(4 * took, 15s, 2min));
}

Rebalances rebalances_in(const ClusterView& view) {
    Rebalances found;
    for (const auto& node : view.nodes) {
        if (const auto* const clients = client_errors_of(view, node)) {
            for (const auto& group : clients->rebalancing) {
                const auto [known, is_new] = found.try_emplace(group.group, group);
                known->second = group.quiet < known->second.quiet ? group : known->second;
            }
        }
    }
    return found;
}

std::optional<SteadyTime> last_out_of_range(const ClusterView& view) {
    std::optional<SteadyTime> last;
    for (const auto& node : view.nodes) {
        if (const auto* const clients = client_errors_of(view, node)) {
            for (const auto& error : clients->errors) {
                if (error.error == "OFFSET_OUT_OF_RANGE") {
                    last = std::max(last, std::optional(view.now - error.quiet));
                }
            }
        }
    }
    return last;
}

std::set<std::string> topics_that_expire_early(const ClusterView& view) {
    std::set<std::string> topics;
    for (const auto& node : view.nodes) {
        for (const auto& symptom : node.symptoms ? std::span(node.symptoms->found)
                                                 : std::span<const agent_api::Symptom>()) {
            if (symptom.code == agent_api::kRecordsExpireEarly) {
                topics.insert(symptom.partition.substr(0, symptom.partition.rfind('-')));
            }
        }
    }
    return topics;
}

// There is no sum unless every registered broker has answered.
net::awaitable<std::optional<ShareAcknowledgments>> read_acknowledgments(const GateParts& parts) {
    ShareAcknowledgments counts;
    std::vector<std::string> names;
    const auto view = parts.view();
    for (const auto* const node : nodes_of(*view, Role::kafka)) {
        if (is_registered(view->kafka, node->id)) {
            names.push_back(node->name);
            counts.jvms += node->incarnation;
        }
    }
    const auto add = [&counts](const VisitedBean& bean) {
        const auto type = bean.property("ackType");
        const auto count = static_cast<std::int64_t>(bean.number("Count"));
        counts.finished += type == "Accept" || type == "Reject" ? count : 0;
        counts.released += type == "Release" ? count : 0;
    };
    const std::vector<std::string> attributes{"Count"};
    for (const auto& name : names) {
        auto* const agent = parts.agent(name);
        if (agent == nullptr) {
            co_return std::nullopt;
        }
        const auto read = co_await visit_beans(
            *agent, "kafka.server:type=ShareGroupMetrics,name=RecordAcknowledgementsPerSec,*",
            attributes, 2s, add);
        if (!read) {
            co_return std::nullopt;
        }
    }
    co_return counts;
}

// The worker thread must not read the view, which the event loop keeps changing.
struct AgentReports {
    Rebalances rebalances;
    std::optional<SteadyTime> out_of_range;
};

// What follows the groups from one reading to the next.
struct GroupWatches {
    LagTracker tracker;
    LossWatch losses;
    OffsetWatch offsets;
    std::vector<Group> share_groups;  // of the last reading
    std::vector<std::string> events;
};

LagReading read_lag(GroupReader& reader, GroupWatches& watches, const AgentReports& reports,
                    const Clock& clock) {
    auto& [tracker, losses, offsets, share_groups, events] = watches;
    reader.list_whole_topics();
    const auto groups = reader.list({}, {}, kMostListedGroups);
    LagReading reading;
    if (!groups) {
        reading.warnings = {"cannot read the consumer groups: " + groups.error().message};
        return reading;
    }
    reading.warnings = reader.gaps();
    reading.warnings.resize(std::min<std::size_t>(reading.warnings.size(), 10));
    if (reader.next()) {
        reading.warnings.emplace_back("only the first 10,000 consumer groups by name are measured");
    }
    reading.groups = tracker.update(*groups, clock.steady(),
                                    make_tail_reader(reader.brokers(), clock), reports.rebalances);
    losses.update(*groups, {.now = clock.steady(),
                            .is_complete = reading.warnings.empty(),
                            .out_of_range = reports.out_of_range});
    find_holding_transactions(reader.brokers(), reading.groups, clock);
    events = offsets.update(*groups, clock.steady());
    std::ranges::move(losses.take_events(), std::back_inserter(events));
    std::ranges::copy_if(*groups, std::back_inserter(share_groups), [](const Group& group) {
        return group.type == kafka::GroupType::share && !group.members.empty();
    });
    reading.metrics = lag_metrics(*groups, reading.groups);
    return reading;
}

bool is_lag_turned_off(const ClusterView& view) {
    const auto* const setting = std::getenv("BALLAST_CONSUMER_LAG");
    return (view.agentless && !view.agentless->reads_lag) ||
           (setting != nullptr && std::string_view(setting) == "off");
}

LoadSample sample_of(const ClusterView& view) {
    LoadSample sample{.at = view.wall};
    if (has_fresh_metadata(view)) {
        sample.under_replicated = count_partitions(view).under_replicated;
    }
    for (const auto& node : view.nodes) {
        if (!is_fresh(view, node.heard)) {
            continue;
        }
        if (node.canary_p99) {
            sample.canary_ms = std::max(sample.canary_ms.value_or(0),
                                        static_cast<double>(node.canary_p99->count()));
        }
        if (const auto probed = view.own.probed.find(node.name);
            probed != view.own.probed.end() && probed->second.latency) {
            sample.canary_ms = std::max(
                sample.canary_ms.value_or(0),
                std::chrono::duration<double, std::milli>(*probed->second.latency).count());
        }
        if (node.disk_total_bytes > 0) {
            const auto free = static_cast<double>(node.disk_free_bytes) /
                              static_cast<double>(node.disk_total_bytes);
            sample.disk_percent = std::max(sample.disk_percent.value_or(0), 100 * (1 - free));
        }
    }
    return sample;
}

// A sum without one of the serving brokers would look like a drop, so there is none in that case.
net::awaitable<std::optional<double>> read_cluster_rate(const GateParts& parts, const char* meter) {
    std::vector<std::string> brokers;
    const auto view = parts.view();
    for (const auto& node : view->nodes) {
        if (node.role == Role::kafka && node.state == node_state::kServing &&
            is_fresh(*view, node.heard)) {
            brokers.push_back(node.name);
        }
    }
    std::optional<double> sum;
    for (const auto& name : brokers) {
        if (auto* const agent = parts.agent(name)) {
            const auto rate = co_await read_broker_rate(*agent, meter, 2s);
            if (!rate) {
                co_return std::nullopt;
            }
            sum = sum.value_or(0) + *rate;
        }
    }
    co_return sum;
}

void add_topic_use(const DiskUse& disk, std::unordered_map<std::string, TopicUse>& topics) {
    for (const auto& [name, sizes] : disk.partitions) {
        auto& use = topics[name];
        for (const auto size : sizes) {
            use.bytes += std::max<std::int64_t>(size, 0);
        }
        if (disk.traffic) {
            const auto found = disk.traffic->find(name);
            use.traffic =
                use.traffic.value_or(0) + (found == disk.traffic->end() ? 0 : found->second);
        }
    }
}

std::vector<ReadFailure> directory_failures(const std::map<std::int32_t, DiskUse>& disks) {
    std::vector<ReadFailure> failures;
    for (const auto& [broker, disk] : disks) {
        for (const auto& directory : disk.directories.directories) {
            if (directory.error != 0) {
                add_failure(failures, {.broker = broker,
                                       .request = "DescribeLogDirs",
                                       .error = kafka::error_name(directory.error),
                                       .object = directory.path});
            }
        }
    }
    return failures;
}

}  // namespace

net::awaitable<void> keep_lag(boost::asio::io_context& loop, const GateParts& parts, Usage& usage,
                              UpkeepParts upkeep) {
    if (is_lag_turned_off(*parts.view())) {
        usage.lag = {.warnings = {"reading the consumer lag is turned off"}, .is_turned_off = true};
        co_return;
    }
    GroupWatches watches;
    ShareWatch shares;
    LastingFailures lasting;
    TransactionWatch transactions;
    const bool has_agents = !parts.view()->agentless;
    while (!parts.view()->kafka.taken) {
        co_await async_pause(1s);
    }
    for (;;) {
        const auto began = parts.clock.steady();
        LagReading reading;
        std::vector<ReadFailure> failures;
        const AgentReports reports{rebalances_in(*parts.view()), last_out_of_range(*parts.view())};
        // With agents, keep_late_transactions() does this.
        auto watched = has_agents ? std::vector<PartitionTransactions>()
                                  : transactions.choose(parts.view()->kafka.partitions);
        const auto done = co_await parts.administer([&](AdminCluster cluster) {
            if (has_agents) {
                cluster.agents = borrow_agents(loop, parts.agent);
            }
            GroupReader reader(broker_agents(cluster), 5s);
            reading = read_lag(reader, watches, reports, parts.clock);
            failures = reader.failures();
            if (!has_agents) {
                transactions.take_loads(find_transaction_loads(reader.brokers()),
                                        parts.clock.steady());
                read_transactions(reader.brokers(), std::move(watched), parts.clock, transactions);
            }
            return std::string();
        });
        if (!done) {
            reading.warnings = {done.error().message};
        }
        reading.taken = began;
        reading.took = parts.clock.steady() - began;
        usage.lag = std::move(reading);
        const auto share_groups = std::exchange(watches.share_groups, {});
        std::optional<ShareAcknowledgments> acknowledged;
        if (has_agents && !share_groups.empty()) {
            acknowledged = co_await read_acknowledgments(parts);
        }
        if (auto event = shares.update(share_groups, acknowledged, parts.clock.steady())) {
            watches.events.push_back(*std::move(event));
        }
        auto notices = lasting.update(failures, *parts.view(), began);
        for (const auto& more : {transactions.notices(parts.clock.steady()), usage.topic_notices,
                                 stalled_group_notices(usage.lag.groups),
                                 unassigned_partition_notices(usage.lag.groups),
                                 watches.offsets.notices(), shares.notices(parts.clock.steady()),
                                 watches.losses.notices(parts.clock.steady(),
                                                        topics_that_expire_early(*parts.view()))}) {
            notices.insert(notices.end(), more.begin(), more.end());
        }
        upkeep.set_notices(std::move(notices));
        for (const auto& event : std::exchange(watches.events, {})) {
            upkeep.tell(event);
        }
        co_await pause_after(usage.lag.took);
    }
}

net::awaitable<void> keep_late_transactions(boost::asio::io_context& loop, const GateParts& parts,
                                            std::function<void(std::vector<Notice>)> set_notices) {
    std::optional<TransactionWatch> watch;
    for (;;) {
        co_await async_pause(watch ? 10s : 1s);
        const auto view = parts.view();
        std::set<std::int32_t> suspects;
        for (const auto* const node : nodes_of(*view, Role::kafka)) {
            if (is_fresh(*view, node->heard) &&
                find_symptom(*node, agent_api::kTransactionLate) != nullptr) {
                suspects.insert(node->id);
            }
        }
        if (suspects.empty()) {
            if (std::exchange(watch, std::nullopt)) {
                set_notices({});
            }
            continue;
        }
        auto chosen =
            (watch ? *watch : watch.emplace()).choose_of(view->kafka.partitions, suspects);
        (void)co_await parts.administer([&](AdminCluster cluster) {
            cluster.agents = borrow_agents(loop, parts.agent);
            AskedBrokers brokers(broker_agents(cluster), 5s);
            (void)brokers.ask_each<void>(brokers.all(), [](auto& broker, auto limit) {
                return broker.exchange.negotiate(limit);
            });
            read_transactions(brokers, std::move(chosen), parts.clock, *watch);
            return std::string();
        });
        set_notices(watch->notices(parts.clock.steady(), true));
    }
}

net::awaitable<void> keep_load_history(const GateParts& parts, Usage& usage) {
    for (;;) {
        co_await async_pause(10s);
        auto sample = sample_of(*parts.view());
        sample.bytes_in = co_await read_cluster_rate(parts, "BytesInPerSec");
        sample.bytes_out = co_await read_cluster_rate(parts, "BytesOutPerSec");
        std::erase_if(usage.history, [&](const LoadSample& old) {
            return old.at < sample.at - 1h || old.at >= sample.at;
        });
        usage.history.push_back(sample);
    }
}

net::awaitable<void> keep_topic_use(const GateParts& parts, Usage& usage) {
    LastingFailures lasting;
    for (auto measured = parts.clock.steady();;) {
        if (!std::exchange(usage.wants_topics, false)) {
            if (parts.clock.steady() - measured > 5min) {
                usage.topics.clear();
                usage.topic_notices.clear();
                lasting = {};
            }
            co_await async_pause(1s);
            continue;
        }
        measured = parts.clock.steady();
        const auto disks = co_await parts.disk_use();
        usage.topic_notices = lasting.update(directory_failures(disks), *parts.view(), measured);
        usage.topics.clear();
        for (const auto& [broker, disk] : disks) {
            add_topic_use(disk, usage.topics);
        }
        co_await pause_after(parts.clock.steady() - measured);
    }
}

}  // namespace ballast::coordinator
