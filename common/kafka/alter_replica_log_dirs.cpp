// Source: AlterReplicaLogDirsRequest.json and AlterReplicaLogDirsResponse.json of Kafka 3.9.
#include "common/kafka/alter_replica_log_dirs.hpp"

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

std::string encode_alter_replica_log_dirs(const std::vector<LogDirMoves>& moves) {
    Writer body;
    write_structs(body, moves, [&](const LogDirMoves& move) {
        body.compact_string(move.directory);
        write_topic_partitions(body, move.topics);
    });
    return finish_request(body);
}

Result<std::vector<PartitionResult>> decode_alter_replica_log_dirs(std::string_view body) {
    auto reader = begin_response(body);
    std::vector<PartitionResult> results;
    read_partitions_by_topic(reader, 7, [&](const std::string& topic) {
        PartitionResult result{.topic = topic, .message = {}};
        result.partition = reader.int32();
        result.error = reader.int16();
        results.push_back(std::move(result));
    });
    return finish_response(reader, "AlterReplicaLogDirs", std::move(results));
}

}  // namespace ballast::kafka
