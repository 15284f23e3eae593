#include "common/kafka/broker_fence.hpp"

#include "common/kafka/api.hpp"
#include "common/kafka/codec.hpp"
#include "common/kafka/metadata_log.hpp"
#include "common/kafka/wire.hpp"

namespace ballast::kafka {

// Source: RegisterBrokerRecord.json of Kafka 4.4.
Result<std::optional<BrokerRegistration>> find_registration(std::string_view batch,
                                                            std::int32_t broker) {
    std::optional<BrokerRegistration> found;
    TRY_VOID(for_each_metadata_record(batch, [&](MetadataRecord type, std::uint32_t version,
                                                 Reader& fields) {
        if (type != MetadataRecord::register_broker || fields.int32() != broker) {
            return;
        }
        if (version >= 2) {
            fields.boolean();  // whether it is migrating from ZooKeeper
        }
        fields.uuid();  // incarnation ID
        found = {.epoch = fields.int64(), .hosts = read_structs(fields, 7, [](Reader& listener) {
                                              listener.compact_string();  // name
                                              auto host = listener.compact_string();
                                              listener.int16();  // port
                                              listener.int16();  // security protocol
                                              return host;
                                          })};
    }));
    return found;
}

std::string encode_fence_broker(std::int32_t broker, std::int64_t epoch) {
    Writer body;
    body.int32(broker);
    body.int64(epoch);
    body.int64(-1);       // metadata offset
    body.boolean(true);   // want fence
    body.boolean(false);  // want shutdown
    return finish_request(body);
}

Result<bool> decode_fence_broker(std::string_view body) {
    auto reader = begin_response(body);
    const auto error = reader.int16();
    reader.boolean();  // is caught up
    const bool is_fenced = reader.boolean();
    reader.boolean();  // should shut down
    TRY_VOID(finish_response(reader, "BrokerHeartbeat"));
    TRY_VOID(check_error(error, {}));
    return is_fenced;
}

}  // namespace ballast::kafka
