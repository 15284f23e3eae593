#include "coordinator/guard/requests.hpp"

#include <algorithm>
#include <tuple>

#include "common/kafka/create_partitions.hpp"
#include "common/kafka/delete_groups.hpp"
#include "common/kafka/delete_records.hpp"
#include "common/kafka/delete_topics.hpp"
#include "common/kafka/incremental_alter_configs.hpp"
#include "common/kafka/share_group_offsets.hpp"
#include "coordinator/guard/acl_checks.hpp"

namespace ballast::guard {
namespace {

using std::chrono::milliseconds;

kafka::IncrementalAlterConfigs::Resource changes_of(kafka::ConfigResource resource,
                                                    const std::vector<SettingChange>& settings) {
    kafka::IncrementalAlterConfigs::Resource changed{.resource = std::move(resource)};
    for (const auto& setting : settings) {
        changed.changes.push_back(
            {.name = setting.name,
             .operation = setting.to ? kafka::ConfigOperation::set : kafka::ConfigOperation::remove,
             .value = setting.to.value_or("")});
    }
    return changed;
}

std::string encode_settings(kafka::ConfigResource resource,
                            const std::vector<SettingChange>& settings, bool validate_only) {
    return kafka::encode_incremental_alter_configs(
        {.resources = {changes_of(std::move(resource), settings)}, .validate_only = validate_only});
}

TopicRequests encode_topic_changes(std::span<const TopicChange> changes, milliseconds timeout,
                                   bool validate_only) {
    kafka::IncrementalAlterConfigs settings{.validate_only = validate_only};
    std::vector<kafka::CreatePartitions> partitions;
    for (const auto& change : changes) {
        if (!change.settings.empty()) {
            settings.resources.push_back(
                changes_of({kafka::ResourceType::topic, change.topic}, change.settings));
        }
        if (change.adds_partitions()) {
            partitions.push_back({.topic = change.topic,
                                  .count = change.partitions_to,
                                  .timeout = timeout,
                                  .validate_only = validate_only});
        }
    }
    return {.alter_configs =
                settings.resources.empty() ? "" : kafka::encode_incremental_alter_configs(settings),
            .create_partitions =
                partitions.empty() ? "" : kafka::encode_create_partitions_of(partitions)};
}

std::string encode_group_changes(std::span<const GroupChange> changes, bool validate_only) {
    return kafka::encode_incremental_alter_configs(
        {.resources = to_vector(changes,
                                [](const GroupChange& change) {
                                    return changes_of({kafka::ResourceType::group, change.group},
                                                      change.settings);
                                }),
         .validate_only = validate_only});
}

// A batch ends before a resource that overlaps with none in it, unless the overlapping resources
// alone exceed a limit. An agent relays at most 1 MiB.
std::vector<std::string> encode_acls(std::vector<kafka::Acl> acls, std::ptrdiff_t most,
                                     std::string (*encode)(const std::vector<kafka::Acl>&)) {
    constexpr std::size_t kMostBytes = std::size_t{900} << 10U;
    constexpr std::size_t kFixedBytes = 16;
    constexpr std::ptrdiff_t kUsualAcls = 2000;  // The controller serves nobody else meanwhile.
    std::ranges::sort(acls, {}, [](const kafka::Acl& acl) {
        return std::tuple(acl.resource, acl.name != "*", std::string_view(acl.name),
                          !is_prefixed(acl));
    });
    std::vector<std::string> requests;
    for (auto first = acls.begin(); first != acls.end();) {
        auto widest = first;
        auto end = first;
        for (std::size_t bytes = 0; end != acls.end(); ++end) {
            widest = covers(*widest, *end) ? widest : end;
            if (bytes > kMostBytes || end - first == most ||
                (widest == end && end - first >= kUsualAcls)) {
                end = widest == first ? end : widest;
                break;
            }
            bytes += kFixedBytes + end->name.size() + end->principal.size() + end->host.size();
        }
        requests.push_back(encode({first, end}));
        first = end;
    }
    return requests;
}

}  // namespace

std::string request_for(std::span<const Approved<TopicCreation>> changes, milliseconds timeout) {
    return kafka::encode_create_topics({.topics = changes_in(changes), .timeout = timeout});
}

// Kafka refuses an ID that is gone, so a topic that was created again in the meantime stays.
// Topics have no ID only with an inter-broker protocol before 2.8.
std::string request_for(std::span<const Approved<TopicDeletion>> changes, milliseconds timeout) {
    kafka::DeleteTopics request{.names = {}, .timeout = timeout};
    for (const auto& change : changes) {
        if (change->id == kafka::Uuid{}) {
            request.names.push_back(change->topic);
        } else {
            request.ids.push_back(change->id);
        }
    }
    return kafka::encode_delete_topics(request);
}

TopicRequests request_for(std::span<const Approved<TopicChange>> changes, milliseconds timeout) {
    return encode_topic_changes(changes_in(changes), timeout, false);
}

std::string request_for(std::span<const Approved<TopicChange>> changes) {
    return request_for(changes, {}).alter_configs;
}

std::string request_for(const Approved<Truncation>& change,
                        const std::set<std::int32_t>& partitions, milliseconds timeout) {
    auto offsets = change->offsets;
    std::erase_if(offsets, [&](const auto& entry) { return !partitions.contains(entry.first); });
    return kafka::encode_delete_records(change->topic, offsets, timeout);
}

std::string request_for(const Approved<BrokerChange>& change) {
    return encode_settings({kafka::ResourceType::broker, ""}, change->settings, false);
}

// A KRaft controller writes at most 10,000 records for a request. It scans all ACLs for each one
// that it removes.
AclRequests request_for(const Approved<AclChange>& change) {
    return {.create = encode_acls(change->added, 9'000, kafka::encode_create_acls),
            .remove = encode_acls(change->removed, 500, kafka::encode_delete_acls)};
}

std::string request_for(std::span<const Approved<QuotaChange>> changes) {
    return kafka::encode_alter_client_quotas(changes_in(changes), false);
}

std::string request_for(const Approved<UserChange>& change, kafka::ScramMechanism mechanism,
                        std::string_view password, std::string_view salt) {
    return kafka::encode_set_scram_user(change->user, mechanism, password, salt);
}

Result<std::array<std::string, 2>> removal_requests(std::span<const Approved<UserChange>> changes,
                                                    kafka::ScramMechanism mechanism,
                                                    std::span<const std::string> users) {
    for (const auto& user : users) {
        if (std::ranges::none_of(changes, [&](const auto& change) {
                return change->user == user && change->kind == UserChange::Kind::remove;
            })) {
            return fail(ErrorKind::internal, "this change of user " + user + " has no approval",
                        "NOT_APPROVED");
        }
    }
    return std::array{kafka::encode_lock_scram_users(mechanism, users),
                      kafka::encode_delete_scram_users(mechanism, users)};
}

Result<std::string> request_for(std::span<const Approved<UserChange>> changes,
                                kafka::ScramMechanism mechanism,
                                std::span<const kafka::ScramPassword> passwords) {
    for (const auto& one : passwords) {
        if (std::ranges::none_of(changes, [&](const auto& change) {
                return change->user == one.user && change->kind != UserChange::Kind::remove;
            })) {
            return fail(ErrorKind::internal,
                        "this change of user " + std::string(one.user) + " has no approval",
                        "NOT_APPROVED");
        }
    }
    return kafka::encode_set_scram_users(mechanism, passwords);
}

std::string request_for(const Approved<OffsetChange>& change) {
    return change->is_share_group
               ? kafka::encode_alter_share_offsets(change->group, change->offsets)
               : kafka::encode_offset_commit(change->group, change->offsets);
}

std::string request_for(std::span<const Approved<GroupChange>> changes) {
    return encode_group_changes(changes_in(changes), false);
}

std::string request_for(const Approved<GroupDeletion>& change) {
    return kafka::encode_delete_groups({change->group});
}

std::string validation_for(std::span<const TopicCreation> changes, milliseconds timeout) {
    return kafka::encode_create_topics(
        {.topics = {changes.begin(), changes.end()}, .timeout = timeout, .validate_only = true});
}

TopicRequests validation_for(std::span<const TopicChange> changes, milliseconds timeout) {
    return encode_topic_changes(changes, timeout, true);
}

std::string validation_for(const BrokerChange& change) {
    return encode_settings({kafka::ResourceType::broker, ""}, change.settings, true);
}

std::string validation_for(std::span<const GroupChange> changes) {
    return encode_group_changes(changes, true);
}

std::string validation_for(std::span<const QuotaChange> changes) {
    return kafka::encode_alter_client_quotas(changes, true);
}

}  // namespace ballast::guard
