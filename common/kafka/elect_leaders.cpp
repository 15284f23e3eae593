// Source: ElectLeadersRequest.json and ElectLeadersResponse.json of Kafka 3.9 (KIP-460).
#include "common/kafka/elect_leaders.hpp"

#include <utility>

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

std::string encode_elect_leaders(const ElectLeaders& request) {
    Writer body;
    body.int8(std::to_underlying(request.type));
    if (request.topics) {
        write_topic_partitions(body, *request.topics);
    } else {
        body.compact_array(std::nullopt);
    }
    body.timeout(request.timeout);
    return finish_request(body);
}

Result<ElectionResults> decode_elect_leaders(std::string_view body) {
    auto reader = begin_response(body);
    ElectionResults results;
    results.error = reader.int16();
    results.partitions = read_partition_results(reader);
    return finish_response(reader, "ElectLeaders", std::move(results));
}

}  // namespace ballast::kafka
