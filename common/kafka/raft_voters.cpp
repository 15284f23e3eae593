// Source: AddRaftVoterRequest.json, RemoveRaftVoterRequest.json and their responses of Kafka 4.4.
#include "common/kafka/raft_voters.hpp"

#include <optional>

namespace ballast::kafka {

std::string encode_add_raft_voter(const NewRaftVoter& request) {
    Writer body;
    body.compact_nullable_string(std::nullopt);  // the cluster's id: not checked
    body.timeout(request.timeout);
    body.int32(request.voter.id);
    body.uuid(request.voter.directory);
    body.compact_array(request.listeners.size());
    for (const auto& listener : request.listeners) {
        body.compact_string(listener.name);
        body.compact_string(request.host);
        body.int16(static_cast<std::int16_t>(listener.port));
        body.no_tags();
    }
    body.no_tags();
    return body.take();
}

std::string encode_remove_raft_voter(const RaftVoter& voter) {
    Writer body;
    body.compact_nullable_string(std::nullopt);
    body.int32(voter.id);
    body.uuid(voter.directory);
    body.no_tags();
    return body.take();
}

Result<void> decode_raft_voter_change(std::string_view body) {
    Reader reader(body);
    reader.int32();  // throttle time
    const auto error = reader.int16();
    const auto message = reader.compact_nullable_string().value_or("");
    reader.skip_tags();
    TRY_VOID(reader.finish("AddRaftVoter or RemoveRaftVoter"));
    return check_error(error, message);
}

}  // namespace ballast::kafka
