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
inline constexpr const char* kKeysUncertain = "MIRROR_KEYS_UNCERTAIN";
inline constexpr const char* kRetentionShorter = "MIRROR_RETENTION_SHORTER";
inline constexpr const char* kNotCopied = "MIRROR_NOT_COPIED";
inline constexpr const char* kPositionsOld = "MIRROR_POSITIONS_OLD";
inline constexpr const char* kLateWrites = "MIRROR_LATE_WRITES";
inline constexpr const char* kUnreplicated = "MIRROR_SOURCE_UNREPLICATED";
inline constexpr const char* kMirrorPaused = "MIRROR_PAUSED";
inline constexpr const char* kSpaceUnknown = "MIRROR_SPACE_UNKNOWN";
// Only a switch reports these.
inline constexpr const char* kShareGroup = "SHARE_GROUP";
inline constexpr const char* kLeftBehind = "UNREAD_RECORDS_LEFT_BEHIND";
inline constexpr const char* kPositionExpired = "POSITION_EXPIRED";
inline constexpr const char* kGroupActive = "GROUP_ACTIVE";

// Whether something of that time still describes the present.
bool is_recent(Millis time, Millis now);

// Adds one problem that names the first few subjects, unless there is none.
void add_problem(std::vector<Problem>& problems, const char* code, std::string_view text,
                 const std::vector<std::string>& subjects);

// A problem of one topic. Those with the same code and text are reported together.
struct TopicProblem {
    const char* code;
    std::string text;
    std::string topic;
    std::string subject = topic;
};
using TopicProblems = std::vector<TopicProblem>;
void add_problems(std::vector<Problem>& problems, const TopicProblems& found);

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
