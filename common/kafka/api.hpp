// Which requests we speak, in which versions; request and response headers; frames.
// Source: Kafka's message schemas (clients/src/main/resources/common/message/*.json), 3.7-3.9.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/kafka/wire.hpp"

namespace ballast::kafka {

enum class ApiKey : std::int16_t {
    produce = 0,
    fetch = 1,
    list_offsets = 2,
    metadata = 3,
    offset_commit = 8,
    offset_fetch = 9,
    find_coordinator = 10,
    describe_groups = 15,
    list_groups = 16,
    sasl_handshake = 17,
    api_versions = 18,
    create_topics = 19,
    delete_topics = 20,
    delete_records = 21,
    describe_acls = 29,
    create_acls = 30,
    delete_acls = 31,
    describe_configs = 32,
    alter_replica_log_dirs = 34,
    describe_log_dirs = 35,
    sasl_authenticate = 36,
    create_partitions = 37,
    delete_groups = 42,
    elect_leaders = 43,
    incremental_alter_configs = 44,
    alter_partition_reassignments = 45,
    list_partition_reassignments = 46,
    describe_client_quotas = 48,
    alter_client_quotas = 49,
    describe_user_scram_credentials = 50,
    alter_user_scram_credentials = 51,
    end_quorum_epoch = 54,
    describe_quorum = 55,
    update_features = 57,
    describe_cluster = 60,
    describe_producers = 61,
    broker_heartbeat = 63,
    unregister_broker = 64,
    list_transactions = 66,
    consumer_group_describe = 69,
    list_config_resources = 74,
    describe_topic_partitions = 75,
    share_group_describe = 77,
    add_raft_voter = 80,
    remove_raft_voter = 81,
    streams_group_describe = 89,
    describe_share_group_offsets = 90,
    alter_share_group_offsets = 91,
    unregister_controller = 94,
};

// One row for each API that this module encodes.
struct Api {
    ApiKey key;
    std::string_view name;
    std::int16_t min_version;
    std::int16_t max_version;
    std::int16_t flexible_from;  // the first version with compact types and tags
};
std::span<const Api> apis();
const Api& find_api(ApiKey key);

struct VersionRange {
    std::int16_t key = 0;
    std::int16_t min = 0;
    std::int16_t max = 0;
    bool operator==(const VersionRange&) const = default;
};
// The highest version that both sides know. Errors: refused (code UNSUPPORTED_VERSION).
Result<std::int16_t> choose_version(ApiKey key, std::span<const VersionRange> broker);

constexpr std::size_t kMaxFrame = std::size_t{16} << 20U;

// A request without the size in front: header v1 or v2, body.
std::string encode_request(ApiKey key, std::int16_t version, std::int32_t correlation_id,
                           std::string_view client_id, std::string_view body);
// The four bytes in front of a frame of at most 2^31 - 1 bytes.
std::string encode_frame_size(std::size_t size);

// The start of every request header, for who relays a request without reading it; `key` may be one
// that is not in ApiKey.
struct RequestHead {
    std::int16_t key = 0;
    std::int16_t version = 0;
    std::int32_t correlation_id = 0;
};
// Errors: invalid (code BAD_FRAME) when the frame is shorter than that.
Result<RequestHead> decode_request_head(std::string_view frame);

// Takes the response header off a frame without its size; returns the body.
// Errors: invalid (code BAD_FRAME), also for another correlation id.
Result<std::string_view> decode_response_header(ApiKey key, std::int16_t version,
                                                std::int32_t correlation_id,
                                                std::string_view frame);
// The size in a frame's first four bytes. Errors: invalid when negative or above `most`.
Result<std::size_t> decode_frame_size(std::string_view four_bytes, std::size_t most = kMaxFrame);

// "NOT_CONTROLLER" for 41; "ERROR_999" for one that is not in the table.
std::string error_name(std::int16_t code);
// Errors: refused, with Kafka's words where it has some; the code is its name.
Result<void> check_error(std::int16_t code, const std::string& message);

}  // namespace ballast::kafka
