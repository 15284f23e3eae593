// AddRaftVoter (key 80) and RemoveRaftVoter (key 81), version 0: who votes on the metadata, without
// ZooKeeper. One change at a time; any broker hands it on.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/api.hpp"
#include "common/kafka/describe_quorum.hpp"

namespace ballast::kafka {

struct RaftVoter {
    std::int32_t id = 0;
    Uuid directory;
};

struct NewRaftVoter {
    RaftVoter voter;
    std::string host;
    std::vector<VoterListener> listeners;  // They must include the one on which the leader sends.
    std::chrono::milliseconds timeout{0};
};

std::string encode_add_raft_voter(const NewRaftVoter& request);
std::string encode_remove_raft_voter(const RaftVoter& voter);
// Of both. Errors: invalid; refused, with Kafka's words.
Result<void> decode_raft_voter_change(std::string_view body);

}  // namespace ballast::kafka
