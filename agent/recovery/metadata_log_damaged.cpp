// Condition: a file of the node's KRaft metadata log is damaged, as a power loss can leave it.
//
// Detects: exit 1 before the node served, while such a file fails its checksums or cannot be
// parsed. Safe action: HELD after the first exit, because each start would fail in the same way.
// Refuses: to move the log by itself. A voter with an empty log can elect an outdated leader.
#include "agent/recovery/metadata_log_damaged.hpp"

#include <fmt/format.h>

#include "agent/recovery/all_conditions.hpp"

namespace ballast::agent {
namespace {

std::optional<ExitVerdict> explain_metadata_damage(const ExitFacts& facts) {
    if (facts.damaged_metadata.empty()) {
        return std::nullopt;
    }
    return ExitVerdict{.after = AfterExit::hold,
                       .finding = {.code = kMetadataDamageCode,
                                   .reason = metadata_damage_in_words(facts.damaged_metadata),
                                   .next_step = metadata_damage_remedy(facts.node)}};
}

}  // namespace

std::string metadata_damage_in_words(const std::filesystem::path& file) {
    return "the metadata log is damaged: Kafka cannot read " + file.string();
}

std::string metadata_damage_remedy(const std::string& node) {
    return fmt::format(
        "run `ballast node replace {}`, which copies the metadata from the quorum's leader and "
        "keeps the partitions. If most voters are damaged, run `ballast quorum recover` first. If "
        "no other node has a copy, restore the file from a copy of the volume",
        node);
}

const Condition kMetadataLogDamaged{.after_exit = explain_metadata_damage};

}  // namespace ballast::agent
