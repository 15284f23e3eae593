// Source: FindCoordinatorRequest.json and FindCoordinatorResponse.json of Kafka 4.4.
#include "common/kafka/find_coordinator.hpp"

#include "common/kafka/codec.hpp"
#include "common/kafka/outcomes.hpp"

namespace ballast::kafka {

std::string encode_find_coordinator(std::string_view group) {
    Writer body;
    body.compact_string(group);
    body.int8(0);  // The key is a group ID.
    return finish_request(body);
}

Result<std::int32_t> decode_find_coordinator(std::string_view body) {
    auto reader = begin_response(body);
    const auto outcome = read_outcome(reader);
    const auto broker = reader.int32();
    reader.compact_string();  // host
    reader.int32();           // port
    TRY_VOID(finish_response(reader, "FindCoordinator"));
    TRY_VOID(check_error(outcome.error, outcome.message));
    return broker;
}

}  // namespace ballast::kafka
