// Source: Kafka's DeleteRecordsRequest.json and DeleteRecordsResponse.json.
#include "common/kafka/delete_records.hpp"

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

std::string encode_delete_records(std::string_view topic,
                                  const std::map<std::int32_t, std::int64_t>& offsets,
                                  std::chrono::milliseconds timeout) {
    Writer body;
    body.compact_array(1);
    body.compact_string(topic);
    write_structs(body, offsets, [&](const auto& entry) {
        body.int32(entry.first);
        body.int64(entry.second);
    });
    body.no_tags();
    body.timeout(timeout);
    return finish_request(body);
}

Result<std::vector<PartitionResult>> decode_delete_records(std::string_view body) {
    auto reader = begin_response(body);
    std::vector<PartitionResult> results;
    read_partitions_by_topic(reader, 15, [&](const std::string& topic) {
        auto& result = results.emplace_back();
        result.topic = topic;
        result.partition = reader.int32();
        reader.int64();  // low watermark
        result.error = reader.int16();
    });
    return finish_response(reader, "DeleteRecords", std::move(results));
}

}  // namespace ballast::kafka
