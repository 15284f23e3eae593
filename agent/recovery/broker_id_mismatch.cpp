// Condition: the volume of a broker says that it is another broker's.
//
// Detects: before the start, broker.id or node.id in meta.properties is not this node's; at the
// end, Kafka's own words for it.
// Safe action: HELD with the name of the owner, and looked at again, for a volume that is put
// right.
// Refuses: to write the id: Kafka would take the other broker's replicas for its own.
#include <fmt/format.h>

#include <algorithm>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/broker_end.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/broker_ids.hpp"

namespace ballast::agent {
namespace broker_id_mismatch {
namespace {

constexpr std::string_view kCode = "BROKER_ID_MISMATCH";
constexpr std::chrono::seconds kLookAgain{10};

std::optional<StartVerdict> before_start(const StartFacts& facts) {
    const auto& identity = facts.identity;
    if (!runs_kafka(identity.role)) {
        return std::nullopt;
    }
    const auto dir = std::ranges::find_if(facts.dirs, [&](const DirFacts& each) {
        return each.meta && each.meta->broker_id && *each.meta->broker_id != identity.id;
    });
    if (dir == facts.dirs.end()) {
        return std::nullopt;
    }
    const auto owner = *dir->meta->broker_id;
    const bool is_of_controller = identity.quorum.is_used() && document::is_controller_id(owner);
    const auto name =
        fmt::format("{}-{}", kRoles[is_of_controller ? Role::controller : Role::kafka].name, owner);
    const auto* const key = identity.quorum.is_used() ? "node.id" : "broker.id";
    return StartVerdict{
        .step = StartStep::hold,
        .finding = {.code = std::string(kCode),
                    .reason = fmt::format(
                        "{0} is the volume of {1} ({2} {3}), but this node is {4} ({2} {5})",
                        dir->path.string(), name, key, owner, identity.name, identity.id),
                    .next_step = fmt::format(
                        "mount the correct volumes on {} and {}; do not edit meta.properties", name,
                        identity.name)},
        .look_again = kLookAgain};
}

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    // MetaPropertiesEnsemble.verify since Kafka 3.7; KafkaServer before.
    return restart_if_refused(facts, kCode,
                              {"doesn't match previous node id", "doesn't match stored broker.id"});
}

}  // namespace
}  // namespace broker_id_mismatch

const Condition kBrokerIdMismatch{.before_start = broker_id_mismatch::before_start,
                                  .after_exit = broker_id_mismatch::after_exit};

}  // namespace ballast::agent
