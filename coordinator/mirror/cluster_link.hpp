// The requests that a mirror sends to a cluster, each tried once. A simulation replaces it.
#pragma once

#include <span>

#include "common/base/clock.hpp"
#include "common/kafka/describe_configs.hpp"
#include "common/kafka/describe_log_dirs.hpp"
#include "common/kafka/fetch.hpp"
#include "common/kafka/list_offsets.hpp"
#include "common/kafka/metadata.hpp"
#include "coordinator/admin/groups/group.hpp"
#include "coordinator/guard/guard.hpp"
#include "coordinator/mirror/mirror_state.hpp"

namespace ballast::mirror {

using kafka::PartitionName;
using kafka::PartitionOffsets;

// It gets only committed records, and returns false to pass over the rest of the partition.
using FetchVisitor = std::function<bool(const PartitionName&, const kafka::FetchedRecord&)>;

struct FetchedPage {
    std::int64_t next = 0;  // The next fetch begins here.
    kafka::BatchSample batches = {};
};

struct FetchedPages {
    std::chrono::milliseconds throttle_time = {};
    std::map<PartitionName, Result<FetchedPage>> pages = {};  // It is empty if it was throttled.
};

// What the latest offset of a partition means.
enum class Visibility : std::uint8_t { committed, replicated, written };

// All calls block. Errors of all: unreachable, timed_out, refused (with Kafka's code), invalid.
class ClusterLink {
  public:
    virtual ~ClusterLink() = default;

    virtual const Clock& clock() const = 0;
    virtual void pause(std::chrono::milliseconds time) = 0;
    // A broker that has failed is not asked again before this call.
    virtual void reconnect() = 0;

    virtual Result<kafka::Metadata> metadata(const kafka::TopicSelection& topics) = 0;
    virtual Result<std::vector<kafka::ResourceConfig>> describe_configs(
        std::int32_t broker, const kafka::DescribeConfigs& request) = 0;
    virtual Result<kafka::LogDirs> log_dirs(std::int32_t broker,
                                            const std::vector<kafka::TopicPartitions>& topics) = 0;
    virtual Result<std::vector<kafka::ListedOffset>> list_offsets(std::int32_t broker,
                                                                  const PartitionOffsets& which,
                                                                  Visibility visibility) = 0;
    virtual Result<FetchedPages> fetch(std::int32_t broker, const PartitionOffsets& from,
                                       std::int32_t bytes, const FetchVisitor& visit) = 0;
    // It fails unless all groups can be read.
    virtual Result<std::vector<Group>> groups() = 0;
    virtual Result<bool> has_members(const std::string& group) = 0;
    virtual Result<bool> supports_share_groups(std::int32_t broker) = 0;

    virtual Result<void> produce(std::int32_t broker, const PartitionName& partition,
                                 const Records& records) = 0;
    // Makes Kafka create the offsets topic, which a new cluster lacks.
    virtual Result<void> await_coordinator(const std::string& group) = 0;
    virtual Result<void> commit(const guard::Approved<guard::OffsetChange>& offsets) = 0;
    virtual Result<void> alter_settings(
        std::int32_t broker, std::span<const guard::Approved<guard::TopicChange>> changes) = 0;
};

}  // namespace ballast::mirror
