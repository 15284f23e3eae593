// Source: ListConfigResourcesRequest.json and ListConfigResourcesResponse.json of Kafka 4.4.
#include "common/kafka/list_config_resources.hpp"

#include <utility>

namespace ballast::kafka {

std::string encode_list_config_resources(ResourceType type) {
    Writer body;
    body.compact_array(1);
    body.int8(std::to_underlying(type));
    body.no_tags();
    return body.take();
}

Result<std::vector<std::string>> decode_list_config_resources(std::string_view body) {
    Reader reader(body);
    reader.int32();  // throttle time
    const auto error = reader.int16();
    auto names = reader.compact_elements(3, [](Reader& from) {
        std::string name(from.compact_string());
        from.int8();  // the type that was asked for
        from.skip_tags();
        return name;
    });
    reader.skip_tags();
    TRY_VOID(reader.finish("ListConfigResources"));
    TRY_VOID(check_error(error, ""));
    return names;
}

}  // namespace ballast::kafka
