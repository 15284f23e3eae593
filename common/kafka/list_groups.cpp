// Source: ListGroupsRequest.json and ListGroupsResponse.json of Kafka 3.9 (KIP-518).
#include "common/kafka/list_groups.hpp"

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

std::string encode_list_groups(const std::vector<std::string>& states) {
    Writer body;
    body.compact_elements(states, [&](const std::string& state) { body.compact_string(state); });
    return finish_request(body);
}

Result<ListedGroups> decode_list_groups(std::string_view body) {
    auto reader = begin_response(body);
    ListedGroups listed;
    listed.error = reader.int16();
    listed.groups = read_structs(reader, 4, [](Reader& group) {
        return ListedGroup{.name = group.compact_string(),
                           .protocol_type = group.compact_string(),
                           .state = group.compact_string()};
    });
    return finish_response(reader, "ListGroups", std::move(listed));
}

}  // namespace ballast::kafka
