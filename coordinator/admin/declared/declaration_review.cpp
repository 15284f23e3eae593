#include "coordinator/admin/declared/declaration_review.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>

#include "common/document/config_keys.hpp"
#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/admin/topics/refusals.hpp"

namespace ballast {
namespace {

// Other effects depend on what the cluster has.
void add_warnings(DeclarationReview& review, const std::string& key,
                  const guard::Effects& effects) {
    for (const auto& effect : effects) {
        if (effect.kind == guard::EffectKind::warning) {
            review.warnings.push_back({.key = key, .message = effect.message});
        }
    }
}

void review_topics(const document::Document& document, DeclarationReview& review) {
    const document::ConfigKeys keys(Role::kafka, document.kafka.version);
    // Another Kafka version can have keys that the table lacks.
    auto& of_settings =
        document.kafka.version.starts_with(keys.minor() + ".") ? review.refusals : review.warnings;
    TopicNames names;
    for (std::size_t i = 0; i < document.declared.topics.size(); ++i) {
        const auto& topic = document.declared.topics[i];
        if (topic.is_deleted) {
            continue;
        }
        const auto key = fmt::format("topics[{}]", i);
        for (const auto& [member, checked] :
             {std::pair{".name", names.add(topic.name)},
              {".partitions", check_partition_count(topic.name, topic.partitions)}}) {
            if (!checked) {
                review.refusals.push_back(
                    {.key = key + member, .message = checked.error().message});
            }
        }
        for (const auto& [name, value] : topic.config) {
            if (const auto problem = keys.topic_problem(name, value)) {
                of_settings.push_back({.key = fmt::format("{}.config.{}", key, name),
                                       .message = problem->message,
                                       .hint = problem->hint});
            }
        }
        add_warnings(review, key, guard::effects_of(creation_of(topic)));
    }
}

void review_quota(const std::string& key, const document::DeclaredQuota& quota,
                  DeclarationReview& review) {
    guard::QuotaChange change{.entity = entity_of(quota).value_or(kafka::QuotaEntity())};
    for (const auto& [name, text] : quota.is_deleted ? document::TextMap() : quota.limits) {
        change.changes.push_back({.name = name, .value = document::quota_amount(text)});
    }
    add_warnings(review, key, guard::effects_of(change));
}

void review_access(document::Document document, DeclarationReview& review) {
    const auto declared = std::exchange(document.declared, {});
    guard::AclChange change{.context = {.document = std::move(document),
                                        .metadata_version = std::numeric_limits<int>::max()}};
    const auto review_acls = [&](const std::string& key, const std::string& principal,
                                 const std::vector<document::DeclaredAcl>& acls) {
        for (std::size_t i = 0; i < acls.size(); ++i) {
            const auto place = fmt::format("{}[{}]", key, i);
            auto added = acls_of(principal.empty() ? acls[i].user : principal, acls[i]);
            if (!added) {
                review.refusals.push_back({.key = place, .message = added.error().message});
            } else if (!acls[i].is_deleted) {
                change.added = *std::move(added);
                add_warnings(review, place, guard::effects_of(change));
            }
        }
    };
    review_acls("acls", "", declared.acls);
    for (std::size_t i = 0; i < declared.users.size(); ++i) {
        if (const auto& user = declared.users[i]; !user.is_deleted) {
            review_acls(fmt::format("users[{}].acls", i), "User:" + user.name, user.acls);
            review_quota(fmt::format("users[{}].quotas", i),
                         {.user = user.name, .limits = user.quotas}, review);
        }
    }
    for (std::size_t i = 0; i < declared.quotas.size(); ++i) {
        review_quota(fmt::format("quotas[{}]", i), declared.quotas[i], review);
    }
}

}  // namespace

guard::TopicCreation creation_of(const document::DeclaredTopic& topic) {
    return {
        .name = topic.name,
        .partitions = topic.partitions == 0 ? -1 : topic.partitions,
        .replication_factor = static_cast<std::int16_t>(topic.replicas == 0 ? -1 : topic.replicas),
        .configs = topic.config};
}

Result<void> TopicNames::add(const std::string& name) {
    auto plain = name;
    std::ranges::replace(plain, '.', '_');
    const auto [other, is_new] = names_.emplace(plain, name);
    if (!is_new) {
        return fail(ErrorKind::invalid,
                    fmt::format("'{}' collides with the topic '{}', because Kafka's metrics do not "
                                "tell '.' from '_'; rename one of them",
                                name, other->second));
    }
    return {};
}

DeclarationReview review_declarations(const document::Document& document) {
    DeclarationReview review;
    review_topics(document, review);
    review_access(document, review);
    return review;
}

}  // namespace ballast
