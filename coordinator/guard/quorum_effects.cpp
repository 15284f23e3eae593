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
                                    "topic, an ACL, a password or a change of an ISR",
                                    change.offset)}};
}

}  // namespace ballast::guard
