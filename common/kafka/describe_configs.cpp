// Source: DescribeConfigsRequest.json and DescribeConfigsResponse.json of Kafka 3.9.
#include "common/kafka/describe_configs.hpp"

#include <utility>

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

namespace {

ConfigSynonym read_synonym(Reader& reader) {
    return {.name = reader.compact_string(),
            .value = reader.compact_nullable_string(),
            .source = ConfigSource{reader.int8()}};
}

ConfigEntry read_entry(Reader& reader) {
    return {.name = reader.compact_string(),
            .value = reader.compact_nullable_string(),
            .read_only = reader.boolean(),
            .source = ConfigSource{reader.int8()},
            .sensitive = reader.boolean(),
            .synonyms = read_structs(reader, 4, read_synonym),
            .type = reader.int8(),
            .documentation = reader.compact_nullable_string().value_or("")};
}

ResourceConfig read_resource(Reader& reader) {
    ResourceConfig config;
    config.error = reader.int16();
    config.message = reader.compact_nullable_string().value_or("");
    config.resource.type = ResourceType{reader.int8()};
    config.resource.name = reader.compact_string();
    config.entries = read_structs(reader, 9, read_entry);
    return config;
}

}  // namespace

std::string encode_describe_configs(const DescribeConfigs& request) {
    Writer body;
    write_structs(body, request.resources, [&](const DescribeConfigs::Resource& asked) {
        body.int8(std::to_underlying(asked.resource.type));
        body.compact_string(asked.resource.name);
        if (asked.keys) {
            body.compact_elements(*asked.keys,
                                  [&](std::string_view key) { body.compact_string(key); });
        } else {
            body.compact_array(std::nullopt);
        }
    });
    body.boolean(request.synonyms);
    body.boolean(request.documentation);
    return finish_request(body);
}

Result<std::vector<ResourceConfig>> decode_describe_configs(std::string_view body) {
    return decode_structs(body, "DescribeConfigs", 6, read_resource);
}

}  // namespace ballast::kafka
