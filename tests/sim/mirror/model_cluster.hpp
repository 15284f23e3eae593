// A Kafka cluster as a mirror sees it: logs with retention and compaction, consumer and share
// groups, a quota, leaders that move, ISRs that shrink, and remote readers.
#pragma once

#include <algorithm>
#include <functional>

#include "coordinator/mirror/mirror_cluster.hpp"
#include "tests/sim/agent/random.hpp"

namespace ballast::mirror {

struct ModelRecord {
    std::int64_t offset = 0;
    Millis timestamp = 0;
    std::string key = {};
    std::optional<std::string> value = {};
    std::int64_t origin = 0;  // This is its offset on the source.
    bool is_aborted = false;
    std::int64_t stored_bytes = 10;
    Millis horizon = 0;  // The cleaner removes this tombstone from then on.
};

struct ModelLog {
    std::vector<ModelRecord> records = {};
    std::int64_t start = 0;
    std::int64_t end = 0;
    std::int32_t leader = 0;
    std::int32_t in_sync = 3;  // Each partition has three replicas.
    // Under min ISR, the leader acknowledges these, but its high watermark stays at `end`.
    std::vector<ModelRecord> unreplicated = {};

    void append(ModelRecord record);
    void trim(std::int64_t before);
    std::span<const ModelRecord> from(std::int64_t offset) const;
    // Kafka deletes whole segments at moments of its own, so it deletes any part of what it may.
    void apply_retention(const Cleanup& cleanup, std::int64_t segment_bytes, Millis now,
                         sim::Random& random);
    // The first pass over a tombstone removes the key's values and starts the tombstone's time.
    void compact(Millis tombstone_ms, Millis now, sim::Random& random);
};

struct ModelTopic {
    kafka::Uuid id = {};
    TopicSettings settings = {};
    std::vector<ModelLog> logs = {};
};

struct ModelCluster {
    std::string id;
    std::int32_t brokers = 3;
    std::map<std::string, ModelTopic> topics = {};
    std::map<std::string, PartitionOffsets> groups = {};
    std::set<std::string> active_groups = {};
    std::set<std::string> share_groups = {};  // `groups` has their start offsets.
    bool supports_share_groups = true;
    std::int64_t quota = 0;  // A client may fetch so many records in a second. 0 is no limit.

    ModelTopic& add_topic(const std::string& name, std::int32_t partitions, Settings settings);
    ModelLog& log(const PartitionName& name) {
        return topics.at(name.first).logs.at(static_cast<std::size_t>(name.second));
    }
};

class ModelClock : public Clock {
  public:
    Millis now = 1'800'000'000'000;
    // Lets the world go on.
    std::function<void(Millis)> advance = [this](Millis time) { now += time; };

    SteadyTime steady() const override { return SteadyTime(std::chrono::milliseconds(now)); }
    WallTime wall() const override { return WallTime(std::chrono::milliseconds(now)); }
};

// What happens to the requests of one process.
struct Traffic {
    enum class Failure : std::uint8_t { refused, applied, kills };

    int failing_write = -1;  // The first write has the number 0.
    Failure failure = Failure::refused;
    // Each may change an answer, to hide a fact from the code under test.
    std::function<void(const std::string& cluster, const std::string& topic, Settings&)>
        edit_settings = {};
    std::string hidden_offsets = {};  // No group shows its offsets in this topic.
    bool hides_unreplicated = false;
    bool hides_share_groups = false;
    std::set<PartitionName> failing_searches = {};  // Their remote index is not loaded.

    int writes = 0;
    int fetches = 0;
    int other_requests = 0;
    int throttled = 0;
    // These count the searches for a time in tiered topics, and their fetches too for the maximum.
    int remote_searches = 0;
    int most_remote_reads = 0;  // One request has had so many.
    bool is_dead = false;
    Millis last_start_request = 0;
};

// All arguments outlive the result.
MirrorCluster open_model(ModelCluster& cluster, ModelClock& clock, Traffic& traffic,
                         MirrorCluster::Side side, Patience patience);

}  // namespace ballast::mirror
