// Source: OffsetCommitRequest.json and OffsetCommitResponse.json of Kafka 3.9.
#include "common/kafka/offset_commit.hpp"

#include <algorithm>
#include <span>

#include "common/kafka/codec.hpp"
#include "common/kafka/topic_partitions.hpp"

namespace ballast::kafka {

std::string encode_offset_commit(const std::string& group, const std::vector<NewOffset>& offsets) {
    std::vector<std::span<const NewOffset>> topics;
    for (std::span rest(offsets); !rest.empty(); rest = rest.subspan(topics.back().size())) {
        const auto next = std::ranges::find_if(
            rest, [&](const NewOffset& offset) { return offset.topic != rest.front().topic; });
        topics.push_back(rest.first(static_cast<std::size_t>(next - rest.begin())));
    }
    Writer body;
    body.compact_string(group);
    body.int32(-1);                              // no generation
    body.compact_string("");                     // no member
    body.compact_nullable_string(std::nullopt);  // nor a static one
    write_structs(body, topics, [&](std::span<const NewOffset> topic) {
        body.compact_string(topic.front().topic);
        write_structs(body, topic, [&](const NewOffset& offset) {
            body.int32(offset.partition);
            body.int64(offset.offset);
            body.int32(-1);  // of whatever leader's epoch
            body.compact_nullable_string("");
        });
    });
    return finish_request(body);
}

Result<std::vector<OffsetCommitted>> decode_offset_commit(std::string_view body) {
    auto reader = begin_response(body);
    std::vector<OffsetCommitted> results;
    read_partitions_by_topic(reader, 7, [&](const std::string& topic) {
        OffsetCommitted& result = results.emplace_back();
        result.topic = topic;
        result.partition = reader.int32();
        result.error = reader.int16();
    });
    return finish_response(reader, "OffsetCommit", std::move(results));
}

}  // namespace ballast::kafka
