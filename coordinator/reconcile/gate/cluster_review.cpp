#include "coordinator/reconcile/gate/cluster_review.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <set>

#include "common/base/collect.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/config_conflicts.hpp"
#include "common/document/listeners.hpp"
#include "common/kafka/acls.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "common/kafka/exchange.hpp"
#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/agents/broker_channel.hpp"
#include "coordinator/agents/client_software.hpp"
#include "coordinator/agents/version_facts.hpp"
#include "coordinator/guard/acl_checks.hpp"
#include "coordinator/plan/changes/client_effects.hpp"
#include "coordinator/plan/changes/security_change.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/reconcile/gate/version_change.hpp"
#include "coordinator/state/declarations_file.hpp"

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

net::awaitable<Result<std::vector<kafka::Acl>>> read_present_acls(agent_api::Agent& agent) {
    const kafka::CallLimit call{.time = kReviewQuestion,
                                .response_bytes = kafka::kMaxMetadataFrame};
    BrokerChannel channel(agent);
    kafka::Exchange exchange(channel, "ballast-coordinator");
    CO_TRY_VOID(co_await exchange.negotiate(call));
    CO_TRY(auto acls,
           co_await exchange.ask(kafka::ApiKey::describe_acls, kafka::encode_describe_acls(),
                                 kafka::decode_describe_acls, call));
    co_return std::move(acls).value_or(std::vector<kafka::Acl>());
}

// The search ends at a silent broker, because each further one would delay the answer.
net::awaitable<ListenerUse> find_listener_use(GateParts& parts, document::Document present) {
    auto listeners = document::further_listeners(present.kafka);
    listeners.push_back(document::clients_listener(present.kafka));
    const auto find = [&](const std::string& name) {
        return std::ranges::find(listeners, to_lower(name), &document::Listener::name);
    };
    ListenerUse use;
    for (const auto& name : names_of_serving_brokers(parts)) {
        auto* const agent = parts.agent(name);
        if (agent == nullptr) {
            continue;
        }
        const auto clients = co_await read_connected_clients(*agent, kReviewQuestion);
        if (!clients) {
            use.is_complete = false;
            break;
        }
        for (const auto& client : *clients) {
            const auto listener = find(client.listener);
            if (listener == listeners.end() || client.software == "ballast") {
                continue;
            }
            if (client.software == "unknown") {
                use.with_unnamed.insert(listener->name);
            } else {
                use.libraries[listener->name].insert(client.software + " " + client.version);
            }
        }
        const auto logins = co_await read_listeners_with_logins(*agent, kReviewQuestion);
        if (!logins) {
            use.is_complete = false;
            break;
        }
        for (const auto& one : *logins) {  // Kafka also counts each connection without a login.
            if (const auto listener = find(one);
                listener != listeners.end() && !listener->authentication.empty()) {
                use.with_logins.insert(listener->name);
            }
        }
    }
    co_return use;
}

// `declared` is the text of the declarations that come with the change, if any do.
net::awaitable<KnownPrincipals> find_principals(GateParts& parts,
                                                std::optional<std::string> declared) {
    KnownPrincipals known;
    DeclaredAcls acls;
    if (parts.administer) {
        (void)co_await parts.administer([&](const AdminCluster& cluster) {
            // The chart's declarations are stored only once its configuration is accepted.
            const auto text =
                declared ? *declared : read_file(cluster.folder.root / kChartDeclarations);
            acls = declared_acls(
                (text ? parse_declarations(*text, "") : read_declarations(cluster.folder))
                    .value_or(document::Declarations()));
            auto users = stored_users(cluster.folder);
            for (const auto& user :
                 describe_scram_users(cluster).value_or(std::vector<kafka::ScramUser>())) {
                users.push_back(user.name);
            }
            known.users = to_set(users, [](const std::string& name) { return "User:" + name; });
            return std::string();
        });
    }
    if (auto* const agent = agent_of_serving_broker(parts)) {
        const auto present =
            (co_await read_present_acls(*agent)).value_or(std::vector<kafka::Acl>());
        acls.wanted.insert(present.begin(), present.end());
    }
    for (const auto& acl : acls.wanted) {
        if (!is_deny(acl) && !acls.unwanted.contains(acl)) {
            known.allowed.insert(acl.principal);
        }
    }
    co_return known;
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

net::awaitable<guard::Effects> find_client_effects(GateParts& parts, document::Document from,
                                                   document::Document to,
                                                   std::optional<std::string> declared) {
    auto effects = co_await find_clients_cut_off(parts, from, to);
    if (cut_off_listeners(from, to).empty() && !ends_default_access(from, to)) {
        co_return effects;
    }
    const auto use = co_await find_listener_use(parts, from);
    std::ranges::move(cut_off_effects(from, to, use), std::back_inserter(effects));
    if (ends_default_access(from, to)) {
        auto principals = co_await find_principals(parts, std::move(declared));
        std::ranges::move(denial_effects(from, to, use, std::move(principals)),
                          std::back_inserter(effects));
    }
    co_return effects;
}

net::awaitable<std::vector<std::string>> find_principal_notes(GateParts& parts,
                                                              document::Document from,
                                                              document::Document to) {
    std::optional<std::set<std::string>> with_acls;
    if (auto* const agent = agent_of_serving_broker(parts);
        agent != nullptr && changes_principals(from, to)) {
        if (const auto acls = co_await read_present_acls(*agent)) {
            with_acls = to_set(*acls, &kafka::Acl::principal);
        }
    }
    co_return principal_notes(from, to, with_acls);
}

}  // namespace ballast::coordinator
