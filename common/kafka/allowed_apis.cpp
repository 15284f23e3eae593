#include "common/kafka/allowed_apis.hpp"

#include <algorithm>
#include <array>

#include "common/kafka/mirror_topic_name.hpp"
#include "common/kafka/wire.hpp"

namespace ballast {
namespace {

using enum kafka::ApiKey;

struct AllowedApi {
    kafka::ApiKey key;
    RelayRight right;
};

constexpr std::array kAllowed{
    AllowedApi{metadata, RelayRight::reads},
    AllowedApi{api_versions, RelayRight::reads},
    AllowedApi{describe_configs, RelayRight::reads},
    AllowedApi{list_config_resources, RelayRight::reads},
    AllowedApi{describe_log_dirs, RelayRight::reads},
    AllowedApi{list_partition_reassignments, RelayRight::reads},
    AllowedApi{describe_cluster, RelayRight::reads},
    AllowedApi{describe_quorum, RelayRight::reads},
    AllowedApi{describe_topic_partitions, RelayRight::reads},
    AllowedApi{describe_client_quotas, RelayRight::reads},
    AllowedApi{describe_acls, RelayRight::reads},
    AllowedApi{describe_user_scram_credentials, RelayRight::reads},
    AllowedApi{list_groups, RelayRight::reads},
    AllowedApi{describe_groups, RelayRight::reads},
    AllowedApi{consumer_group_describe, RelayRight::reads},
    AllowedApi{share_group_describe, RelayRight::reads},
    AllowedApi{streams_group_describe, RelayRight::reads},
    AllowedApi{describe_share_group_offsets, RelayRight::reads},
    AllowedApi{offset_fetch, RelayRight::reads},
    AllowedApi{list_offsets, RelayRight::reads},
    AllowedApi{describe_producers, RelayRight::reads},
    AllowedApi{list_transactions, RelayRight::reads},
    AllowedApi{find_coordinator, RelayRight::changes},  // It may create the offsets topic.
    AllowedApi{offset_commit, RelayRight::changes},
    AllowedApi{alter_share_group_offsets, RelayRight::changes},
    AllowedApi{delete_groups, RelayRight::changes},
    AllowedApi{create_topics, RelayRight::changes},
    AllowedApi{create_partitions, RelayRight::changes},
    AllowedApi{delete_topics, RelayRight::changes},
    AllowedApi{delete_records, RelayRight::changes},
    AllowedApi{elect_leaders, RelayRight::changes},
    AllowedApi{incremental_alter_configs, RelayRight::changes},
    AllowedApi{alter_client_quotas, RelayRight::changes},
    AllowedApi{create_acls, RelayRight::changes},
    AllowedApi{alter_user_scram_credentials, RelayRight::changes},
    AllowedApi{delete_acls, RelayRight::changes},
    AllowedApi{alter_partition_reassignments, RelayRight::changes},
    AllowedApi{alter_replica_log_dirs, RelayRight::changes},
    AllowedApi{update_features, RelayRight::changes},
    AllowedApi{unregister_broker, RelayRight::changes},
    AllowedApi{unregister_controller, RelayRight::changes},
    AllowedApi{add_raft_voter, RelayRight::changes},
    AllowedApi{remove_raft_voter, RelayRight::changes},
};

// A broker may make a topic that a Metadata request names (auto.create.topics.enable), unless the
// request says that it must not (from version 4 on).
bool may_create_topics(const kafka::RequestHead& head, std::string_view frame) {
    constexpr int kSaysSo = 4;
    constexpr int kHasIds = 10;
    kafka::Reader reader(frame.substr(8));  // behind the head
    reader.nullable_string();               // client id
    const bool flexible = head.version >= kafka::find_api(metadata).flexible_from;
    if (flexible) {
        reader.skip_tags();
    }
    const auto topics = flexible ? reader.compact_array(2) : reader.array(2);
    for (std::size_t i = 0; i < topics && !reader.failed(); ++i) {
        if (!flexible) {
            reader.string();
            continue;
        }
        if (head.version >= kHasIds) {
            reader.uuid();
        }
        reader.compact_nullable_view();
        reader.skip_tags();
    }
    const bool may = topics > 0 && (head.version < kSaysSo || reader.boolean());
    return may || reader.failed();
}

// A Fetch with a replica ID would tell the leader that this follower has the records.
bool is_consumer_fetch(const kafka::RequestHead& head, std::string_view frame) {
    constexpr int kFetchVersion = 12;
    kafka::Reader reader(frame.substr(8));
    reader.nullable_string();  // client id
    reader.skip_tags();
    return head.version == kFetchVersion && reader.int32() == -1;
}

// No other topic can be written through an agent.
bool writes_mirror_state(const kafka::RequestHead& head, std::string_view frame) {
    constexpr int kProduceVersion = 9;
    kafka::Reader reader(frame.substr(8));
    reader.nullable_string();  // client id
    reader.skip_tags();
    reader.compact_nullable_view();  // transactional ID
    reader.raw(2 + 4);               // acks and timeout
    return head.version == kProduceVersion && reader.compact_array(1) == 1 &&
           reader.compact_string().starts_with(kafka::kMirrorTopics);
}

}  // namespace

RelayRight right_of(const kafka::RequestHead& head, std::string_view frame) {
    if (kafka::ApiKey{head.key} == fetch) {
        return is_consumer_fetch(head, frame) ? RelayRight::reads_records : RelayRight::none;
    }
    if (kafka::ApiKey{head.key} == produce) {
        return writes_mirror_state(head, frame) ? RelayRight::changes : RelayRight::none;
    }
    const auto* const found =
        std::ranges::find(kAllowed, kafka::ApiKey{head.key}, &AllowedApi::key);
    if (found == kAllowed.end()) {
        return RelayRight::none;
    }
    const bool may_create = found->key == metadata && may_create_topics(head, frame);
    return may_create ? RelayRight::changes : found->right;
}

}  // namespace ballast
