#include "common/kafka/own_changes.hpp"

#include <algorithm>

#include "common/kafka/canary_topic_name.hpp"

namespace ballast::kafka {
namespace {

bool purpose_allows(OwnPurpose purpose, const ConfigResource& resource,
                    const ConfigChange& change) {
    const bool is_broker = resource.type == ResourceType::broker;
    switch (purpose) {
        case OwnPurpose::throttle:
            return change.name.contains(".replication.throttled.") ||
                   change.name == "replica.alter.log.dirs.io.max.bytes.per.second";
        case OwnPurpose::cordon:
            return is_broker && change.name == "cordoned.log.dirs";
        case OwnPurpose::log_level:
            return resource.type == ResourceType::broker_logger;
        case OwnPurpose::certificate_reload:
            return is_broker && change.operation == ConfigOperation::remove &&
                   change.name.ends_with(".ssl.keystore.location");
        case OwnPurpose::journaled:
            return is_broker;
        case OwnPurpose::canary:
            return resource.type == ResourceType::topic && resource.name == kCanaryTopic &&
                   change.name == "min.insync.replicas";
    }
    return false;
}

Result<std::string> approved_if(bool is_allowed, std::string body) {
    if (!is_allowed) {
        return fail(ErrorKind::internal,
                    "a change was not sent to Kafka, because its approval does not cover it",
                    "NOT_APPROVED");
    }
    return body;
}

}  // namespace

Result<std::string> approve_own(OwnPurpose purpose, const IncrementalAlterConfigs& request) {
    const auto is_allowed = [&](const IncrementalAlterConfigs::Resource& one) {
        return std::ranges::all_of(one.changes, [&](const ConfigChange& change) {
            return purpose_allows(purpose, one.resource, change);
        });
    };
    return approved_if(std::ranges::all_of(request.resources, is_allowed),
                       encode_incremental_alter_configs(request));
}

Result<std::string> approve_own(OwnPurpose purpose, const CreateTopics& request) {
    const auto is_allowed = [&](const CreatableTopic& topic) {
        return request.validate_only || topic.name == kCanaryTopic;
    };
    return approved_if(
        purpose == OwnPurpose::canary && std::ranges::all_of(request.topics, is_allowed),
        encode_create_topics(request));
}

Result<std::string> approve_own(OwnPurpose purpose, const CreatePartitions& request) {
    return approved_if(purpose == OwnPurpose::canary && request.topic == kCanaryTopic,
                       encode_create_partitions(request));
}

Result<std::string> approve_own(OwnPurpose purpose, const DeleteTopics& request) {
    return approved_if(purpose == OwnPurpose::canary && request.ids.empty() &&
                           request.names == std::vector<std::string>{kCanaryTopic},
                       encode_delete_topics(request));
}

Result<std::string> approve_own(OwnPurpose purpose, const AlterPartitionReassignments& request) {
    const bool is_canary = std::ranges::all_of(
        request.topics, [](const auto& topic) { return topic.name == kCanaryTopic; });
    return approved_if(
        purpose == OwnPurpose::journaled || (purpose == OwnPurpose::canary && is_canary),
        encode_alter_partition_reassignments(request));
}

}  // namespace ballast::kafka
