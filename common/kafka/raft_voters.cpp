// Source: AddRaftVoterRequest.json, RemoveRaftVoterRequest.json and their responses of Kafka 4.4.
#include "common/kafka/raft_voters.hpp"

#include <optional>

#include "common/kafka/codec.hpp"

namespace ballast::kafka {

std::string encode_add_raft_voter(const NewRaftVoter& request) {
    Writer body;
    body.compact_nullable_string(std::nullopt);  // the cluster's id: not checked
    body.timeout(request.timeout);
    body.int32(request.voter.id);
    body.uuid(request.voter.directory);
    write_structs(body, request.listeners, [&](const auto& listener) {
        body.compact_string(listener.name);
        body.compact_string(request.host);
        body.int16(static_cast<std::int16_t>(listener.port));
    });
    return finish_request(body);
}

std::string encode_remove_raft_voter(const RaftVoter& voter) {
    Writer body;
    body.compact_nullable_string(std::nullopt);
    body.int32(voter.id);
    body.uuid(voter.directory);
    return finish_request(body);
}

Result<void> decode_raft_voter_change(std::string_view body) {
    auto reader = begin_response(body);
    const auto error = reader.int16();
    const auto message = reader.compact_nullable_string().value_or("");
    TRY_VOID(finish_response(reader, "AddRaftVoter or RemoveRaftVoter"));
    return check_error(error, message);
}

}  // namespace ballast::kafka
