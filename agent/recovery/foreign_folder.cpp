// Condition: a log dir holds a folder that is no partition's.
//
// Detects: before the start, a folder whose name Kafka cannot read as TOPIC-NUMBER: lost+found
// where a whole file system is the log dir, .snapshot, a copy that somebody made. At the end,
// Kafka's own words.
// Safe action: HELD, and looked at again; Kafka ends over such a folder at each start.
// Refuses: to move or delete it: it is not ours.
#include <fmt/format.h>

#include <algorithm>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/broker_end.hpp"
#include "agent/recovery/log_text.hpp"
#include "common/base/first_few.hpp"

namespace ballast::agent {
namespace foreign_folder {
namespace {

constexpr std::string_view kCode = "FOREIGN_FOLDER";
constexpr std::chrono::seconds kLookAgain{5};
constexpr std::size_t kMostNames = 3;

// Kafka leaves out a dir where it cannot write or whose meta.properties it cannot read.
bool is_in_the_way(const DirFacts& dir) {
    return !dir.foreign_folders.empty() && dir.write_error.empty() && dir.meta_error.empty();
}

std::string remedy(std::string_view dir) {
    return fmt::format(
        "move it out of {} (you can delete an empty lost+found; fsck recreates it), or mount the "
        "file system one level higher, so that the log directory is a subdirectory of the mount "
        "point",
        dir);
}

std::optional<StartVerdict> before_start(const StartFacts& facts) {
    const auto dir = std::ranges::find_if(facts.dirs, is_in_the_way);
    if (facts.identity.role != Role::kafka || dir == facts.dirs.end()) {
        return std::nullopt;
    }
    const auto path = dir->path.string();
    return StartVerdict{
        .step = StartStep::hold,
        .finding = {.code = std::string(kCode),
                    .reason = fmt::format("the log directory {} contains {}; Kafka does not start "
                                          "while it contains a directory that is not a partition",
                                          path, first_few(dir->foreign_folders, kMostNames)),
                    .next_step = remedy(path) + "; the node then starts automatically"},
        .look_again = kLookAgain};
}

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    // kafka.log.LocalLog.parseTopicPartitionName.
    constexpr std::string_view kRefused = "is not in the form of topic-partition";
    const auto* entry = startup_failure_saying(facts, kRefused);
    if (entry == nullptr) {
        return std::nullopt;
    }
    return ExitVerdict{
        .after = AfterExit::hold,
        .finding = {.code = std::string(kCode),
                    .reason = sentence_with(*entry, kRefused),
                    .next_step = fmt::format("{}; then run `ballast node start {}`",
                                             remedy("the log directory"), facts.node)}};
}

}  // namespace
}  // namespace foreign_folder

const Condition kForeignFolder{.before_start = foreign_folder::before_start,
                               .after_exit = foreign_folder::after_exit};

}  // namespace ballast::agent
