// The source or the target of a mirror. It asks each broker once for all its partitions, and waits
// out quotas and leader changes. All calls block, and an object serves for one reading or command.
#pragma once

#include <memory>

#include "coordinator/mirror/cluster_link.hpp"
#include "coordinator/mirror/copy_settings.hpp"

namespace ballast::mirror {

// In offsets(), these stand for the last stable offset and for the end of the leader's log. The
// latter is above the latest offset while records wait for their replicas.
inline constexpr std::int64_t kStableOffset = -100;
inline constexpr std::int64_t kLogEndOffset = -101;

struct Patience {
    std::chrono::milliseconds failures = {};    // Each request is repeated for so long.
    std::chrono::milliseconds throttling = {};  // All requests together wait so long for quotas.
};

// Whether the cluster answers, but these records cannot be decoded, or a quota withholds them.
bool is_unreadable(const Error& error);

// Errors of all calls: unreachable.
class MirrorCluster {
  public:
    enum class Side : std::uint8_t { source, target };

    MirrorCluster(std::unique_ptr<ClusterLink> link, Side side, Patience patience)
        : link_(std::move(link)), side_(side), patience_(patience) {}

    Millis now() const { return to_millis(link_->clock().wall()); }
    SteadyTime steady() const { return link_->clock().steady(); }
    void pause(std::chrono::milliseconds time) { link_->pause(time); }
    std::unexpected<Error> failure(std::string_view what, const Error& cause) const;

    // The other calls know only the topics that were read here.
    Result<void> read_topics(const kafka::TopicSelection& topics);
    const std::map<std::string, kafka::Topic>& topics() const { return topics_; }
    // Returns null for a topic that does not exist, or that the login may not see.
    const kafka::Topic* find(const std::string& name) const;
    const std::string& id() const { return id_; }

    // Without `keys`, it returns all settings.
    Result<std::map<std::string, TopicSettings>> settings(
        const std::vector<std::string>& topics,
        const std::optional<std::vector<std::string>>& keys);
    // It is known once settings() has read remote.storage.enable. A request then searches or
    // fetches only a few partitions of such topics.
    bool is_tiered(const std::string& topic) const { return tiered_.contains(topic); }
    Result<Settings> broker_settings(const std::vector<std::string>& keys);
    // It leaves out the brokers that do not answer, or do not allow it.
    std::map<std::int32_t, kafka::LogDirs> log_dirs(
        const std::vector<kafka::TopicPartitions>& topics);
    std::size_t broker_count() const { return brokers_.size(); }

    // They fail unless every partition answers. `which` is as in list_offsets.hpp.
    Result<PartitionOffsets> offsets(const std::vector<PartitionName>& partitions,
                                     std::int64_t which);
    Result<PartitionOffsets> offsets(PartitionOffsets which,
                                     Visibility visibility = Visibility::replicated);
    // It asks once, and leaves out the partitions that fail.
    PartitionOffsets available_offsets(PartitionOffsets which);

    // Visits the committed records of one fetch.
    Result<FetchedPage> fetch(const PartitionName& partition, std::int64_t from, std::int32_t bytes,
                              const FetchVisitor& visit);
    // Fetches the first records at these offsets together, for the scans that follow. It forgets
    // the previous ones, and leaves any failure to those scans.
    void prefetch(const PartitionOffsets& from);
    // This object outlives the log.
    PartitionLog log_of(const PartitionName& partition, std::int64_t start, std::int64_t end);

    Result<std::vector<Group>> groups();
    Result<bool> has_members(const std::string& group);
    Result<bool> supports_share_groups();

    Result<void> produce(const PartitionName& partition, const Records& records);
    Result<void> await_coordinator(const std::string& group);
    Result<void> commit(const guard::Approved<guard::OffsetChange>& offsets);
    Result<void> alter_settings(std::span<const guard::Approved<guard::TopicChange>> changes);

  private:
    struct Page {
        std::int64_t first = 0;
        std::int64_t next = 0;
        std::vector<LogRecord> records = {};
    };

    std::unique_ptr<ClusterLink> link_;
    Side side_;
    Patience patience_;
    std::string id_;
    std::vector<std::int32_t> brokers_;
    std::map<std::string, kafka::Topic> topics_;
    std::set<std::string> tiered_;
    std::map<PartitionName, Page> prefetched_;
    PartitionName last_partition_;
    Page last_page_;

    template <class Attempt>
    auto retry(std::string_view what, Attempt attempt);
    template <class Attempt>
    auto ask_any_broker(std::string_view what, Attempt attempt);
    bool wait_for_retry(const Error& error, SteadyTime began);
    Result<std::int32_t> leader_of(const PartitionName& partition) const;
    std::map<std::int32_t, std::vector<PartitionOffsets>> requests_by_leader(
        const PartitionOffsets& partitions, std::size_t most) const;
    Result<void> list_offsets_once(PartitionOffsets& which, Visibility visibility,
                                   PartitionOffsets& found);
    Result<FetchedPages> fetch_unthrottled(std::int32_t broker, const PartitionOffsets& from,
                                           std::int32_t bytes, const FetchVisitor& visit);
    Result<const Page*> page_at(const PartitionName& partition, std::int64_t from,
                                std::int32_t bytes);
};

std::string to_string(const PartitionName& partition);
std::vector<PartitionName> partitions_of(const std::string& topic, std::int64_t count);
// It is empty if the cluster has no topic IDs.
std::string id_of(const kafka::Topic& topic);

}  // namespace ballast::mirror
