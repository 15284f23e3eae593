#include "common/kafka/end_quorum_epoch.hpp"

#include <vector>

#include "common/kafka/api.hpp"
#include "common/kafka/wire.hpp"

namespace ballast::kafka {
namespace {

std::string encode_end_quorum_epoch(std::string_view cluster_id, QuorumLeader leader,
                                    const std::vector<std::int32_t>& successors) {
    Writer body;
    body.string(cluster_id);
    body.int32(1);  // topics
    body.string("__cluster_metadata");
    body.int32(1);  // partitions
    body.int32(0);  // partition index
    body.int32(leader.id);
    body.int32(leader.epoch);
    body.int32(static_cast<std::int32_t>(successors.size()));
    for (const auto id : successors) {
        body.int32(id);
    }
    return body.take();
}

}  // namespace

Result<QuorumLeader> decode_end_quorum_epoch(std::string_view body) {
    constexpr std::int16_t kFencedLeaderEpoch = 74;
    Reader reader(body);
    TRY_VOID(check_error(reader.int16(), {}));
    const auto topics = reader.int32();
    reader.string();
    if (const auto partitions = reader.int32(); topics != 1 || partitions != 1) {
        reader.set_error("it must have exactly one partition");
    }
    reader.int32();  // partition index
    const auto error = reader.int16();
    const QuorumLeader leader{.id = reader.int32(), .epoch = reader.int32()};
    TRY_VOID(reader.finish("EndQuorumEpoch"));
    if (error != kFencedLeaderEpoch) {
        TRY_VOID(check_error(error, {}));
    }
    return leader;
}

boost::asio::awaitable<int> resign_for(QuorumLeader dead, std::string cluster_id,
                                       std::map<std::int32_t, Exchange*> voters, CallLimit limit) {
    // A voter would adopt a higher epoch than its own, so it is first asked with one that it must
    // refuse. The refusal names its leader.
    const auto question = encode_end_quorum_epoch(cluster_id, {.id = dead.id, .epoch = -1}, {});
    std::vector<std::int32_t> followers;
    for (const auto& [id, voter] : voters) {
        const auto known =
            co_await voter->ask(ApiKey::end_quorum_epoch, question, decode_end_quorum_epoch, limit);
        if (known && *known == dead) {
            followers.push_back(id);
        }
    }
    const auto resignation = encode_end_quorum_epoch(cluster_id, dead, followers);
    int told = 0;
    for (const auto id : followers) {
        const auto answer = co_await voters.at(id)->ask(ApiKey::end_quorum_epoch, resignation,
                                                        decode_end_quorum_epoch, limit);
        told += answer ? 1 : 0;
    }
    co_return told;
}

}  // namespace ballast::kafka
