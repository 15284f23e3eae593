// Source: DescribeQuorumRequest.json and DescribeQuorumResponse.json of Kafka 4.4.
#include "common/kafka/describe_quorum.hpp"

#include <optional>
#include <utility>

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
    reader.skip_tags();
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
    quorum.voters = reader.compact_elements(kLeastReplica, read);
    quorum.observers = reader.compact_elements(kLeastReplica, read);
    reader.skip_tags();
}

void read_node(Reader& reader, QuorumDescription& quorum) {
    constexpr std::size_t kLeastListener = 5;
    auto& known = quorum.listeners[reader.int32()];
    const auto listeners = reader.compact_array(kLeastListener);
    for (std::size_t i = 0; i < listeners && !reader.failed(); ++i) {
        auto& listener = known.emplace_back();
        listener.name = reader.compact_string();
        reader.compact_string();  // host
        listener.port = static_cast<std::uint16_t>(reader.int16());
        reader.skip_tags();
    }
    reader.skip_tags();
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
    body.no_tags();
    return body.take();
}

Result<QuorumDescription> decode_describe_quorum(std::string_view body) {
    return decode_any_describe_quorum(2, body);
}

Result<QuorumDescription> decode_any_describe_quorum(std::int16_t version, std::string_view body) {
    constexpr std::size_t kLeastPartition = 25;
    Reader reader(body);
    QuorumDescription quorum;
    read_error(reader, version, quorum);
    const auto topics = reader.compact_array(3);
    for (std::size_t i = 0; i < topics && !reader.failed(); ++i) {
        reader.compact_string();
        const auto partitions = reader.compact_array(kLeastPartition);
        for (std::size_t k = 0; k < partitions && !reader.failed(); ++k) {
            read_partition(reader, version, quorum);
        }
        reader.skip_tags();
    }
    const auto nodes = version < 2 ? 0 : reader.compact_array(6);
    for (std::size_t i = 0; i < nodes && !reader.failed(); ++i) {
        read_node(reader, quorum);
    }
    reader.skip_tags();
    TRY_VOID(reader.finish("DescribeQuorum"));
    return quorum;
}

}  // namespace ballast::kafka
