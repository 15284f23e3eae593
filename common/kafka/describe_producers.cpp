// Source: Kafka's DescribeProducersRequest.json and DescribeProducersResponse.json (KIP-664).
#include "common/kafka/describe_producers.hpp"

#include <algorithm>

#include "common/kafka/codec.hpp"
#include "common/kafka/outcomes.hpp"
#include "common/kafka/topic_partitions.hpp"

namespace ballast::kafka {
namespace {

void read_active_producers(Reader& reader, PartitionProducers& producers) {
    constexpr std::size_t kProducerBytes = 37;
    for_each_struct(reader, kProducerBytes, [&] {
        TransactingProducer producer;
        producer.id = reader.int64();
        producer.epoch = reader.int32();
        reader.int32();  // last sequence
        producer.last_timestamp = reader.int64();
        reader.int32();  // coordinator epoch
        producer.start_offset = reader.int64();
        ++producers.count;
        if (producer.start_offset >= 0) {
            producers.transacting.push_back(producer);
        }
    });
}

}  // namespace

std::string encode_describe_producers(const std::string& topic, std::int32_t partition) {
    Writer body;
    write_topic_partitions(body, {{.topic = topic, .partitions = {partition}}});
    return finish_request(body);
}

Result<PartitionProducers> decode_describe_producers(std::string_view body) {
    auto reader = begin_response(body);
    PartitionProducers producers;
    Result<void> accepted;
    std::size_t partitions = 0;
    read_partitions_by_topic(reader, 9, [&](const std::string& /*topic*/) {
        ++partitions;
        reader.int32();  // partition
        const auto outcome = read_outcome(reader);
        accepted = check_error(outcome.error, outcome.message);
        read_active_producers(reader, producers);
    });
    reader.skip_tags();
    if (partitions != 1) {
        reader.set_error("it does not describe exactly one partition");
    }
    TRY_VOID(reader.finish("DescribeProducers"));
    TRY_VOID(accepted);
    std::ranges::sort(producers.transacting, {}, &TransactingProducer::start_offset);
    return producers;
}

}  // namespace ballast::kafka
