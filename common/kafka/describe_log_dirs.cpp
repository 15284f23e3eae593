// Source: DescribeLogDirsRequest.json and DescribeLogDirsResponse.json of Kafka 4.4.
#include "common/kafka/describe_log_dirs.hpp"

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

namespace {

LogDirPartition read_log_dir_partition(Reader& reader) {
    return {.index = reader.int32(),
            .bytes = reader.int64(),
            .offset_lag = reader.int64(),
            .future = reader.boolean()};
}

LogDir::Topic read_log_dir_topic(Reader& reader) {
    return {.name = reader.compact_string(),
            .partitions = read_structs(reader, 22, read_log_dir_partition)};
}

LogDir read_log_dir(Reader& reader, std::int16_t version) {
    LogDir directory;
    directory.error = reader.int16();
    directory.path = reader.compact_string();
    directory.topics = read_structs(reader, 3, read_log_dir_topic);
    if (version >= 4) {
        directory.total_bytes = reader.int64();
        directory.usable_bytes = reader.int64();
    }
    if (version >= 5) {
        directory.is_cordoned = reader.boolean();
    }
    return directory;
}

}  // namespace

std::string encode_describe_log_dirs(const std::optional<std::vector<TopicPartitions>>& topics) {
    Writer body;
    if (topics) {
        write_topic_partitions(body, *topics);
    } else {
        body.compact_array(std::nullopt);
    }
    return finish_request(body);
}

Result<LogDirs> decode_describe_log_dirs(std::int16_t version, std::string_view body) {
    auto reader = begin_response(body);
    LogDirs dirs;
    if (version >= 3) {
        dirs.error = reader.int16();
    }
    dirs.directories = read_structs(
        reader, 5, [version](Reader& directory) { return read_log_dir(directory, version); });
    return finish_response(reader, "DescribeLogDirs", std::move(dirs));
}

}  // namespace ballast::kafka
