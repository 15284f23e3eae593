// Source: IncrementalAlterConfigsRequest.json and IncrementalAlterConfigsResponse.json of
// Kafka 3.9.
#include "common/kafka/incremental_alter_configs.hpp"

#include <utility>

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

namespace {

AlterConfigsResult read_result(Reader& reader) {
    AlterConfigsResult result;
    result.error = reader.int16();
    result.message = reader.compact_nullable_string().value_or("");
    result.resource.type = ResourceType{reader.int8()};
    result.resource.name = reader.compact_string();
    return result;
}

}  // namespace

std::string encode_incremental_alter_configs(const IncrementalAlterConfigs& request) {
    Writer body;
    write_structs(body, request.resources, [&](const IncrementalAlterConfigs::Resource& altered) {
        body.int8(std::to_underlying(altered.resource.type));
        body.compact_string(altered.resource.name);
        write_structs(body, altered.changes, [&](const ConfigChange& change) {
            body.compact_string(change.name);
            body.int8(std::to_underlying(change.operation));
            if (change.operation == ConfigOperation::remove) {
                body.compact_nullable_string(std::nullopt);
            } else {
                body.compact_string(change.value);
            }
        });
    });
    body.boolean(request.validate_only);
    return finish_request(body);
}

Result<std::vector<AlterConfigsResult>> decode_incremental_alter_configs(std::string_view body) {
    return decode_structs(body, "IncrementalAlterConfigs", 6, read_result);
}

}  // namespace ballast::kafka
