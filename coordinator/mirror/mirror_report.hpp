// What `mirror status`, `health` and the metrics say about a mirror. Pure.
#pragma once

#include "coordinator/mirror/mirror_state.hpp"

namespace ballast::mirror {

inline constexpr const char* kMirrorStopped = "MIRROR_STOPPED";
inline constexpr const char* kMirrorStalled = "MIRROR_STALLED";
inline constexpr const char* kLagUnknown = "MIRROR_LAG_UNKNOWN";
inline constexpr const char* kTopicRecreated = "MIRROR_TOPIC_RECREATED";
inline constexpr const char* kRecordsLost = "MIRROR_RECORDS_LOST";
inline constexpr const char* kCopyIncomplete = "MIRROR_COPY_INCOMPLETE";
inline constexpr const char* kRetentionShorter = "MIRROR_RETENTION_SHORTER";
inline constexpr const char* kNotCopied = "MIRROR_NOT_COPIED";
inline constexpr const char* kPositionsOld = "MIRROR_POSITIONS_OLD";
inline constexpr const char* kLateWrites = "MIRROR_LATE_WRITES";

// Whether something of that time still describes the present.
bool is_recent(Millis time, Millis now);

// Adds one problem that names the first few subjects, unless there is none.
void add_problem(std::vector<Problem>& problems, const char* code, std::string_view text,
                 const std::vector<std::string>& subjects);

struct MirrorReport {
    std::string name;
    Phase phase = Phase::copying;
    Reading reading = {};
    bool is_lag_known = false;
    std::string summary = {};
    std::vector<Problem> problems = {};
};
MirrorReport report_on(const MirrorState& state, Millis now);
// For a mirror whose state cannot be read.
MirrorReport unreadable_report(const std::string& name, const Error& error);
// It is empty if the problem's message says what to do.
std::string next_step_for(const Problem& problem, const std::string& name);

// The lines that say what a failover may lose and repeat. Errors: refused.
Result<std::vector<std::string>> failover_consequences(const MirrorState& state, Millis now);

std::string mirror_metrics(const std::vector<MirrorReport>& reports);

}  // namespace ballast::mirror
