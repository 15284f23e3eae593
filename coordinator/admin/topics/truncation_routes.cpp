#include "coordinator/admin/topics/truncation_routes.hpp"

#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/json_null.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "common/cluster/limits.hpp"
#include "common/kafka/delete_records.hpp"
#include "coordinator/admin/guarded_request.hpp"
#include "coordinator/admin/topics/internal_topics.hpp"
#include "coordinator/admin/topics/partition_logs.hpp"
#include "coordinator/admin/topics/topic_change.hpp"
#include "coordinator/admin/topics/topic_previews.hpp"
#include "coordinator/admin/topics/truncation_by_time.hpp"
#include "coordinator/plan/finding.hpp"
#include "coordinator/preview/plan_previews.hpp"

namespace ballast {
namespace {

std::string effective_setting(const TopicDescription& topic, const std::string& key) {
    const auto found = topic.in_force.find(key);
    return found == topic.in_force.end() ? "" : found->second;
}

Result<TopicDescription> describe_truncatable(TopicClient& client, const AdminRequest& request) {
    const auto& name = request.http.parameters.at("topic");
    if (!coordinator::is_name(name)) {
        return fail(ErrorKind::invalid, "the path does not contain a valid topic name");
    }
    TRY(auto topic, client.describe(name));
    if (!internal_topic_harm(topic.topic, Deed::remove).empty()) {
        return fail(
            ErrorKind::refused,
            fmt::format(
                "{} is an internal topic, and the cluster needs its records; truncate another "
                "topic, or move replicas off the full disk with `ballast rebalance`",
                name),
            "INTERNAL_TOPIC");
    }
    if (topic.in_force.empty()) {
        return fail(ErrorKind::unreachable, topic.config_failure);
    }
    const auto policy = effective_setting(topic, "cleanup.policy");
    if (policy.contains("compact") && !policy.contains("delete")) {
        return fail(
            ErrorKind::refused,
            fmt::format("Kafka cannot truncate {0}, because its cleanup.policy is only compact; "
                        "first run `ballast topic alter {0} --config cleanup.policy=compact,delete "
                        "--config retention.ms=-1 --config retention.bytes=-1`, and set "
                        "cleanup.policy=compact again afterwards. Keys lose their latest value if "
                        "it is among the deleted records",
                        name),
            "COMPACTED_TOPIC");
    }
    return topic;
}

Result<void> check_truncatable(std::int32_t partition, const PartitionLog& log,
                               std::int64_t offset) {
    if (log.leader < 0) {
        return fail(ErrorKind::refused,
                    log.problem +
                        "; start a broker that has its replica, or truncate the other partitions "
                        "one at a time",
                    "NO_LEADER");
    }
    if (!log.problem.empty()) {
        return fail(ErrorKind::unreachable, log.problem);
    }
    if (offset > log.end) {
        return fail(ErrorKind::refused,
                    fmt::format("partition {} ends at offset {}, which is before {}", partition,
                                log.end, offset),
                    "OFFSET_OUT_OF_RANGE");
    }
    return {};
}

std::string when_space_returns(AskedBrokers& brokers, const TopicDescription& topic) {
    if (is_tiered(topic)) {
        return "This topic uses tiered storage, so deleting its oldest records may free only "
               "remote storage. To free the brokers' disks without losing records, lower "
               "local.retention.ms or local.retention.bytes, which works only while uploads "
               "succeed.";
    }
    const auto interval = read_broker_number(brokers, topic.topic.partitions.front().leader,
                                             "log.retention.check.interval.ms");
    const auto delay = parse_integer(effective_setting(topic, "file.delete.delay.ms"));
    const auto segment = parse_integer(effective_setting(topic, "segment.bytes"));
    const auto text = [](std::optional<std::int64_t> time) {
        return time ? fmt::format(" ({})", format_duration(std::chrono::milliseconds(*time))) : "";
    };
    return fmt::format(
        "The disk space returns within log.retention.check.interval.ms{} plus "
        "file.delete.delay.ms{}. Kafka removes only whole segments, and the active one only after "
        "it has rolled, so each replica can keep up to segment.bytes{} for longer.",
        text(interval), text(delay), segment ? fmt::format(" ({})", rounded_size(*segment)) : "");
}

// Compaction and transaction markers leave offsets without a record, so `records` is an upper
// bound.
api::Truncation truncation_message(const TopicDescription& described,
                                   const guard::Truncation& change, const PartitionLogs& logs) {
    const auto& topic = described.topic;
    api::Truncation out{.topic = topic.name};
    double bytes = 0;
    bool has_sizes = !is_tiered(described);
    for (const auto& partition : topic.partitions) {
        const auto offset = change.offsets.find(partition.index);
        if (offset == change.offsets.end()) {
            continue;
        }
        out.offsets.push_back({partition.index, offset->second});
        const auto& log = logs.at(partition.index);
        if (const auto deleted = offset->second - log.start; deleted > 0) {
            out.records += deleted;
            has_sizes = has_sizes && log.bytes;
            bytes += static_cast<double>(log.bytes.value_or(0) * std::ssize(partition.replicas)) *
                     static_cast<double>(deleted) / static_cast<double>(log.end - log.start);
        }
    }
    out.bytes = has_sizes ? api::Maybe(static_cast<std::int64_t>(bytes)) : std::nullopt;
    out.effects = to_vector(effects_of(change), effect_message);
    if (effective_setting(described, "cleanup.policy").contains("compact")) {
        out.warnings.emplace_back(
            "the topic is compacted, and keys lose their latest value if it is among these "
            "records");
    }
    return out;
}

void add_affected_groups(const AdminCluster& cluster, const guard::Truncation& change,
                         const PartitionLogs& logs, api::Truncation& out) {
    const auto readers = find_readers(cluster, change, logs);
    if (!readers.gap.empty()) {
        out.warnings.emplace_back("more groups may have unread records: " + readers.gap);
    }
    auto& groups = out.groups.edit();
    for (const auto& [name, unread] : readers.unread) {
        if (unread > 0) {
            groups.push_back({name, unread});
        }
    }
}

void add_emptied_partitions(const guard::Truncation& change, const PartitionLogs& logs,
                            api::Truncation& out) {
    coordinator::NamedPartitions emptied;
    for (const auto& [partition, offset] : change.offsets) {
        if (offset == logs.at(partition).end) {
            emptied.add(fmt::format("{}-{}", change.topic, partition));
        }
    }
    out.emptied_partitions = static_cast<std::int64_t>(emptied.count);
    if (emptied.count > 0) {
        out.warnings.emplace_back("this empties " + words(emptied));
    }
}

Result<AdminAnswer> plan_truncation(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::TruncationPlanRequest>(request.body));
    TRY_VOID(refuse_nulls(request.body));
    const auto only = body.partition.optional().value_or(-1);
    const auto offset = body.before_offset.optional().value_or(-1);
    const auto time = body.before_timestamp.optional().value_or(-1);
    if (offset >= 0 && time >= 0) {
        return fail(ErrorKind::invalid, "give either an offset or a time, not both");
    }
    TopicClient client(broker_agents(cluster), {});
    TRY(auto described, describe_truncatable(client, request));
    auto& topic = described.topic;
    TRY_VOID(select_partition(topic, only));
    if (offset >= 0 && topic.partitions.size() > 1) {
        return fail(ErrorKind::invalid,
                    "each partition has its own offsets, so an offset needs a partition");
    }
    auto logs = read_partition_logs(client.brokers(), topic, time);
    guard::Truncation change{topic.name, topic.id};
    for (const auto& [partition, log] : logs) {
        const auto before = offset >= 0 ? offset : time >= 0 ? log.at_time : log.end;
        TRY_VOID(check_truncatable(partition, log, before));
        if (before > log.start) {
            change.offsets[partition] = before;
        }
    }
    add_log_sizes(client.brokers(), topic.name, logs);
    AgeReport ages;
    if (time >= 0) {
        TRY(ages, keep_records_of_unknown_age(client.brokers(), logs, change));
    }
    auto answer = truncation_message(described, change, logs);
    answer.unchecked_records = ages.unchecked;
    answer.is_unfinished = ages.is_unfinished;
    std::ranges::move(ages.warnings, std::back_inserter(answer.warnings));
    add_emptied_partitions(change, logs, answer);
    answer.space = when_space_returns(client.brokers(), described);
    add_affected_groups(cluster, change, logs, answer);
    auto& preview = answer.preview.edit() = truncation_preview(answer);
    add_effects(preview, effects_of(change));
    std::int64_t kept = -answer.records;
    for (const auto& [partition, log] : logs) {
        kept += log.end - log.start;
    }
    if (time >= 0 && kept > 0) {
        preview.notes.push_back(fmt::format(
            "Up to {} stay. Each partition keeps everything from its first record at or after that "
            "time, even the older records that follow it.",
            counted(kept, "record")));
    }
    return AdminAnswer{api::write(answer)};
}

Result<void> check_deleted(const Result<std::vector<kafka::PartitionResult>>& answer,
                           std::size_t partitions) {
    TRY(const auto results, answer);
    if (results.size() != partitions) {
        return fail(ErrorKind::io, "the response does not match the request");
    }
    for (const auto& result : results) {
        TRY_VOID(kafka::check_error(result.error, {}));
    }
    return {};
}

Result<void> send_truncation(AskedBrokers& brokers,
                             const guard::Approved<guard::Truncation>& change,
                             const PartitionLogs& logs) {
    std::map<std::int32_t, std::set<std::int32_t>> led;
    for (const auto& [partition, offset] : change->offsets) {
        led[logs.at(partition).leader].insert(partition);
    }
    auto leaders = brokers.all();
    std::erase_if(leaders, [&](const auto* broker) { return !led.contains(broker->agent.id); });
    const auto answers = brokers.ask_each<std::vector<kafka::PartitionResult>>(
        leaders, [&](AskedBroker& broker, kafka::CallLimit limit) {
            broker.channel.set_changes(true);
            return broker.exchange.ask(
                kafka::ApiKey::delete_records,
                request_for(change, led.at(broker.agent.id), limit.time * 2 / 3),
                kafka::decode_delete_records, limit);
        });
    // A leader that times out while it waits for its followers has deleted its records too.
    const bool is_untouched = std::ranges::all_of(answers, [](const auto& answer) {
        return !answer && answer.error().kind == ErrorKind::refused;
    });
    for (std::size_t i = 0; i < answers.size(); ++i) {
        const auto& leader = leaders[i]->agent;
        if (auto done = check_deleted(answers[i], led.at(leader.id).size()); !done) {
            done.error().message = fmt::format(
                "{} did not confirm the truncation of {}: {}{}", leader.name, change->topic,
                done.error().message,
                is_untouched ? "" : "; some records may be deleted, so preview it again");
            done.error().is_partial = !is_untouched;
            if (!is_untouched && done.error().kind != ErrorKind::timed_out) {
                done.error().kind =
                    ErrorKind::unreachable;  // A refusal means that nothing changed.
            }
            return done;
        }
    }
    return {};
}

Result<guard::Truncation> requested_truncation(const api::TruncationRequest& body,
                                               const kafka::Topic& topic) {
    guard::Truncation change{topic.name, topic.id};
    for (const auto& [partition, offset] : body.offsets) {
        if (partition >= std::ssize(topic.partitions)) {
            return fail(ErrorKind::not_found,
                        fmt::format("{} has no partition {}", topic.name, partition));
        }
        change.offsets[static_cast<std::int32_t>(partition)] = offset;
    }
    return change;
}

Result<AdminAnswer> post_truncation(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::TruncationRequest>(request.body));
    TRY(const auto consent, consent_of(request));
    if ((consent.effects.empty() && !consent.loss) || body.offsets.empty()) {
        return fail(ErrorKind::refused,
                    "not confirmed: nothing was deleted; send the plan's `offsets`, and the ID of "
                    "its effect in `accept_effects`",
                    "NOT_CONFIRMED");
    }
    TopicClient client(broker_agents(cluster), {});
    TRY(auto described, describe_truncatable(client, request));
    auto& topic = described.topic;
    TRY(auto change, requested_truncation(body, topic));
    std::erase_if(topic.partitions,
                  [&](const auto& one) { return !change.offsets.contains(one.index); });
    auto logs = read_partition_logs(client.brokers(), topic);
    for (const auto& [partition, offset] : change.offsets) {
        TRY_VOID(check_truncatable(partition, logs[partition], offset));
    }
    add_log_sizes(client.brokers(), topic.name, logs);
    auto answer = truncation_message(described, change, logs);
    answer.space = when_space_returns(client.brokers(), described);
    // DeleteRecords takes only the topic's name, so the ID is read again just before it.
    TRY(const auto current, client.read(topic.name));
    change.id = current.id;
    TRY(const auto approved, guard::approve(change, consent));
    TRY_VOID(send_truncation(client.brokers(), approved, logs));
    answer.truncated = true;
    return AdminAnswer{api::write(answer),
                       fmt::format("truncated topic {}: deleted at most {} in {}", topic.name,
                                   counted(answer.records, "record"),
                                   counted(std::ssize(change.offsets), "partition"))};
}

}  // namespace

std::vector<AdminRoute> truncation_routes() {
    auto plan = admin_route(
        "POST", "/v1/plan/topics/{topic}/truncate", plan_truncation, "planTopicTruncation",
        "Shows which records a truncation would delete. The default is all of them", "Truncation",
        "TruncationPlanRequest");
    plan.api.is_body_optional = true;
    auto truncate = admin_route("POST", "/v1/topics/{topic}/truncate", post_truncation,
                                "truncateTopic", "Deletes the records before the offsets of a plan",
                                "Truncation", "TruncationRequest");
    truncate.api.route.body_limit = 4 * kMebi;
    std::vector rows{std::move(plan), std::move(truncate)};
    for (auto& row : rows) {
        row.api.route.deadline = std::chrono::minutes{2};
    }
    return rows;
}

}  // namespace ballast
