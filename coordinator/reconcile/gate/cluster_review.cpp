#include "coordinator/reconcile/gate/cluster_review.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <set>

#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/config_conflicts.hpp"
#include "common/kafka/acls.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "common/kafka/exchange.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "coordinator/agents/client_software.hpp"
#include "coordinator/agents/version_facts.hpp"
#include "coordinator/plan/changes/security_change.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;

constexpr std::chrono::seconds kReviewQuestion{8};

std::vector<std::string> names_of_serving_brokers(const GateParts& parts) {
    std::vector<std::string> names;
    if (const auto view = parts.view(); view && parts.agent) {
        for (const auto* const broker : nodes_of(*view, Role::kafka)) {
            if (is_fresh(*view, broker->heard) && broker->state == node_state::kServing) {
                names.push_back(broker->name);
            }
        }
    }
    return names;
}

// Null if no broker serves.
agent_api::Agent* agent_of_serving_broker(const GateParts& parts) {
    const auto names = names_of_serving_brokers(parts);
    return names.empty() ? nullptr : parts.agent(names.front());
}

bool has_offline_partition(const ClusterView* view) {
    for (std::size_t place = 0; view != nullptr && place < view->kafka.partitions.partitions();
         ++place) {
        const auto& table = view->kafka.partitions;
        const auto partition = table.at(place);
        if (partition.leader < 0 && table.topics()[partition.topic].name != kafka::kCanaryTopic) {
            return true;
        }
    }
    return false;
}

// Names the topic with the largest limit above `limit`, whose value is then enough for all.
std::optional<Blocker> message_limit_blocker(const std::vector<kafka::DynamicConfig>& configs,
                                             std::int64_t limit) {
    const kafka::DynamicConfig* largest = nullptr;
    std::int64_t most = 0;
    for (const auto& config : configs) {
        const auto bytes = parse_integer(trim(config.value)).value_or(0);
        if (config.name == "max.message.bytes" && bytes > most &&
            config.resource.name != kafka::kCanaryTopic &&
            document::exceeds_request_limit(bytes, limit)) {
            largest = &config;
            most = bytes;
        }
    }
    if (largest == nullptr) {
        return std::nullopt;
    }
    return Blocker{
        .code = "SETTING_REFUSED",
        .message = fmt::format(
            "kafka.config.{0}: topic {1} allows batches of {2} bytes, whose producers would be "
            "disconnected without an error; use {2} or more, or first run `ballast topic alter {1} "
            "--config max.message.bytes={3}`",
            document::kRequestLimitKey, largest->resource.name, most, limit)};
}

net::awaitable<std::vector<std::string>> directories_in_use(GateParts& parts) {
    std::set<std::string> directories;
    if (parts.administer) {
        (void)co_await parts.administer([&](const AdminCluster& cluster) {
            directories.insert(cluster.folder.root.string());
            return std::string();
        });
    }
    if (parts.disk_use) {
        const auto brokers = co_await parts.disk_use();
        for (const auto& [broker, use] : brokers) {
            for (const auto& directory : use.directories.directories) {
                directories.insert(directory.path);
            }
        }
    }
    co_return std::vector(directories.begin(), directories.end());
}

net::awaitable<Result<std::set<std::string>>> read_acl_principals(agent_api::Agent& agent) {
    const kafka::CallLimit call{.time = kReviewQuestion,
                                .response_bytes = kafka::kMaxMetadataFrame};
    BrokerChannel channel(agent);
    kafka::Exchange exchange(channel, "ballast-coordinator");
    CO_TRY_VOID(co_await exchange.negotiate(call));
    CO_TRY(const auto acls,
           co_await exchange.ask(kafka::ApiKey::describe_acls, kafka::encode_describe_acls(),
                                 kafka::decode_describe_acls, call));
    co_return to_set(acls.value_or(std::vector<kafka::Acl>()), &kafka::Acl::principal);
}

}  // namespace

net::awaitable<std::vector<Blocker>> find_cluster_conflicts(GateParts& parts,
                                                            document::Document from,
                                                            document::Document to) {
    std::vector<Blocker> blockers;
    const auto limit = document::request_limit(to.kafka);
    if (auto* const agent = agent_of_serving_broker(parts);
        agent != nullptr && limit && limit < document::request_limit(from.kafka)) {
        const auto configs = co_await read_cluster_configs(*agent, kReviewQuestion);
        if (auto blocker = configs ? message_limit_blocker(*configs, *limit) : std::nullopt) {
            blockers.push_back(*std::move(blocker));
        }
    }
    if (document::has_cache_directory(to) && from.kafka.config != to.kafka.config) {
        const auto directories = co_await directories_in_use(parts);
        if (const auto problem = document::new_cache_overlap(to, &from, directories)) {
            blockers.push_back(
                {.code = "SETTING_REFUSED", .message = document::to_string(*problem)});
        }
    }
    co_return blockers;
}

net::awaitable<void> judge_eligible_leaders(GateParts& parts, DocumentChange& change) {
    const auto difference =
        std::ranges::find(change.differences, "kafka.config.min.insync.replicas",
                          [](const auto& one) { return one.parts.key; });
    if (difference == change.differences.end() || !parts.features ||
        !has_offline_partition(parts.view().get())) {
        co_return;
    }
    if (const auto levels = co_await parts.features();
        levels && kafka::level_of(*levels, kafka::kEligibleLeaders) > 0) {
        difference->may_lose = true;
        difference->what +=
            " (Kafka clears the eligible leader replicas of the offline partitions, which may then "
            "need an unclean leader election)";
    }
}

net::awaitable<std::vector<std::string>> find_clients_of_listeners(
    GateParts& parts, std::vector<std::string> listeners) {
    std::map<std::string, std::set<std::string>> libraries;
    for (const auto& name : listeners.empty() ? listeners : names_of_serving_brokers(parts)) {
        auto* const agent = parts.agent(name);
        if (agent == nullptr) {
            continue;
        }
        const auto clients = co_await read_connected_clients(*agent, kReviewQuestion);
        if (!clients) {
            break;  // Each further silent broker would delay the answer.
        }
        for (const auto& client : *clients) {
            if (const auto listener = to_lower(client.listener);
                client.software != "unknown" && client.software != "ballast" &&
                std::ranges::count(listeners, listener) > 0) {
                libraries[listener].insert(client.software + " " + client.version);
            }
        }
    }
    std::vector<std::string> lines;
    lines.reserve(libraries.size());
    for (const auto& [listener, names] : libraries) {
        lines.push_back(
            fmt::format("clients with {} are connected to listener {}, and fail until they use its "
                        "new settings; move them to another listener first",
                        fmt::join(names, ", "), listener));
    }
    co_return lines;
}

net::awaitable<std::vector<std::string>> find_principal_notes(GateParts& parts,
                                                              document::Document from,
                                                              document::Document to) {
    std::optional<std::set<std::string>> with_acls;
    if (auto* const agent = agent_of_serving_broker(parts);
        agent != nullptr && changes_principals(from, to)) {
        if (auto principals = co_await read_acl_principals(*agent)) {
            with_acls = *std::move(principals);
        }
    }
    co_return principal_notes(from, to, with_acls);
}

}  // namespace ballast::coordinator
