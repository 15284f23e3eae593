// What a mirror stores in its topic on the target; README.md has the keys. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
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

struct MirroredTopic {
    std::string name;
    std::string source_id;  // It is empty if the source has no topic IDs.
    std::int64_t partitions = 0;
    std::int64_t tombstone_ms = 0;  // This is the delete.retention.ms of a compacted source topic.
    bool is_created = false;        // The mirror has created it, and lifted its timestamp limits.
    bool has_append_time = false;
};

struct TopicProgress {
    struct Partition {
        std::int64_t done = 0;  // No committed record below this offset remains to be copied.
        Millis waits_since = 0;
        std::int64_t target_end = 0;
    };
    std::vector<Partition> partitions = {};
    std::int64_t deleted = 0;  // The source has deleted so many offsets before they were done.
    std::string doubt = {};    // This is why the copy may lack records that the source has.
};

using Positions = std::map<std::int32_t, Position>;
// The keys are the group and the ID of the target topic.
using GroupPositions = std::map<std::string, std::map<std::string, Positions>>;

struct MirrorState {
    std::string name;
    Definition definition = {};
    Phase phase = Phase::copying;
    Reading reading = {};
    std::map<std::string, MirroredTopic> topics = {};  // The key is the ID of the target topic.
    std::map<std::string, TopicProgress> progress = {};
    GroupPositions groups = {};
    GroupPositions given = {};
};

// The values of a compacted topic by their keys. An empty value is a tombstone.
using Records = std::map<std::string, std::string>;

// Errors: not_found, invalid.
Result<MirrorState> parse_state(const std::string& name, const Records& records);
std::int32_t partition_of_key(std::string_view key);

void put(Records& records, const Definition& definition);
void put(Records& records, Phase phase);
void put(Records& records, const Reading& reading);
void put(Records& records, const std::string& id, const MirroredTopic& topic);
void put(Records& records, const std::string& id, const TopicProgress& progress);
// `kind` is "group" or "given". What `earlier` has and `groups` lacks is removed.
void put(Records& records, const char* kind, const GroupPositions& groups,
         const GroupPositions& earlier);

}  // namespace ballast::mirror
