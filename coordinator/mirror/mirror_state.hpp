// What a mirror stores in its topic on the target; README.md has the keys. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "coordinator/mirror/translation.hpp"

namespace ballast::mirror {

using Millis = std::int64_t;  // These count from 1970, and 0 means never.
Millis to_millis(WallTime time);
std::string time_text(Millis time);

// Errors: invalid.
Result<void> check_mirror_name(const std::string& name);
// This is also the name of MirrorMaker's group, and the prefix of its topics.
std::string state_topic(const std::string& name);
// Returns the mirror's name if this is its state topic.
std::optional<std::string> mirror_of(std::string_view topic);

struct Definition {
    std::string bootstrap;
    std::string cluster_id;
    std::string topics;  // Both patterns are regular expressions for whole names.
    std::string groups;
    std::string user = {};  // `create` gives it the ACLs for each new topic.
};

enum class Phase : std::uint8_t { copying, cutting_over, cut_over, failing_over, failed_over };
std::string_view to_string(Phase phase);
inline bool has_switched(Phase phase) {
    return phase == Phase::cut_over || phase == Phase::failed_over;
}

struct Problem {
    std::string code;
    std::string message;
};

struct Reading {
    Millis written = 0;
    Millis measured = 0;    // The lag is of this time.
    Millis translated = 0;  // The positions of all groups are at least this new.
    std::int64_t records = 0;
    std::int64_t seconds = 0;
    bool is_running = false;
    bool reaches_source = false;
    std::string failure = {};  // This is why the last measurement has failed.
    std::vector<Problem> problems = {};
};

// A topic setting that has another value while the mirror copies.
struct DeferredSetting {
    std::string during;
    std::string after;  // If it is empty, the target's default applies.
    bool operator==(const DeferredSetting&) const = default;
};
using DeferredSettings = std::map<std::string, DeferredSetting>;

struct MirroredTopic {
    std::string name;
    std::string source_id;  // It is empty if the source has no topic IDs.
    std::int64_t partitions = 0;
    std::int64_t tombstone_ms = 0;  // This is the delete.retention.ms of a compacted source topic.
    bool is_created = false;        // The mirror has created it, and lifted its timestamp limits.
    bool has_append_time = false;
    DeferredSettings deferred = {};
};

// Whether the copy has reached every tombstone before the source could remove it. It is unknown
// for what 0.3.0 has copied.
enum class Tombstones : std::uint8_t { in_time, unknown, late };

struct TopicProgress {
    struct Partition {
        std::int64_t done = 0;  // No committed record below this offset remains to be copied.
        Millis waits_since = 0;
        std::int64_t target_end = 0;
        // What was written before this time is done. 0 stands for the time of the last reading.
        Millis behind_since = 0;
        Tombstones tombstones = Tombstones::in_time;
        std::int64_t expiring = 0;  // The source's retention is about to delete what is below.
        std::int64_t expired = 0;   // It has deleted offsets below this one before they were done.
        // These two are only for a compacted topic. The retention of both clusters explains a log
        // start up to the first. The second is set once the offsets suggest a purge on the source,
        // or another writer on the target.
        std::int64_t explained_start = 0;
        bool may_differ = false;
    };
    std::vector<Partition> partitions = {};
    std::int64_t deleted = 0;  // So many offsets were deleted in another way before they were done.
    std::string doubt = {};    // This is why the copy may lack records that the source has.
    Millis began = 0;          // Nothing was copied before. It is 0 in a record of 0.3.0.
};

// The offsets of one partition at an earlier reading.
struct Checkpoint {
    std::int64_t source_end = 0;
    std::int64_t target_end = 0;
    std::int64_t copied = 0;     // MirrorMaker had stored that all below this offset is copied.
    std::int64_t untouched = 0;  // The records from this source offset on were copied only later.
};
// Each reading has an entry for each partition of the topic.
using History = std::map<Millis, std::vector<Checkpoint>>;

using Positions = std::map<std::int32_t, Position>;
// The keys are the group and the ID of the target topic.
using GroupPositions = std::map<std::string, std::map<std::string, Positions>>;

struct MirrorState {
    std::string name;
    Definition definition = {};
    Phase phase = Phase::copying;
    Millis phase_since = 0;
    Reading reading = {};
    std::map<std::string, MirroredTopic> topics = {};  // The key is the ID of the target topic.
    std::map<std::string, TopicProgress> progress = {};
    std::map<std::string, History> history = {};
    GroupPositions groups = {};
    std::set<std::string> share_groups = {};  // These of `groups` are share groups.
    GroupPositions given = {};
    std::set<std::string> lost_topics = {};  // The cutover has accepted a loss in these.
};

// The values of a compacted topic by their keys. An empty value is a tombstone.
using Records = std::map<std::string, std::string>;

// Errors: not_found, invalid.
Result<MirrorState> parse_state(const std::string& name, const Records& records);
// A cutover that was killed cannot take its phase back, so that phase ends by itself.
void end_abandoned_cutover(MirrorState& state, Millis now);
std::int32_t partition_of_key(std::string_view key);

void put(Records& records, const Definition& definition);
void put(Records& records, Phase phase, Millis since);
void put(Records& records, const Reading& reading);
void put(Records& records, const std::string& id, const MirroredTopic& topic);
void put(Records& records, const std::string& id, const TopicProgress& progress);
// What `stored` has of this topic's history, and `history` lacks, is removed.
void put(Records& records, const std::string& id, const History& history, const Records& stored);
void put_lost_topics(Records& records, const std::set<std::string>& topics);
// It replaces the positions of all groups that `earlier` has.
void put_positions(Records& records, const GroupPositions& groups,
                   const std::set<std::string>& share_groups, const GroupPositions& earlier);
// `kind` is "group", "share" or "given". What `earlier` has and `groups` lacks is removed.
void put(Records& records, const char* kind, const GroupPositions& groups,
         const GroupPositions& earlier);

}  // namespace ballast::mirror
