#include "agent/watch/exit_inquiry.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "agent/config/server_properties.hpp"
#include "agent/config/zookeeper_config.hpp"
#include "agent/facts/checkpoint_files.hpp"
#include "agent/facts/crash_report.hpp"
#include "agent/facts/full_disk.hpp"
#include "agent/facts/log_dir.hpp"
#include "agent/facts/oom_kills.hpp"
#include "agent/facts/zookeeper_dir.hpp"
#include "agent/logs/log_reader.hpp"
#include "agent/logs/log_store.hpp"
#include "agent/node/accepted_document.hpp"
#include "agent/node/metadata_volume.hpp"
#include "agent/node/next_document.hpp"
#include "agent/recovery/checkpoint_damaged.hpp"
#include "agent/recovery/conditions.hpp"
#include "common/document/pools.hpp"

namespace ballast::agent {
namespace {

constexpr int kExitOfTerm = 143;
constexpr std::size_t kMostDamaged = 10;
constexpr std::chrono::seconds kLongestSearch{5};

std::vector<std::filesystem::path> log_dirs_of(const PreparationInputs& inputs,
                                               const Result<document::Document>& document) {
    return document && inputs.identity.role == Role::kafka
               ? log_dirs(*document, paths_of(inputs.folders, inputs.identity))
               : std::vector<std::filesystem::path>{};
}

std::int64_t largest_data_file(const PreparationInputs& inputs) {
    if (inputs.identity.role != Role::zookeeper) {
        return 0;
    }
    const auto data =
        look_at_zookeeper_data(zookeeper_data_dir(paths_of(inputs.folders, inputs.identity)));
    return std::max(data.largest_snapshot, data.largest_log);
}

// What the log dirs failed of. With many partitions a broker says it long before its last words.
std::optional<LogEntry> first_dir_failure(const PreparationInputs& inputs, WallTime since) {
    const auto matcher = LogMatcher::make(
        {.since = since, .level = LogLevel::error, .grep = "LogDirFailureChannel", .tail = {}});
    if (!matcher) {
        return std::nullopt;
    }
    LogReader reader(log_files(inputs.folders.log(), std::string(to_string(inputs.identity.role))),
                     *matcher);
    reader.give_up_at(SystemClock().steady() + kLongestSearch);
    return reader.next().value_or(std::nullopt);
}

}  // namespace

OomBaseline::OomBaseline(pid_t jvm)
    : counter_(find_oom_counter(jvm)), before_(read_oom_kills(counter_)) {}

bool OomBaseline::rose() const {
    const auto now = read_oom_kills(counter_);
    return before_ && now && *now > *before_;
}

ExitAccount account_for_exit(const PreparationInputs& inputs, const JvmExit& exit,
                             const JvmLife& life, std::deque<LogEntry> log) {
    const auto document = load_accepted(inputs.folders);
    const auto dirs = log_dirs_of(inputs, document);
    ExitFacts facts{.node = inputs.identity.name,
                    .role = inputs.identity.role,
                    .exit_code = exit.exit_code,
                    .signal = exit.signal,
                    .asked = exit.asked,
                    .served = life.served,
                    .clean_markers = clean_markers(dirs),
                    .oom_killed = life.oom.rose(),
                    .crash = read_crash_report(
                        find_crash_report(inputs.folders.log(), exit.pid, life.started_at)),
                    .largest_data_file = largest_data_file(inputs),
                    .recent = std::move(log)};
    facts.deployment = inputs.identity.deployment;
    facts.heap_pool = document ? heap_pool_of(document->kafka, inputs.identity.id) : "";
    if (!life.served && exit.signal == 0 && exit.exit_code == 1) {
        if (const auto volume = MetadataVolume::of(inputs.folders, inputs.identity)) {
            facts.damaged_metadata = volume->damaged_file();
        }
    }
    if (may_be_a_damaged_checkpoint(facts)) {
        if (auto first = first_dir_failure(inputs, life.started_at)) {
            facts.recent.push_front(*std::move(first));
        }
        // A disk that fails takes long for each file, and the next start waits for this.
        const auto until = SystemClock().steady() + kLongestSearch;
        facts.damaged_checkpoints = find_damaged_checkpoints(
            dirs, kMostDamaged, [until] { return SystemClock().steady() < until; });
    }
    ExitAccount account{.verdict = explain_exit(facts),
                        .clean = facts.exit_code == kExitOfTerm && facts.signal == 0 &&
                                 (facts.role != Role::kafka || facts.clean_markers)};
    if (account.verdict.finding.code == "DISK_FULL") {
        // Where that cannot be kept, the budget of restarts is the limit.
        (void)end_full_disk_try(inputs.folders.volume());
    }
    // Of a start that somebody broke off nothing is learnt.
    if (!life.served && !exit.asked &&
        give_up_document(inputs.folders, account.verdict).value_or(false)) {
        account.verdict.after = AfterExit::excused;
        account.verdict.finding.reason += fmt::format("; {}", agent_api::kWentBack);
    }
    return account;
}

}  // namespace ballast::agent
