// The source or the target of a mirror. All calls block. A broker that has failed once is not asked
// again, so an object serves for one measurement or command.
#pragma once

#include "common/kafka/fetch.hpp"
#include "coordinator/admin/groups/group_reader.hpp"
#include "coordinator/direct/direct_cluster.hpp"
#include "coordinator/mirror/mirror_state.hpp"

namespace ballast::mirror {

using PartitionName = std::pair<std::string, std::int32_t>;
using PartitionOffsets = std::map<PartitionName, std::int64_t>;
using Settings = std::map<std::string, std::string>;

// Stands for the last stable offset in offsets().
inline constexpr std::int64_t kStableOffset = -100;

class MirrorCluster {
  public:
    enum class Side : std::uint8_t { source, target };

    MirrorCluster(std::vector<BrokerAgent> agents, Side side);
    static Result<std::unique_ptr<MirrorCluster>> connect(
        const std::shared_ptr<coordinator::DirectCluster>& cluster, Side side);

    // The other calls know only the topics that were read here.
    Result<void> read_topics(const kafka::TopicSelection& topics);
    const std::map<std::string, kafka::Topic>& topics() const { return topics_; }
    // Returns null for a topic that does not exist, or that the login may not see.
    const kafka::Topic* find(const std::string& name) const;
    const std::string& id() const { return id_; }

    // Returns the effective values.
    Result<std::map<std::string, Settings>> settings(const std::vector<std::string>& topics,
                                                     const std::vector<std::string>& keys);
    // It fails unless every partition answers. `which` is as in list_offsets.hpp.
    Result<PartitionOffsets> offsets(const std::vector<PartitionName>& partitions,
                                     std::int64_t which);
    // Visits the committed records of one fetch, and returns the offset of the next.
    Result<std::int64_t> fetch(const PartitionName& partition, std::int64_t from,
                               std::int32_t bytes,
                               const std::function<void(const kafka::FetchedRecord&)>& visit);
    // This object outlives the log.
    PartitionLog log_of(const PartitionName& partition, std::int64_t start, std::int64_t end);
    Result<void> produce(const PartitionName& partition, const Records& records);

    // It fails unless all groups can be read.
    Result<std::vector<Group>> groups();
    Result<bool> has_members(const std::string& group);
    GroupReader& reader() { return reader_; }

  private:
    GroupReader reader_;
    Side side_;
    bool has_versions_ = false;
    std::string id_;
    std::map<std::string, kafka::Topic> topics_;

    std::unexpected<Error> failure(std::string_view what, const std::string& why) const;
    Result<AskedBroker*> leader_of(const PartitionName& partition);
    template <class Decode>
    auto ask(AskedBroker& broker, kafka::ApiKey key, const std::string& body, Decode decode);
};

std::string to_string(const PartitionName& partition);
std::vector<PartitionName> partitions_of(const std::string& topic, std::int64_t count);
// It is empty if the cluster has no topic IDs.
std::string id_of(const kafka::Topic& topic);

}  // namespace ballast::mirror
