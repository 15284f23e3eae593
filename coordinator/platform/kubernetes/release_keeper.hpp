// The coordinator's part of a Helm release: the Secrets of the users, the objects that must outlive
// a change of the values, and the status that Helm waits for.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <string>
#include <vector>

#include "coordinator/platform/kubernetes/chart_reader.hpp"
#include "coordinator/platform/kubernetes/delivery_record.hpp"
#include "coordinator/platform/kubernetes/release_status.hpp"
#include "coordinator/platform/kubernetes/user_secrets.hpp"

namespace ballast::coordinator {

class ReleaseKeeper {
  public:
    ReleaseKeeper(const KubernetesApi& api, const ReleaseIdentity& release,
                  const ClusterFolder& folder)
        : api_(api),
          cluster_(release.cluster),
          folder_(folder),
          status_(api, release, folder.root / "ready"),
          user_secrets_(api, folder) {}

    // Runs at each call until the pod is Ready, because Helm's success must include it, and every
    // ten seconds afterwards. Errors: as KubernetesApi::ask().
    boost::asio::awaitable<Result<void>> keep_objects(
        const ClusterFiles& present, const ChartReader& chart,
        const std::map<std::string, Json::Value>& pods, bool are_users_accepted,
        const Platform::Coordinator& coordinator);
    const std::vector<Notice>& notices() const { return notices_; }

    // `version` is that of the chart's ConfigMap. A failure is left to the next call.
    boost::asio::awaitable<void> report(ReleaseFacts facts, std::string version);

    // For values from which no new cluster can start. Blocks for as long as a hook needs, because
    // Helm runs it only while this pod is Ready.
    void report_unusable_chart(const Error& error);

  private:
    KubernetesApi api_;
    std::string cluster_;
    ClusterFolder folder_;
    ReleaseStatus status_;
    UserSecrets user_secrets_;
    SteadyTime objects_seen_;
    SteadyTime last_unready_{};
    bool has_published_ = false;  // the Secrets of all declared users
    std::vector<Notice> notices_;

    // Stores in NAME-born what a rollback must not undo. Errors: as KubernetesApi::ask().
    boost::asio::awaitable<Result<DeliveryDecision>> record_deliveries(
        const ChartReader& chart, boost::asio::thread_pool& disk);
};

}  // namespace ballast::coordinator
