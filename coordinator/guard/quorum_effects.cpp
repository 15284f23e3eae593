#include "coordinator/guard/quorum_effects.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"

namespace ballast::guard {

Effects effects_of(const QuorumRecovery& change) {
    return {{.kind = EffectKind::loses_records,
             .object = "the controller quorum",
             .object_id = fmt::format("{}:{}", change.epoch, change.offset),
             .key = "voters",
             .from = join(change.lost_nodes, ","),
             .message = fmt::format("any metadata change from offset {} on is lost, such as a "
                                    "topic, an ACL, a password or a change of an ISR, and so are "
                                    "acknowledged records that only the lost brokers had",
                                    change.offset),
             .is_intended = true}};
}

Effects effects_of(const ReturnAfterRecovery& change) {
    return {{.kind = EffectKind::loses_records,
             .object = change.node,
             .object_id = std::to_string(change.epoch),
             .key = kPartitions,
             .message = fmt::format(
                 "the KRaft quorum was recovered without {}, so it may have acknowledged records "
                 "that the other brokers lack; Kafka deletes them when it starts",
                 change.node)}};
}

}  // namespace ballast::guard
