// The request and the response of fetch.hpp, which need no decompression.
#include "common/kafka/api.hpp"
#include "common/kafka/codec.hpp"
#include "common/kafka/fetch.hpp"
#include "common/kafka/wire.hpp"

namespace ballast::kafka {

std::string encode_fetch(const PartitionOffsets& from, FetchOptions options) {
    // Kafka 3.6 and 3.7 use the longest wait as the deadline of a read from tiered storage.
    constexpr std::chrono::seconds kLongestWait{2};
    Writer body;
    body.int32(-1);  // replica ID
    body.timeout(kLongestWait);
    body.int32(0);  // fewest bytes
    body.int32(static_cast<std::int32_t>(
        std::min<std::int64_t>(options.bytes * std::ssize(from), INT32_MAX)));
    body.boolean(options.read_committed);
    body.int32(0);   // session ID
    body.int32(-1);  // session epoch
    write_structs(body, topics_in(from), [&](const TopicPartitions& topic) {
        body.compact_string(topic.topic);
        write_structs(body, topic.partitions, [&](std::int32_t partition) {
            body.int32(partition);
            body.int32(-1);  // current leader epoch
            body.int64(from.at({topic.topic, partition}));
            body.int32(-1);  // last fetched epoch
            body.int64(-1);  // log start offset
            body.int32(options.bytes);
        });
    });
    body.compact_array(0);    // forgotten topics
    body.compact_string("");  // rack
    return finish_request(body);
}

std::string encode_fetch(std::string_view topic, std::int32_t partition, std::int64_t offset,
                         FetchOptions options) {
    return encode_fetch({{{std::string(topic), partition}, offset}}, options);
}

Result<FetchedPartitions> decode_fetched_partitions(std::string_view body) {
    Reader in(body);
    FetchedPartitions all{.throttle_time = std::chrono::milliseconds(in.int32())};
    TRY_VOID(check_error(in.int16(), {}));
    in.int32();  // session ID
    read_partitions_by_topic(in, 1, [&](const std::string& topic) {
        const auto partition = in.int32();
        const auto accepted = check_error(in.int16(), {});
        FetchResponse fetched;
        in.int64();  // high watermark
        fetched.last_stable_offset = in.int64();
        in.int64();  // log start offset
        for (auto aborted = in.compact_array(1); aborted > 0; --aborted) {
            const auto producer = in.int64();
            fetched.aborted.emplace(producer, in.int64());
            in.skip_tags();
        }
        in.int32();  // preferred read replica
        fetched.batches = in.compact_nullable_view().value_or("");
        all.partitions.emplace(PartitionName{topic, partition},
                               accepted ? Result<FetchResponse>(std::move(fetched))
                                        : std::unexpected(accepted.error()));
    });
    return finish_response(in, "Fetch", std::move(all));
}

Result<FetchResponse> decode_fetch(std::string_view body) {
    TRY(auto all, decode_fetched_partitions(body));
    if (all.partitions.empty()) {
        return fail(ErrorKind::refused, "a consumer quota throttles the request; try again later");
    }
    return std::move(all.partitions.begin()->second);
}

}  // namespace ballast::kafka
