// Source: DeleteGroupsRequest.json and DeleteGroupsResponse.json of Kafka 3.9.
#include "common/kafka/delete_groups.hpp"

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

std::string encode_delete_groups(const std::vector<std::string>& names) {
    Writer body;
    body.compact_elements(names, [&](const std::string& name) { body.compact_string(name); });
    return finish_request(body);
}

Result<std::vector<DeletedGroup>> decode_delete_groups(std::string_view body) {
    return decode_structs(body, "DeleteGroups", 4, [](Reader& from) {
        return DeletedGroup{.name = from.compact_string(), .error = from.int16()};
    });
}

}  // namespace ballast::kafka
