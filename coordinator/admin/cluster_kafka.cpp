#include "coordinator/admin/cluster_kafka.hpp"

#include <algorithm>

#include "common/kafka/broker_questions.hpp"
#include "coordinator/admin/declared/declared_users.hpp"
#include "coordinator/admin/topics/internal_topics.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/guard/requests.hpp"
#include "coordinator/inventory/read_inventory.hpp"

namespace ballast {
namespace {

using kafka::ApiKey;

constexpr std::chrono::seconds kLargeRequest{15};

Result<void> ask_about_settings(const AdminCluster& cluster, const std::string& request) {
    TRY(const auto results, ask_kafka(cluster, ApiKey::incremental_alter_configs, request,
                                      kafka::decode_incremental_alter_configs, kLargeRequest));
    for (const auto& result : results) {
        TRY_VOID(kafka::check_error(result.error, result.message));
    }
    return {};
}

Result<void> ask_about_quota(const AdminCluster& cluster, const std::string& request) {
    auto done =
        ask_kafka(cluster, ApiKey::alter_client_quotas, request, kafka::decode_alter_client_quotas);
    if (!done && done.error().message.contains("Invalid configuration key")) {
        done.error().message +=
            "; users and clients take producer_byte_rate, consumer_byte_rate, "
            "request_percentage and controller_mutation_rate, and --ip takes "
            "connection_creation_rate";
    }
    return done;
}

boost::asio::awaitable<Result<KafkaState>> read_scope(kafka::Exchange& exchange, ReadScope scope,
                                                      kafka::CallLimit limit) {
    // The longest names then still fit into a request that an agent relays.
    constexpr std::ptrdiff_t kNamesAtOnce = 2000;
    KafkaState state;
    // Even without topics, one request shows that the broker has loaded the metadata.
    auto next = scope.topics.begin();
    for (bool has_more = true; has_more; has_more = next != scope.topics.end()) {
        const auto first =
            std::exchange(next, std::ranges::next(next, kNamesAtOnce, scope.topics.end()));
        const kafka::TopicSelection selection{.all = false, .names = {first, next}};
        CO_TRY(auto metadata, co_await kafka::ask_metadata(exchange, selection, limit));
        CO_TRY_VOID(co_await coordinator::add_topics(exchange, metadata, state.inventory, limit));
        for (auto& topic : metadata.topics) {
            state.topics.emplace(topic.name, std::move(topic));
        }
    }
    if (scope.has_access) {
        CO_TRY_VOID(co_await coordinator::add_access(exchange, state.inventory, limit));
    }
    co_return state;
}

}  // namespace

Result<KafkaState> ClusterKafka::read(const ReadScope& scope) {
    TRY(document_, cluster_.document());
    const auto ask = [&](kafka::Exchange& exchange, kafka::CallLimit limit) {
        return read_scope(exchange, scope, limit);
    };
    TRY(auto state, ask_any_broker<KafkaState>(broker_agents(cluster_), ask, kLargeRequest));
    coordinator::set_factors(state.inventory, cluster_.planned_factors);
    return state;
}

Result<TopicDescription> ClusterKafka::describe(const std::string& topic) {
    TRY(auto description, topics_.describe(topic));
    if (description.in_force.empty()) {
        return fail(ErrorKind::unreachable, description.config_failure);
    }
    return description;
}

Result<UserState> ClusterKafka::read_user(const document::DeclaredUser& user,
                                          const std::set<std::string>& logins) {
    TRY(auto found, read_declared_user(cluster_, document_, user, logins));
    if (!found.needs_password) {
        return found;
    }
    // The broker that listed the logins may have lost this one. Writing the stored password would
    // then undo one that was set with Kafka's tools.
    TRY(const auto mechanisms, ClusterIssuer(cluster_).mechanisms(user.name));
    std::set<std::string> own;
    for (const auto mechanism : mechanisms) {
        own.insert(kafka::scram_login_name(user.name, mechanism));
    }
    return read_declared_user(cluster_, document_, user, own);
}

Result<std::map<std::string, coordinator::GroupSettings>> ClusterKafka::read_groups(
    const std::vector<std::string>& names) {
    return ask_any_broker<std::map<std::string, coordinator::GroupSettings>>(
        broker_agents(cluster_),
        [&](kafka::Exchange& exchange, kafka::CallLimit limit) {
            return coordinator::read_group_settings(exchange, names, limit);
        },
        kLargeRequest);
}

guard::AclContext ClusterKafka::acl_context() {
    guard::AclContext context{.metadata_version = read_metadata_version(cluster_).value_or(0)};
    auto document = cluster_.document();
    if (!document) {
        return context;
    }
    context.document = *std::move(document);
    if (const auto scram = describe_scram_users(cluster_)) {
        const auto stored = stored_users(cluster_.folder);
        context.users.emplace(stored.begin(), stored.end());
        for (const auto& user : *scram) {
            context.users->insert(user.name);
        }
    }
    return context;
}

Result<bool> ClusterKafka::has_client_topics() {
    TRY(const auto topics, topics_.list());
    return std::ranges::any_of(topics, [](const kafka::Topic& topic) {
        return internal_topic_harm(topic, Deed::remove).empty();
    });
}

Result<void> ClusterKafka::validate(const guard::TopicCreation& change) {
    TRY_VOID(topics_.validate(change));
    return topics_.check_message_limit(change);
}

Result<void> ClusterKafka::validate(const guard::TopicChange& change) {
    TRY_VOID(topics_.validate(change));
    return topics_.check_message_limit(change);
}

Result<void> ClusterKafka::validate(const guard::BrokerChange& change) {
    return ask_about_settings(cluster_, guard::validation_for(change));
}

Result<void> ClusterKafka::validate(const guard::GroupChange& change) {
    return ask_about_settings(cluster_, guard::validation_for(change));
}

Result<void> ClusterKafka::validate(const guard::QuotaChange& change) {
    return ask_about_quota(cluster_, guard::validation_for(change));
}

Result<void> ClusterKafka::validate(const document::DeclaredUser& user) {
    return validate_declared_user(cluster_, document_, user);
}

Result<void> ClusterKafka::send(const Approved<guard::TopicCreation>& change) {
    TRY_VOID(topics_.check_message_limit(*change));
    return topics_.create(change);
}

Result<void> ClusterKafka::send(const Approved<guard::TopicChange>& change) {
    TRY_VOID(topics_.check_message_limit(*change));
    return topics_.alter(change);
}

Result<void> ClusterKafka::send(const Approved<guard::TopicDeletion>& change) {
    return topics_.remove(change);
}

Result<void> ClusterKafka::send(const Approved<guard::BrokerChange>& change) {
    return ask_about_settings(cluster_, request_for(change));
}

Result<void> ClusterKafka::send(const Approved<guard::GroupChange>& change) {
    return ask_about_settings(cluster_, request_for(change));
}

Result<void> ClusterKafka::send(const Approved<guard::AclChange>& change) {
    const auto requests = request_for(change);
    for (const auto& request : requests.create) {
        TRY_VOID(ask_kafka(cluster_, ApiKey::create_acls, request, kafka::decode_create_acls,
                           kLargeRequest));
    }
    for (const auto& request : requests.remove) {
        TRY_VOID(ask_kafka(cluster_, ApiKey::delete_acls, request, kafka::decode_delete_acls,
                           kLargeRequest));
    }
    return {};
}

Result<void> ClusterKafka::send(const Approved<guard::QuotaChange>& change) {
    return ask_about_quota(cluster_, request_for(change));
}

Result<void> ClusterKafka::send(const Approved<guard::UserChange>& change,
                                const document::DeclaredUser& user, const UserState& found) {
    return change_declared_user(cluster_, document_, change, user, found);
}

}  // namespace ballast
