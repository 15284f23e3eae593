// DescribeQuorum (key 55), version 2: who keeps the metadata where there is no ZooKeeper, as the
// leader of them tells it. Any broker passes the question on.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/kafka/api.hpp"

namespace ballast::kafka {

struct QuorumReplica {
    std::int32_t id = -1;
    Uuid directory;
    std::int64_t log_end = -1;
    std::int64_t last_fetch = -1;  // milliseconds by the leader's clock; -1: not known
    // When it last had all of the leader's log, likewise.
    std::int64_t caught_up = -1;
};

struct VoterListener {
    std::string name;
    std::uint16_t port = 0;
    std::string host = {};
};

struct QuorumDescription {
    std::int16_t error = 0;
    std::string message;       // empty: none
    std::int32_t leader = -1;  // -1: none known
    std::int32_t leader_epoch = -1;
    std::int64_t high_watermark = -1;
    std::vector<QuorumReplica> voters;
    std::vector<QuorumReplica> observers;                               // all other nodes
    std::map<std::int32_t, std::vector<VoterListener>> listeners = {};  // by voter
};

// What the node follows by now: with a new disk it is told by that of before, too, for a while.
// Null: it does not follow.
const QuorumReplica* present_replica(const QuorumDescription& quorum, std::int32_t id);

// Whether it had all of the leader's log a moment before.
bool follows(const QuorumReplica& replica, const QuorumReplica& leader);

std::string encode_describe_quorum();
// The first error of the answer is the whole one's. Errors: invalid.
Result<QuorumDescription> decode_describe_quorum(std::string_view body);

// Also reads the versions 0 and 1 of Kafka before 3.9, which have no directory IDs.
Result<QuorumDescription> decode_any_describe_quorum(std::int16_t version, std::string_view body);

}  // namespace ballast::kafka
