// EndQuorumEpoch (key 54), version 0. With it, the active controller tells the other voters that
// it resigns, so that they elect a successor without waiting for their fetch timeout.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "common/kafka/exchange.hpp"

namespace ballast::kafka {

struct QuorumLeader {
    std::int32_t id = -1;
    std::int32_t epoch = -1;

    bool operator==(const QuorumLeader&) const = default;
};

// Returns the leader that the voter knows, also if the request had an older epoch. Errors: invalid;
// refused, with Kafka's code.
Result<QuorumLeader> decode_end_quorum_epoch(std::string_view body);

// Resigns in the name of a leader whose process has ended. A restarted controller never leads the
// same epoch again, so this cannot affect a live leader. Only voters that still follow exactly this
// leader and epoch are told. Returns their number.
boost::asio::awaitable<int> resign_for(QuorumLeader dead, std::string cluster_id,
                                       std::map<std::int32_t, Exchange*> voters, CallLimit limit);

}  // namespace ballast::kafka
