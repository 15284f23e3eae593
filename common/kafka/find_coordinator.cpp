// Source: FindCoordinatorRequest.json and FindCoordinatorResponse.json of Kafka 4.4.
#include "common/kafka/find_coordinator.hpp"

#include "common/kafka/outcomes.hpp"

namespace ballast::kafka {

std::string encode_find_coordinator(std::string_view group) {
    Writer body;
    body.compact_string(group);
    body.int8(0);  // The key is a group ID.
    body.no_tags();
    return body.take();
}

Result<std::int32_t> decode_find_coordinator(std::string_view body) {
    Reader reader(body);
    reader.int32();  // throttle time
    const auto outcome = read_outcome(reader);
    const auto broker = reader.int32();
    reader.compact_string();  // host
    reader.int32();           // port
    reader.skip_tags();
    TRY_VOID(reader.finish("FindCoordinator"));
    TRY_VOID(check_error(outcome.error, outcome.message));
    return broker;
}

}  // namespace ballast::kafka
