// Condition: the node's KRaft metadata log is from before the controllers moved to their other
// listener, as on the kept volume of a removed broker.
//
// Detects: exit 1 before the node served, because the voters in its log lack the listener that it
// is configured to use. Safe action: HELD after the first exit, because Kafka exits before it can
// fetch the newer voters. Refuses: to move the log by itself, as for a damaged one.
#include <fmt/format.h>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/log_text.hpp"
#include "agent/recovery/metadata_log_damaged.hpp"

namespace ballast::agent {
namespace {

std::optional<ExitVerdict> explain_outdated_metadata(const ExitFacts& facts) {
    // org.apache.kafka.raft.FollowerState and VoterSet, Kafka 4.1 to 4.4.
    if (facts.exit_code != 1 || facts.served ||
        (find_entry(facts, "Unknown endpoint for leader") == nullptr &&
         find_entry(facts, "Unable to find endpoint for voter") == nullptr)) {
        return std::nullopt;
    }
    return ExitVerdict{
        .after = AfterExit::hold,
        .finding = {.code = kMetadataOutdatedCode,
                    .reason =
                        "the node's metadata log is from before `tls.replication` changed, so "
                        "Kafka cannot find the controllers' current listener in it",
                    .next_step = fmt::format("run `ballast node replace {}`, which copies the "
                                             "metadata from the quorum's leader and keeps the "
                                             "partitions",
                                             facts.node)}};
}

}  // namespace

const Condition kMetadataLogOutdated{.after_exit = explain_outdated_metadata};

}  // namespace ballast::agent
