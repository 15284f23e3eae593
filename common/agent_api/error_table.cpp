#include "common/agent_api/error_table.hpp"

#include <algorithm>
#include <array>

#include "common/agent_api/client_errors.hpp"
#include "common/base/text.hpp"

namespace ballast::agent_api {
namespace {

// Nodes and administrators send these, and whoever sends them reports their errors.
constexpr std::string_view kNoClientRequests =
    "AddRaftVoter AllocateProducerIds AlterIsr AlterPartition AlterPartitionReassignments "
    "AlterReplicaLogDirs AssignReplicasToDirs BeginQuorumEpoch BrokerHeartbeat "
    "BrokerRegistration ControlledShutdown ControllerRegistration DeleteShareGroupState "
    "DescribeLogDirs DescribeQuorum ElectLeaders EndQuorumEpoch Envelope FetchSnapshot "
    "IncrementalAlterConfigs InitializeShareGroupState LeaderAndIsr ListPartitionReassignments "
    "ReadShareGroupState ReadShareGroupStateSummary RemoveRaftVoter StopReplica UnregisterBroker "
    "UpdateFeatures UpdateMetadata UpdateRaftVoter Vote WriteShareGroupState WriteTxnMarkers";

struct ErrorRow {
    std::string_view errors;  // separated by blanks
    ErrorClass kind;
    std::string_view advice = {};
};

constexpr std::string_view kGeneralAdvice =
    "look for the cause with `ballast logs {node} --since 10m --level WARN`, and for this error in "
    "the logs of the applications";

using enum ErrorClass;
constexpr auto kErrorRows = std::to_array<ErrorRow>({
    {"NONE CONCURRENT_TRANSACTIONS DUPLICATE_SEQUENCE_NUMBER FETCH_SESSION_ID_NOT_FOUND "
     "FETCH_SESSION_TOPIC_ID_ERROR GROUP_ID_NOT_FOUND INVALID_FETCH_SESSION_EPOCH "
     "INVALID_SHARE_SESSION_EPOCH MEMBER_ID_REQUIRED OFFSET_MOVED_TO_TIERED_STORAGE "
     "OPERATION_NOT_ATTEMPTED REBALANCE_IN_PROGRESS RESOURCE_NOT_FOUND SECURITY_DISABLED "
     "SHARE_SESSION_NOT_FOUND STALE_MEMBER_EPOCH TOPIC_ALREADY_EXISTS TRANSACTIONAL_ID_NOT_FOUND "
     "UNKNOWN_SUBSCRIPTION_ID UNSTABLE_OFFSET_COMMIT",
     routine},
    {"BROKER_NOT_AVAILABLE FENCED_LEADER_EPOCH INCONSISTENT_TOPIC_ID INVALID_RECORD_STATE "
     "LEADER_NOT_AVAILABLE LISTENER_NOT_FOUND NETWORK_EXCEPTION NOT_CONTROLLER "
     "NOT_ENOUGH_REPLICAS_AFTER_APPEND OFFSET_NOT_AVAILABLE REPLICA_NOT_AVAILABLE "
     "REQUEST_TIMED_OUT UNKNOWN_LEADER_EPOCH",
     transient},
    {"NOT_LEADER_OR_FOLLOWER NOT_LEADER_FOR_PARTITION NOT_COORDINATOR", transient,
     "clients keep reaching the wrong broker; check that each advertised address leads to its own "
     "broker, and not to a load balancer, with `ballast doctor ADDRESS`"},
    {"UNKNOWN_TOPIC_OR_PARTITION UNKNOWN_TOPIC_ID", transient,
     "a client keeps asking for a topic that does not exist, and Kafka does not say which; compare "
     "the topics of the applications with `ballast topic list`"},
    {"COORDINATOR_NOT_AVAILABLE COORDINATOR_LOAD_IN_PROGRESS", transient,
     "run `ballast topic describe __consumer_offsets` and `ballast topic describe "
     "__transaction_state`; Kafka cannot create them with fewer brokers than their replication "
     "factor"},
    {"REBOOTSTRAP_REQUIRED", sporadic,
     "clients reach another broker than the one whose address they use; check that each advertised "
     "address leads to its own broker with `ballast doctor ADDRESS`"},
    {"OFFSET_OUT_OF_RANGE", transient,
     "a consumer keeps asking for records that do not exist; find its group with `ballast group "
     "list`, and compare its offsets with the log in `ballast group describe GROUP`"},
    {"SHARE_SESSION_LIMIT_REACHED", sporadic,
     "share consumers wait for a free session; raise group.share.max.share.sessions with `ballast "
     "apply`"},
    {"FENCED_MEMBER_EPOCH ILLEGAL_GENERATION UNKNOWN_MEMBER_ID", sporadic,
     "consumers keep being removed from their group, usually because they exceed "
     "max.poll.interval.ms; run `ballast logs {node} --since 10m --grep '[Rr]ebalance'` to see "
     "which"},
    {"FENCED_INSTANCE_ID UNRELEASED_INSTANCE_ID", sporadic,
     "two consumers have the same group.instance.id; give each its own"},
    {"INVALID_PRODUCER_EPOCH INVALID_PRODUCER_ID_MAPPING INVALID_TXN_STATE PRODUCER_FENCED "
     "TRANSACTION_ABORTABLE",
     sporadic,
     "two producers have the same transactional.id, or transactions exceed their "
     "transaction.timeout.ms; `ballast kafka transactions list` shows the IDs"},
    {"OUT_OF_ORDER_SEQUENCE_NUMBER UNKNOWN_PRODUCER_ID", transient},
    {"THROTTLING_QUOTA_EXCEEDED", sporadic,
     "a client exceeds its controller_mutation_rate; see `ballast quota list`"},
    {"NOT_ENOUGH_REPLICAS", retriable,
     "compare min.insync.replicas with the ISR in `ballast topic describe {topic}`"},
    {"KAFKA_STORAGE_ERROR UNKNOWN_SERVER_ERROR", retriable},
    {kLoginFailed, retriable,
     "run `ballast logs {node} --since 10m --grep 'Failed authentication'` for the reasons; a "
     "wrong "
     "password, an untrusted certificate and a plaintext client on a TLS port all count"},
    {kLoginMissing, retriable,
     "a client uses a SASL listener without logging in; find its address with `ballast logs {node} "
     "--since 10m --grep 'during SASL handshake'`, and give it a user"},
    {kTooManyConnections, retriable,
     "find the address with `ballast logs {node} --since 10m --grep 'Rejected connection'`, and "
     "make its clients share connections, or raise max.connections.per.ip with `ballast apply`"},
    {kRequestTooLarge, failure,
     "the broker closes the connection of each request above socket.request.max.bytes, so clients "
     "see only timeouts; raise that with `ballast apply`, or lower the producer's "
     "max.request.size"},
    {"MESSAGE_TOO_LARGE", failure,
     "make the producer's batches smaller, or run `ballast topic alter {topic} --config "
     "max.message.bytes=SIZE`"},
    {"RECORD_LIST_TOO_LARGE", failure,
     "a batch is larger than a segment; run `ballast topic alter {topic} --config "
     "segment.bytes=SIZE`"},
    {"INVALID_TIMESTAMP", failure,
     "check the producer's clock, and message.timestamp.before.max.ms and "
     "message.timestamp.after.max.ms of the topic; `ballast logs {node} --since 10m --grep "
     "InvalidTimestamp` shows the timestamps"},
    {"INVALID_RECORD", failure,
     "a compacted topic rejects records without a key, and max.decompressed.message.bytes large "
     "ones; run `ballast topic describe {topic}` to see its settings"},
    {"CLUSTER_AUTHORIZATION_FAILED GROUP_AUTHORIZATION_FAILED TOPIC_AUTHORIZATION_FAILED "
     "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
     failure,
     "run `ballast logs {node} --since 10m --grep 'is Denied'` for all denials; if the client "
     "should have that right, grant it with `ballast acl allow`"},
    {"INCONSISTENT_GROUP_PROTOCOL", failure,
     "the members of a group have no partition.assignment.strategy in common, or different kinds "
     "of applications use the same group.id; see `ballast group list`"},
    {"INVALID_SESSION_TIMEOUT", failure,
     "set the consumer's session.timeout.ms between the brokers' group.min.session.timeout.ms and "
     "group.max.session.timeout.ms"},
    {"INVALID_TRANSACTION_TIMEOUT", failure,
     "lower the producer's transaction.timeout.ms, or run `ballast apply --set "
     "kafka.config.transaction.max.timeout.ms=MILLISECONDS`"},
    {"GROUP_MAX_SIZE_REACHED", failure,
     "a group has as many members as group.max.size allows; see `ballast group list`"},
    {"INVALID_REPLICATION_FACTOR", failure,
     "a client asks for a topic with more replicas than there are brokers; lower its replication "
     "factor, or create the topic for it with `ballast topic create`"},
    {"UNSUPPORTED_SASL_MECHANISM", failure,
     "a client's sasl.mechanism is not one that its listener offers"},
    {"UNSUPPORTED_COMPRESSION_TYPE UNSUPPORTED_VERSION", failure,
     "a client is too old or too new for this broker or its records; upgrade it, or turn off the "
     "feature that it asks for"},
});

// Only settings whose names contain one of the words decide whether Kafka returns these errors.
struct CauseRow {
    std::string_view errors;
    std::string_view words;
};
constexpr auto kCauseRows = std::to_array<CauseRow>({
    {"MESSAGE_TOO_LARGE RECORD_LIST_TOO_LARGE REQUEST_TOO_LARGE", "bytes compression message"},
    {"INVALID_TIMESTAMP", "timestamp message"},
    {"INVALID_RECORD", "cleanup.policy compression message timestamp transaction"},
    {"AUTHENTICATION_FAILED AUTHENTICATION_MISSING CLUSTER_AUTHORIZATION_FAILED "
     "GROUP_AUTHORIZATION_FAILED TOPIC_AUTHORIZATION_FAILED TRANSACTIONAL_ID_AUTHORIZATION_FAILED "
     "UNSUPPORTED_SASL_MECHANISM",
     "acl auth auto.create class delegation listener principal sasl security ssl super.users"},
    {"GROUP_MAX_SIZE_REACHED INCONSISTENT_GROUP_PROTOCOL INVALID_SESSION_TIMEOUT", "group"},
    {"INVALID_TRANSACTION_TIMEOUT", "transaction"},
    {kTooManyConnections, "connection"},
});

bool has_word(std::string_view words, std::string_view word) {
    for (auto at = words.find(word); at != std::string_view::npos; at = words.find(word, at + 1)) {
        const auto end = at + word.size();
        if ((at == 0 || words[at - 1] == ' ') && (end == words.size() || words[end] == ' ')) {
            return true;
        }
    }
    return false;
}

const ErrorRow* find_error_row(std::string_view error) {
    const auto* const row = std::ranges::find_if(
        kErrorRows, [&](const ErrorRow& one) { return has_word(one.errors, error); });
    return row == kErrorRows.end() ? nullptr : row;
}

}  // namespace

ErrorClass classify_error(std::string_view request, std::string_view error) {
    // Clients find out with these errors which versions and which group protocol a broker has.
    if (has_word(kNoClientRequests, request) ||
        (request == "ApiVersions" && error != "REBOOTSTRAP_REQUIRED") ||
        (request == "ConsumerGroupDescribe" && error == "UNSUPPORTED_VERSION")) {
        return routine;
    }
    const auto* const row = find_error_row(error);
    return row == nullptr ? failure : row->kind;
}

bool is_commit(std::string_view request) {
    return has_word("EndTxn OffsetCommit TxnOffsetCommit", request);
}

bool is_of_application(std::string_view request) {
    return is_commit(request) ||
           has_word(
               "AddOffsetsToTxn AddPartitionsToTxn Connection ConsumerGroupHeartbeat Fetch "
               "FindCoordinator InitProducerId JoinGroup Metadata OffsetFetch Produce "
               "ShareFetch ShareGroupHeartbeat StreamsGroupHeartbeat SyncGroup",
               request);
}

bool can_setting_cause(std::string_view setting, std::string_view error) {
    const auto* const row = std::ranges::find_if(
        kCauseRows, [&](const CauseRow& one) { return has_word(one.errors, error); });
    return row == kCauseRows.end() ||
           std::ranges::any_of(split(row->words, ' '),
                               [&](std::string_view word) { return setting.contains(word); });
}

std::string_view advice_for_error(std::string_view error) {
    const auto* const row = find_error_row(error);
    return row == nullptr || row->advice.empty() ? kGeneralAdvice : row->advice;
}

}  // namespace ballast::agent_api
