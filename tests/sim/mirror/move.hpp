// One move between two model clusters. The readings of `mirror run` and the cutover are the real
// code; the applications, the brokers and MirrorMaker are models.
#pragma once

#include "coordinator/mirror/mirror_monitor.hpp"
#include "coordinator/mirror/switchover.hpp"
#include "tests/sim/mirror/model_cluster.hpp"

namespace ballast::mirror {

// Without any of these, both clusters still apply their retention and compaction.
struct MoveFaults {
    bool slow_copier = false;
    bool crashing_copier = false;
    bool stopped_run = false;
    bool quota = false;
    bool moving_leaders = false;
    bool short_tombstones = false;
    bool slow_groups = false;
    bool backlog_left_behind = false;
    bool other_target_settings = false;
    bool deletes_records = false;
    bool odd_records = false;
    bool rehearsal = false;
    bool shrinking_isrs = false;
    bool share_group = false;
    bool old_target = false;  // It has no share groups.

    static MoveFaults pick(sim::Random& random);
};

class Move {
  public:
    static constexpr const char* kLeftBehindTopic = "shuffle";
    static constexpr const char* kSharingGroup = "workers";

    Move(std::uint64_t seed, MoveFaults faults, std::int32_t partitions = 2);
    Move(const Move&) = delete;
    Move& operator=(const Move&) = delete;

    // The applications work for so long, and then stop.
    void work(Millis time);
    void wait(Millis time) { clock.advance(time); }
    // It gives up after a few minutes.
    void wait_until_copied();
    Result<SwitchOutcome> cut_over(Traffic& traffic, SwitchOptions options = {});
    Result<SwitchOutcome> fail_over();
    MirrorState state();
    // A producer with acks=1 writes one record.
    void produce(const PartitionName& name, Millis timestamp);
    // The source's partition gets all its replicas back, and shows what it has acknowledged.
    void restore_isr(const PartitionName& name);
    bool copies() const { return target.active_groups.contains(state_topic(kName)); }

    // Returns how the last cutover has broken its promise, or an empty text.
    std::string broken_promise();

    ModelClock clock;
    ModelCluster source{.id = "source"};
    ModelCluster target{.id = "target"};
    Traffic run_traffic;
    bool is_copier_stuck = false;

  private:
    static constexpr const char* kName = "old";

    // What the oracle knows about a source partition.
    struct Truth {
        std::vector<ModelRecord> written = {};
        std::set<std::int64_t> copied = {};
        std::int64_t first_owed = -1;                 // It is the log start at the first reading.
        std::map<std::int64_t, Millis> cleaned = {};  // The target has removed these origins then.
        std::int64_t next = 0;                        // MirrorMaker reads this offset next.
        std::int64_t stored = 0;                      // It would begin here after a restart.
    };

    sim::Random random_;
    MoveFaults faults_;
    std::map<PartitionName, Truth> truths_;
    std::vector<PartitionName> mirrored_;
    bool is_working_ = false;
    bool is_reading_ = false;
    Millis next_tick_ = clock.now;
    Millis next_reading_ = clock.now;
    Millis cutover_began_ = 0;
    Millis last_start_request_ = 0;
    MirrorStore store_{kName};
    CompactedTopic offsets_{state_topic(kName) + ".offsets"};
    MirrorMonitor monitor_{store_};
    RemoteSearches searches_;

    void create_topics(std::int32_t partitions);
    void create_mirror();
    void advance(Millis time);
    void tick();
    void replicate(const PartitionName& name, ModelRecord record);
    void change_isr(const PartitionName& name);
    void consume();
    void copy();
    void stop_copier(bool stores_positions);
    void store_positions();
    void clean(ModelCluster& cluster);
    Result<void> take_reading();
    std::string check_group(const std::string& group, const PartitionName& name,
                            std::int64_t committed);
    std::string check_keys(const PartitionName& name);
};

}  // namespace ballast::mirror
