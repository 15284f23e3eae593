// Condition: the log dirs of one broker belong to different brokers or clusters.
//
// Detects: before the start, meta.properties of the dirs that disagree on broker.id or cluster.id;
// at the end, Kafka's own check (up to 3.6; later ones call it by one of the two ids).
// Safe action: HELD with both sides, and looked at again.
// Refuses: to choose one of them, and to edit meta.properties.
#include <fmt/format.h>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/broker_end.hpp"

namespace ballast::agent {
namespace log_dirs_differ {
namespace {

constexpr std::string_view kCode = "LOG_DIRS_DIFFER";
constexpr std::chrono::seconds kLookAgain{10};

bool differ(const MetaProperties& one, const MetaProperties& other) {
    const bool clusters =
        !one.cluster_id.empty() && !other.cluster_id.empty() && one.cluster_id != other.cluster_id;
    return clusters || (one.broker_id && other.broker_id && *one.broker_id != *other.broker_id);
}

std::string in_words(const DirFacts& dir) {
    const auto& meta = *dir.meta;
    return fmt::format("{} belongs to broker {} of cluster {}", dir.path.string(),
                       meta.broker_id ? fmt::to_string(*meta.broker_id) : "?",
                       meta.cluster_id.empty() ? "?" : meta.cluster_id);
}

std::optional<StartVerdict> before_start(const StartFacts& facts) {
    const DirFacts* first = nullptr;
    for (const auto& dir : facts.dirs) {
        if (!dir.meta) {
            continue;
        }
        if (first == nullptr) {
            first = &dir;
        } else if (differ(*first->meta, *dir.meta)) {
            return StartVerdict{
                .step = StartStep::hold,
                .finding =
                    {.code = std::string(kCode),
                     .reason = fmt::format(
                         "the log directories do not belong to the same broker: {}, but {}",
                         in_words(*first), in_words(dir)),
                     .next_step = fmt::format(
                         "mount the volumes that belong to {} (a new, empty volume also works if "
                         "its partitions have other replicas); do not edit meta.properties",
                         facts.identity.name)},
                .look_again = kLookAgain};
        }
    }
    return std::nullopt;
}

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    return restart_if_refused(facts, kCode, {"BrokerMetadata is not consistent across log.dirs"});
}

}  // namespace
}  // namespace log_dirs_differ

const Condition kLogDirsDiffer{.before_start = log_dirs_differ::before_start,
                               .after_exit = log_dirs_differ::after_exit};

}  // namespace ballast::agent
