// Source: DescribeQuorumRequest.json and DescribeQuorumResponse.json of Kafka 4.4.
#include "common/kafka/describe_quorum.hpp"

#include <utility>

#include "common/kafka/codec.hpp"
#include "common/kafka/topic_partitions.hpp"

namespace ballast::kafka {
namespace {

constexpr std::string_view kTopic = "__cluster_metadata";

QuorumReplica read_replica(Reader& reader, std::int16_t version, std::int64_t high_watermark) {
    QuorumReplica replica;
    replica.id = reader.int32();
    replica.directory = version >= 2 ? reader.uuid() : Uuid();
    replica.log_end = reader.int64();
    if (version >= 1) {
        replica.last_fetch = reader.int64();
        replica.caught_up = reader.int64();
    } else if (replica.log_end >= high_watermark) {
        replica.caught_up = 0;
    }
    return replica;
}

void read_error(Reader& reader, std::int16_t version, QuorumDescription& quorum) {
    const auto error = reader.int16();
    auto message = version < 2 ? "" : reader.compact_nullable_string().value_or("");
    if (quorum.error == 0) {
        quorum.error = error;
        quorum.message = std::move(message);
    }
}

// There is but one.
void read_partition(Reader& reader, std::int16_t version, QuorumDescription& quorum) {
    constexpr std::size_t kLeastReplica = 13;
    reader.int32();  // its index
    read_error(reader, version, quorum);
    quorum.leader = reader.int32();
    quorum.leader_epoch = reader.int32();
    quorum.high_watermark = reader.int64();
    const auto read = [&](Reader& from) {
        return read_replica(from, version, quorum.high_watermark);
    };
    quorum.voters = read_structs(reader, kLeastReplica, read);
    quorum.observers = read_structs(reader, kLeastReplica, read);
}

void read_node(Reader& reader, QuorumDescription& quorum) {
    constexpr std::size_t kLeastListener = 5;
    auto& known = quorum.listeners[reader.int32()];
    for_each_struct(reader, kLeastListener, [&] {
        auto& listener = known.emplace_back();
        listener.name = reader.compact_string();
        listener.host = reader.compact_string();
        listener.port = static_cast<std::uint16_t>(reader.int16());
    });
}

}  // namespace

const QuorumReplica* present_replica(const QuorumDescription& quorum, std::int32_t id) {
    const QuorumReplica* present = nullptr;
    for (const auto* replicas : {&quorum.voters, &quorum.observers}) {
        for (const auto& replica : *replicas) {
            if (replica.id == id &&
                (present == nullptr || replica.last_fetch > present->last_fetch)) {
                present = &replica;
            }
        }
    }
    return present;
}

bool follows(const QuorumReplica& replica, const QuorumReplica& leader) {
    // Twice controller.quorum.fetch.timeout.ms, after which a follower looks for another leader.
    constexpr std::int64_t kMostBehind = 4000;
    return replica.caught_up >= 0 && leader.caught_up - replica.caught_up < kMostBehind;
}

std::string encode_describe_quorum() {
    Writer body;
    body.compact_array(1);
    body.compact_string(kTopic);
    body.compact_array(1);
    body.int32(0);   // the partition
    body.no_tags();  // of it
    body.no_tags();  // of the topic
    return finish_request(body);
}

Result<QuorumDescription> decode_describe_quorum(std::string_view body) {
    return decode_any_describe_quorum(2, body);
}

Result<QuorumDescription> decode_any_describe_quorum(std::int16_t version, std::string_view body) {
    constexpr std::size_t kLeastPartition = 25;
    Reader reader(body);
    QuorumDescription quorum;
    read_error(reader, version, quorum);
    read_partitions_by_topic(reader, kLeastPartition, [&](const std::string& /*topic*/) {
        read_partition(reader, version, quorum);
    });
    if (version >= 2) {
        for_each_struct(reader, 6, [&] { read_node(reader, quorum); });
    }
    return finish_response(reader, "DescribeQuorum", std::move(quorum));
}

}  // namespace ballast::kafka
