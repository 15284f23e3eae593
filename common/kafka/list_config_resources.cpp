// Source: ListConfigResourcesRequest.json and ListConfigResourcesResponse.json of Kafka 4.4.
#include "common/kafka/list_config_resources.hpp"

#include <utility>

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

std::string encode_list_config_resources(ResourceType type) {
    Writer body;
    body.compact_array(1);
    body.int8(std::to_underlying(type));
    return finish_request(body);
}

Result<std::vector<std::string>> decode_list_config_resources(std::string_view body) {
    auto reader = begin_response(body);
    const auto error = reader.int16();
    auto names = read_structs(reader, 3, [](Reader& from) {
        std::string name(from.compact_string());
        from.int8();  // the type that was asked for
        return name;
    });
    TRY_VOID(finish_response(reader, "ListConfigResources"));
    TRY_VOID(check_error(error, ""));
    return names;
}

}  // namespace ballast::kafka
