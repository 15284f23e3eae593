// The routes that list, describe, create, alter and delete topics.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <limits>
#include <utility>

#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/kafka_names.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/document/config_values.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/cluster_kafka.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "coordinator/admin/guarded_request.hpp"
#include "coordinator/admin/topics/internal_topics.hpp"
#include "coordinator/admin/topics/inventory_routes.hpp"
#include "coordinator/admin/topics/producer_routes.hpp"
#include "coordinator/admin/topics/refusals.hpp"
#include "coordinator/admin/topics/streams_readers.hpp"
#include "coordinator/admin/topics/topic_json.hpp"
#include "coordinator/admin/topics/topic_previews.hpp"
#include "coordinator/admin/topics/truncation_routes.hpp"
#include "coordinator/model/agentless_errors.hpp"
#include "coordinator/preview/plan_previews.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast {
namespace {

constexpr std::int64_t kTopicsPerPage = 10'000;

Result<std::string> checked_topic_name(std::string name) {
    if (!is_topic_name(name)) {
        return fail(ErrorKind::invalid,
                    "a topic name must have 1 to 249 letters, digits, '.', '_' or '-', and cannot "
                    "be '.' or '..'");
    }
    return name;
}

// After scaling, Kafka applies its old default until its nodes restart, so the default of the
// cluster configuration is passed explicitly. Returns -1 to leave the choice to Kafka.
int default_replication_factor(const AdminCluster& cluster) {
    if (is_on_machines(cluster.folder)) {  // An operator's copy of the configuration can be stale.
        return -1;
    }
    const auto in_force = cluster.document();
    if (!in_force || in_force->kafka.config.contains("default.replication.factor") ||
        broker_count(in_force->kafka) !=
            std::ranges::count(cluster.nodes, Role::kafka, &NodeIdentity::role)) {
        return -1;
    }
    return document::replication_of(in_force->kafka).factor;
}

// The topics are worth showing even if no controller answers.
kafka::ReplicationFactors target_factors(const AdminCluster& cluster, TopicClient& client,
                                         std::span<const kafka::Topic> topics,
                                         api::Names& warnings) {
    auto targets = client.target_factors(topics);
    if (!targets) {
        warnings.push_back(
            "the replication factor of a topic that is being reassigned may be too high, because "
            "the reassignments cannot be listed: " +
            targets.error().message);
    }
    auto factors = cluster.planned_factors;
    factors.merge(std::move(targets).value_or(kafka::ReplicationFactors{}));
    return factors;
}

// Waits so that the next request sees the change at any broker. The change itself was made, so a
// slow broker is only a warning.
api::Names propagation_warnings(TopicClient& client, const std::string& topic, bool exists) {
    constexpr std::chrono::seconds kPatience{10};
    return client.wait_until_known(topic, exists, kPatience)
               ? api::Names()
               : api::Names{"the change has not reached every broker yet"};
}

// Kafka 2.8 says "already exists" of a topic that is being deleted too, but no longer lists it. A
// topic that somebody else has just created appears within a moment.
bool is_unlisted(TopicClient& client, const std::string& topic) {
    const auto is_missing = [&] {
        const auto found = client.read(topic);
        return !found && found.error().kind == ErrorKind::not_found;
    };
    return is_missing() && !client.wait_until_known(topic, true, std::chrono::seconds{2}) &&
           is_missing();
}

Result<AdminAnswer> get_topic_list(const AdminCluster& cluster, const AdminRequest& request) {
    TopicClient client(broker_agents(cluster), {});
    TRY(const auto topics, client.list());
    const auto first = std::ranges::upper_bound(topics, coordinator::text_of(request.http, "after"),
                                                {}, &kafka::Topic::name);
    const auto most = coordinator::integer_or(request.http, "limit", kTopicsPerPage);
    const std::span page(first, std::ranges::next(first, most, topics.end()));
    api::TopicList answer;
    const auto targets = target_factors(cluster, client, page, answer.warnings);
    answer.topics = to_vector(page, [&](const kafka::Topic& topic) {
        return api::TopicListTopic{topic.name, std::ssize(topic.partitions),
                                   kafka::replication_factor(topic, targets),
                                   kafka::is_internal(topic)};
    });
    if (std::ssize(page) != topics.end() - first) {
        answer.next = page.back().name;
    }
    return AdminAnswer{api::write(answer)};
}

Result<AdminAnswer> get_topic(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto name, checked_topic_name(request.http.parameters.at("topic")));
    const PartitionFilter filter{
        .under_replicated = coordinator::flag(request.http, "under_replicated"),
        .at_min_isr = coordinator::flag(request.http, "at_min_isr"),
        .unavailable = coordinator::flag(request.http, "unavailable")};
    TopicClient client(broker_agents(cluster), {});
    TRY(const auto topic, client.describe(name));
    if (filter.at_min_isr && !topic.config_failure.empty()) {
        return fail(ErrorKind::unreachable, topic.config_failure);
    }
    api::Names warnings;
    const auto targets = target_factors(cluster, client, {&topic.topic, 1}, warnings);
    client.brokers().set_limit(std::chrono::seconds{3});
    auto logs = read_partition_logs(client.brokers(), topic.topic);
    add_log_sizes(client.brokers(), name, logs);
    auto answer = topic_message(topic, filter, targets, logs);
    answer.is_tiered = is_tiered(topic);
    answer.remote_bytes =
        is_tiered(topic) ? read_remote_bytes(client.brokers(), name, logs) : std::nullopt;
    answer.warnings = std::move(warnings);
    return AdminAnswer{api::write(answer)};
}

template <bool Applies>
Result<AdminAnswer> post_topic(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::TopicCreateRequest>(request.body));
    TRY(const auto name, checked_topic_name(body.name));
    const bool may_exist = *body.if_not_exists;
    const bool allows_internal = *body.allow_internal;
    kafka::CreatableTopic topic{
        .name = name,
        .partitions = static_cast<std::int32_t>(body.partitions.optional().value_or(-1)),
        .replication_factor = static_cast<std::int16_t>(body.replication_factor.is_set()
                                                            ? *body.replication_factor
                                                            : default_replication_factor(cluster))};
    TRY(topic.configs, requested_config(*body.config));
    if (const auto harm = harm_of_creation(topic); harm && !allows_internal) {
        return std::unexpected(internal_topic_refusal(name, *harm));
    }
    if (const auto harm = harm_of_default_retention(topic); harm && !allows_internal) {
        return std::unexpected(internal_topic_refusal(name, *harm));
    }
    TopicClient client(broker_agents(cluster), {});
    TRY(const auto approved, guard::approve(topic, {}));
    if (auto fits = client.check_message_limit(topic); !fits && !(may_exist && client.read(name))) {
        return std::unexpected(std::move(fits).error());
    }
    auto done = Applies ? client.create(approved) : client.validate(topic);
    const bool is_unchecked = !Applies && !done && done.error().code == kReadOnly;
    if (is_unchecked) {
        done = {};
    }
    if (!done && (!may_exist || !is_existing_topic(done.error()) || is_unlisted(client, name))) {
        return std::unexpected(done.error());
    }
    const bool created = Applies && done;
    api::TopicCreated answer{
        .topic = name,
        .created = created,
        .warnings = created ? propagation_warnings(client, name, true) : api::Names()};
    add_effects(answer.warnings, answer.effects, guard::effects_of(topic));
    if (is_unchecked) {
        answer.warnings.emplace_back(kNotValidated);
    }
    if (done && !internal_topic_harm({.name = name}, Deed::alter).empty()) {
        answer.warnings.push_back(
            name +
            " is an internal topic, which is normally created on first use. It gets your "
            "settings instead");
    }
    if (!Applies && done) {
        answer.preview = creation_preview(client.brokers(), topic);
        answer.preview.edit().warnings = answer.warnings;
    } else if (!Applies) {
        answer.preview = Preview{.object = "topic " + name};
        add_objection(answer.preview.edit(),
                      Objection{"NOTHING_TO_DO", "topic " + name + " already exists"});
    }
    return AdminAnswer{api::write(answer), created ? "created topic " + name : ""};
}

// It names settings without their values, because a plugin's setting can be a secret.
std::string alteration_event(const std::string& topic, const TopicChange& change) {
    std::vector<std::string> parts;
    if (change.adds_partitions()) {
        parts.push_back(counted(change.partitions_to, "partition"));
    }
    for (const auto& setting : change.settings) {
        parts.push_back((setting.to ? "set " : "unset ") + setting.name);
    }
    return fmt::format("altered topic {}: {}", topic, join(parts, ", "));
}

template <bool Applies>
Result<AdminAnswer> alter_topic(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto name, checked_topic_name(request.http.parameters.at("topic")));
    TRY(const auto body, api::read_request<api::TopicAlterRequest>(request.body));
    TRY(const auto config, requested_config(*body.config));
    ClusterKafka kafka(cluster);
    TRY(const auto topic, kafka.describe(name));
    TRY(auto change, plan_change(topic, {.partitions = body.partitions.optional(),
                                         .config = config,
                                         .unset = *body.unset}));
    add_broker_defaults(cluster, change);
    const auto policy = topic.in_force.find("cleanup.policy");
    const auto harm =
        harm_of_change(topic.topic, policy == topic.in_force.end() ? "" : policy->second, change);
    if (harm && !*body.allow_internal) {
        return std::unexpected(internal_topic_refusal(name, *harm));
    }
    if (change.adds_partitions()) {
        change.is_compacted = policy != topic.in_force.end() && policy->second.contains("compact");
        change.stateful_readers = find_stateful_readers(cluster, name);
    }
    const bool does = Applies && !change.is_empty();
    TRY(auto effects, make_requested_changes(cluster, kafka, request, {.topics = {change}}, !does));
    if (harm) {
        effects.push_back({.message = "this is an internal topic: " + harm->result});
    }
    api::TopicAlteration answer{.topic = name,
                                .altered = does,
                                .partitions = {change.partitions_from, change.partitions_to},
                                .config = setting_messages(change.settings),
                                .summary = describe_topic_change(change),
                                .losses = losses_in(effects)};
    add_effects(answer.warnings, answer.effects, effects);
    if (!Applies) {
        auto& preview = answer.preview.edit() = alteration_preview("topic " + name, change);
        add_effects_with_amounts(cluster, topic, change, std::move(effects), preview);
    }
    return AdminAnswer{api::write(answer), does ? alteration_event(name, change) : ""};
}

Result<AdminAnswer> plan_topic_deletion(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto name, checked_topic_name(request.http.parameters.at("topic")));
    TRY(const auto body, api::read_request<api::TopicDeletionPlanRequest>(request.body));
    TRY_VOID(check_topic_not_declared(cluster.folder, name));
    TopicClient client(broker_agents(cluster), {});
    TRY(const auto described, client.describe(name));
    const auto& topic = described.topic;
    if (!*body.allow_internal) {
        TRY_VOID(check_not_internal(topic, Deed::remove));
    }
    return AdminAnswer{api::write(api::TopicDeletionPlan{
        topic.id.text(), deletion_preview(cluster, client.brokers(), described)})};
}

Result<AdminAnswer> remove_topic(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto name, checked_topic_name(request.http.parameters.at("topic")));
    TRY_VOID(JsonView(request.body).only({}));
    TRY_VOID(check_topic_not_declared(cluster.folder, name));
    if (coordinator::text_of(request.http, "confirm") != name) {
        return fail(
            ErrorKind::refused,
            fmt::format("not confirmed: nothing was deleted; add confirm={} to the query to "
                        "delete the topic and all its records",
                        name),
            "NOT_CONFIRMED");
    }
    TopicClient client(broker_agents(cluster), {});
    TRY(const auto topic, client.read(name));
    if (!coordinator::flag(request.http, "allow_internal")) {
        TRY_VOID(check_not_internal(topic, Deed::remove));
    }
    if (const auto id = coordinator::text_of(request.http, "id");
        !id.empty() && id != topic.id.text()) {
        return fail(ErrorKind::refused,
                    fmt::format("nothing was deleted, because topic {} was created again after you "
                                "confirmed its deletion: its ID is now {}",
                                name, topic.id.text()),
                    "NOT_CONFIRMED");
    }
    TRY(const auto approved, guard::approve(guard::TopicDeletion{name, topic.id}, {.loss = true}));
    TRY_VOID(client.remove(approved));
    return AdminAnswer{
        api::write(api::TopicDeleted{name, true, propagation_warnings(client, name, false)}),
        "deleted topic " + name};
}

}  // namespace

std::vector<AdminRoute> topic_routes() {
    using coordinator::ParameterType;
    auto list = admin_route("GET", "/v1/topic-list", get_topic_list, "listKafkaTopics",
                            "Lists all topics in order of name, as the brokers report them now",
                            "TopicList");
    list.api.query = {
        {.name = "after", .description = "Continue with the `next` of the previous response."},
        {.name = "limit",
         .type = ParameterType::integer,
         .description = "The maximum number of topics to return. The default is 10,000.",
         .least = 1,
         .most = kTopicsPerPage}};
    const auto create = admin_route("POST", "/v1/topics", post_topic<true>, "createTopic",
                                    "Creates a topic", "TopicCreated", "TopicCreateRequest");
    auto check =
        admin_route("POST", "/v1/plan/topics", post_topic<false>, "planTopicCreation",
                    "Checks whether a topic can be created", "TopicCreated", "TopicCreateRequest");
    auto describe = admin_route("GET", "/v1/topics/{topic}", get_topic, "describeTopic",
                                "Returns a topic's settings and partitions. With filters, it "
                                "returns the partitions that match any of them",
                                "TopicDescription");
    describe.api.query = {{.name = "under_replicated",
                           .type = ParameterType::boolean,
                           .description = "Include under-replicated partitions."},
                          {.name = "at_min_isr",
                           .type = ParameterType::boolean,
                           .description = "Include partitions at or under min ISR."},
                          {.name = "unavailable",
                           .type = ParameterType::boolean,
                           .description = "Include partitions that have no leader."}};
    auto plan = admin_route("POST", "/v1/plan/topics/{topic}/alter", alter_topic<false>,
                            "planTopicAlteration",
                            "Validates a change to a topic and shows whether it may lose records",
                            "TopicAlteration", "TopicAlterRequest");
    auto alter = admin_route("POST", "/v1/topics/{topic}/alter", alter_topic<true>, "alterTopic",
                             "Changes a topic's settings or adds partitions", "TopicAlteration",
                             "TopicAlterRequest");
    plan.api.is_body_optional = true;
    alter.api.is_body_optional = true;
    auto removal = admin_route("DELETE", "/v1/topics/{topic}", remove_topic, "deleteTopic",
                               "Deletes a topic and its records", "TopicDeleted");
    removal.api.query = {
        {.name = "confirm",
         .description = "The name of the topic again. Without it, the request is refused."},
        {.name = "id", .description = "Delete the topic only if it still has this ID."},
        {.name = "allow_internal",
         .type = ParameterType::boolean,
         .description =
             "Also delete an internal topic. Otherwise, that is refused with `INTERNAL_TOPIC`."}};
    auto plan_removal =
        admin_route("POST", "/v1/plan/topics/{topic}/delete", plan_topic_deletion,
                    "planTopicDeletion", "Shows the records and the groups of a topic to delete",
                    "TopicDeletionPlan", "TopicDeletionPlanRequest");
    plan_removal.api.is_body_optional = true;
    std::vector<AdminRoute> rows{list, create, check, describe, plan, alter, plan_removal, removal};
    for (auto& row : rows) {
        row.api.route.deadline = std::chrono::minutes{2};
    }
    std::ranges::move(inventory_routes(), std::back_inserter(rows));
    std::ranges::move(truncation_routes(), std::back_inserter(rows));
    rows.push_back(producer_route());
    return rows;
}

}  // namespace ballast
