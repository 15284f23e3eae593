#include "coordinator/admin/cluster_kafka.hpp"

#include <algorithm>

#include "common/kafka/broker_questions.hpp"
#include "coordinator/admin/declared/declared_users.hpp"
#include "coordinator/admin/topics/internal_topics.hpp"
#include "coordinator/admin/users/enforcement.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/guard/requests.hpp"
#include "coordinator/inventory/read_inventory.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast {
namespace {

using kafka::ApiKey;

constexpr std::chrono::seconds kLargeRequest{15};

Outcomes ask_about_settings(const AdminCluster& cluster, const std::vector<std::string>& names,
                            const std::string& request) {
    const auto results = ask_kafka(cluster, ApiKey::incremental_alter_configs, request,
                                   kafka::decode_incremental_alter_configs, kLargeRequest);
    if (!results) {
        return Outcomes(names.size(), std::unexpected(results.error()));
    }
    Result<std::map<std::string, Result<void>>> by_name;
    for (const auto& result : *results) {
        (*by_name)[result.resource.name] = kafka::check_error(result.error, result.message);
    }
    return outcomes_by_key(names, by_name);
}

Outcomes ask_about_quotas(const AdminCluster& cluster, std::span<const guard::QuotaChange> quotas,
                          const std::string& request) {
    auto outcomes = outcomes_by_key(to_vector(quotas, &guard::QuotaChange::entity),
                                    ask_kafka(cluster, ApiKey::alter_client_quotas, request,
                                              kafka::decode_quota_outcomes, kLargeRequest));
    for (auto& done : outcomes) {
        if (!done && done.error().message.contains("Invalid configuration key")) {
            done.error().message +=
                "; users and clients take producer_byte_rate, consumer_byte_rate, "
                "request_percentage and controller_mutation_rate, and an IP address takes "
                "connection_creation_rate";
        }
    }
    return outcomes;
}

Result<void> send_acls(const AdminCluster& cluster,
                       const guard::Approved<guard::AclChange>& change) {
    const auto requests = request_for(change);
    for (const auto& request : requests.create) {
        TRY_VOID(ask_kafka(cluster, ApiKey::create_acls, request, kafka::decode_create_acls,
                           kLargeRequest));
    }
    for (const auto& request : requests.remove) {
        TRY_VOID(ask_kafka(cluster, ApiKey::delete_acls, request, kafka::decode_delete_acls,
                           kLargeRequest));
    }
    return {};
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
    all_logins_.reset();
    revoked_.reset();
    const auto ask = [&](kafka::Exchange& exchange, kafka::CallLimit limit) {
        return read_scope(exchange, scope, limit);
    };
    TRY(auto state, ask_any_broker<KafkaState>(broker_agents(cluster_), ask, kLargeRequest));
    coordinator::set_factors(state.inventory, cluster_.planned_factors);
    return state;
}

Result<TopicDescription> ClusterKafka::describe(const std::string& topic) {
    constexpr std::ptrdiff_t kDescribedAtOnce = 200;
    if (!described_.contains(topic)) {
        if (const auto first = std::ranges::find(expected_, topic); first != expected_.end()) {
            TRY(described_, topics_.describe_all({first, std::ranges::next(first, kDescribedAtOnce,
                                                                           expected_.end())}));
        }
    }
    if (auto known = described_.extract(topic)) {
        return std::move(known.mapped());
    }
    TRY(auto description, topics_.describe(topic));
    if (description.in_force.empty()) {
        return fail(ErrorKind::unreachable, description.config_failure);
    }
    return description;
}

Result<UserState> ClusterKafka::read_user(const document::DeclaredUser& user,
                                          const std::set<std::string>& logins) {
    if (!revoked_) {
        revoked_ = read_revocations(cluster_.folder);
    }
    TRY(auto found, read_declared_user(cluster_, document_, user, logins, *revoked_));
    if (!found.needs_password) {
        return found;
    }
    // The broker that listed the logins may have lost this one. Writing the stored password would
    // then undo one that was set with Kafka's tools.
    if (!all_logins_) {
        TRY(const auto users, describe_scram_users(cluster_));
        auto& all = all_logins_.emplace();
        for (const auto& one : users) {
            for (const auto mechanism : one.mechanisms) {
                all.insert(kafka::scram_login_name(one.name, mechanism));
            }
        }
    }
    return read_declared_user(cluster_, document_, user, *all_logins_, *revoked_);
}

std::vector<Error> ClusterKafka::await_revocations(const std::vector<std::string>& users) {
    constexpr std::chrono::seconds kProofTakes{3};  // The next pass asks again.
    const auto list = read_revocations(cluster_.folder);
    if (std::ranges::none_of(users, [&](const auto& user) { return list.contains(user); })) {
        return {};
    }
    return to_vector(enforce_revocations(cluster_, kProofTakes), [](const Unenforced& broker) {
        return Error{broker.may_pass ? ErrorKind::timed_out : ErrorKind::refused,
                     unenforced_sentences({broker}).front(), "REVOCATION_NOT_ENFORCED"};
    });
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

std::size_t ClusterKafka::most_batch_records() {
    return read_metadata_version(cluster_).value_or(0) > 0 ? kMostBatchRecords
                                                           : kMostZooKeeperRecords;
}

Outcomes ClusterKafka::validate_groups(std::span<const guard::GroupChange> changes) {
    return ask_about_settings(cluster_, to_vector(changes, &guard::GroupChange::group),
                              guard::validation_for(changes));
}

template <class Change>
Outcomes ClusterKafka::take(const std::vector<Approved<Change>>& changes, bool sends) {
    using namespace guard;
    const std::span approved(changes);
    if constexpr (std::same_as<Change, TopicCreation> || std::same_as<Change, TopicChange>) {
        auto outcomes =
            to_vector(changes, [&](const auto& one) { return topics_.check_message_limit(*one); });
        continue_batch(changes, outcomes, [&](std::span<const Approved<Change>> left) {
            if constexpr (std::same_as<Change, TopicCreation>) {
                return sends ? topics_.create(left) : topics_.validate(changes_in(left));
            } else {
                return sends ? topics_.alter(left) : topics_.validate(changes_in(left));
            }
        });
        return outcomes;
    } else if constexpr (std::same_as<Change, GroupChange>) {
        const auto groups = changes_in(approved);
        return sends ? ask_about_settings(cluster_, to_vector(groups, &GroupChange::group),
                                          request_for(approved))
                     : validate_groups(groups);
    } else if constexpr (std::same_as<Change, QuotaChange>) {
        const auto quotas = changes_in(approved);
        return ask_about_quotas(cluster_, quotas,
                                sends ? request_for(approved) : validation_for(quotas));
    } else if constexpr (std::same_as<Change, TopicDeletion>) {
        return sends ? topics_.remove(approved) : Outcomes(changes.size());
    } else {
        return to_vector(changes, [&](const Approved<Change>& one) {
            if constexpr (std::same_as<Change, BrokerChange>) {
                return ask_about_settings(cluster_, {""},
                                          sends ? request_for(one) : validation_for(*one))
                    .front();
            } else {
                return sends ? send_acls(cluster_, one) : Result<void>();
            }
        });
    }
}

Outcomes ClusterKafka::take(const std::vector<DeclaredUserChange>& users, bool sends) {
    return sends ? change_declared_users(cluster_, document_, users)
                 : validate_declared_users(cluster_, document_, users);
}

// A batch of topics has both creations and alterations.
Outcomes ClusterKafka::take_batch(ChangeBatch batch, bool sends) {
    Outcomes outcomes(batch.size());
    std::set<std::size_t> taken;
    for (const auto& first : batch) {
        if (!taken.insert(first.index()).second) {
            continue;
        }
        const auto is_alike = [&](const ApprovedChange& one) {
            return one.index() == first.index();
        };
        continue_batch(batch, outcomes, is_alike, [&](const std::vector<ApprovedChange>& alike) {
            return std::visit(
                [&]<class Kind>(const Kind&) {
                    return take(
                        to_vector(alike,
                                  [](const ApprovedChange& one) { return std::get<Kind>(one); }),
                        sends);
                },
                first);
        });
    }
    return outcomes;
}

Outcomes ClusterKafka::validate_batch(ChangeBatch batch) {
    return take_batch(batch, false);
}

Outcomes ClusterKafka::send_batch(ChangeBatch batch) {
    if (batch.size() > 1 || announces_ == Announces::all) {
        for (const auto& event : announcements_of(batch)) {
            cluster_.record_event(event);
        }
    }
    return take_batch(batch, true);
}

}  // namespace ballast
