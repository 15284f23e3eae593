// The canary of an attached cluster: during an operation, the coordinator itself writes a record to
// each partition of the canary topic every 200 ms.
#pragma once

#include <boost/asio/thread_pool.hpp>
#include "coordinator/direct/direct_cluster.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::coordinator {

// Only the event loop uses it.
class DirectCanary {
  public:
    DirectCanary(std::shared_ptr<DirectCluster> cluster, ClusterFolder folder)
        : cluster_(std::move(cluster)), folder_(std::move(folder)) {}

    // Keeps it running for another half minute.
    void renew();
    // Empty while it is off.
    std::optional<agent_api::CanaryFigures> figures(std::int32_t broker) const;
    // Creates the topic and starts the writers when they are needed. Call it regularly.
    boost::asio::awaitable<void> tend(std::function<const ClusterView&()> view,
                                      boost::asio::thread_pool& disk);

  private:
    struct Writer {
        std::int32_t broker = -1;  // the preferred leader
        std::optional<SteadyTime> waiting_since;
        std::string problem = "it is starting";
    };
    std::shared_ptr<DirectCluster> cluster_;
    ClusterFolder folder_;
    SystemClock clock_;
    SteadyTime until_{};
    SteadyTime created_again_{};
    std::string problem_ = "it is starting";
    std::map<std::uint32_t, Writer> writers_;  // by partition

    boost::asio::awaitable<Result<void>> create_topic(std::int32_t controller, std::size_t brokers,
                                                      boost::asio::thread_pool& disk);
    boost::asio::awaitable<void> write(std::uint32_t partition,
                                       std::function<const ClusterView&()> view);
};

// Deletes the topic if this attachment has created it. Blocks. Errors: any.
Result<void> delete_canary_topic(const ClusterFolder& folder,
                                 const DirectCluster::Options& connection);

}  // namespace ballast::coordinator
