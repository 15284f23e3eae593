// Reads the chart's ConfigMap, which the files in the coordinator's pod follow only a minute later.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/platform/kubernetes/chart_consent.hpp"
#include "coordinator/platform/kubernetes/cluster_files.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"
#include "coordinator/platform/kubernetes/user_secrets.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast::coordinator {

// Stores what the chart declares as kChartDeclarations. Errors: io.
Result<void> write_chart_declarations(const ClusterFolder& folder,
                                      const Result<ClusterFiles>& files);

Notice literal_secret_notice(const std::vector<std::string>& keys, const std::string& cluster);

class ChartReader {
  public:
    ChartReader(KubernetesApi api, std::string cluster, ClusterFolder folder)
        : api_(std::move(api)), cluster_(std::move(cluster)), folder_(std::move(folder)) {}

    // Parses the ConfigMap if it or `present` has changed, and stores its declarations in the
    // folder. False if there is no ConfigMap. Errors: as KubernetesApi::ask(), and io.
    boost::asio::awaitable<Result<bool>> read(const ClusterFiles& present,
                                              boost::asio::thread_pool& disk);

    // All as of the last read.
    const Result<ClusterFiles>& files() const { return files_; }
    const std::string& version() const { return origin_.version; }  // of the ConfigMap
    const ChartOrigin& origin() const { return origin_; }
    const std::string& digest() const { return digest_; }  // of its cluster.yaml
    // Also if the files are invalid; empty if they name none.
    const std::string& kafka_version() const { return kafka_version_; }
    const std::vector<std::string>& literal_secrets() const { return literal_secrets_; }  // keys
    const std::vector<SecretDelivery>& deliveries() const { return deliveries_; }

  private:
    KubernetesApi api_;
    std::string cluster_;
    ClusterFolder folder_;
    std::string parsed_;  // the version and the revision that files_ was parsed for
    Result<ClusterFiles> files_;
    ChartOrigin origin_;
    std::string digest_;
    std::string kafka_version_;
    std::vector<std::string> literal_secrets_;
    std::vector<SecretDelivery> deliveries_;
};

}  // namespace ballast::coordinator
