// MirrorMaker's settings, and what it stores in its own topics. Pure.
#pragma once

#include <filesystem>
#include <set>

#include "coordinator/mirror/mirror_state.hpp"

namespace ballast::mirror {

inline constexpr const char* kTargetAlias = "target";

struct MakerClient {
    std::string bootstrap;
    std::filesystem::path file = {};     // MirrorMaker reads the values from here by itself.
    std::vector<std::string> keys = {};  // These are all keys of that file.
};

// Returns a properties file without secrets. `topics` has the IDs of the target topics as keys.
std::string maker_settings(const std::string& name, const MakerClient& source,
                           const MakerClient& target,
                           const std::map<std::string, MirroredTopic>& topics, std::int64_t tasks);
// Returns how many tasks copy these topics on a machine with so many cores.
std::int64_t default_tasks(const std::map<std::string, MirroredTopic>& topics, std::int64_t cores);

// False for Kafka's and MirrorMaker's own names, which MirrorMaker would skip or rename.
bool can_be_mirrored(std::string_view topic);
// Whether the name says that the topic belongs to Kafka, to its vendor or to another MirrorMaker.
bool is_infrastructure_topic(std::string_view topic);

// The key of a partition's position in the offsets topic.
std::string position_key(const std::string& topic, std::int32_t partition);
// Returns the tombstones for these topics' positions, however many partitions they once had.
Records position_tombstones(const Records& offsets, const std::set<std::string>& topics);
// Returns the source offset of the last record that is copied.
std::optional<std::int64_t> last_copied(const Records& offsets, const std::string& key);
// Returns the error of a failed task from the status topic, or an empty string.
std::string task_failure(const Records& status);

}  // namespace ballast::mirror
