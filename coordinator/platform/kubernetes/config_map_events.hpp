// Keeps the coordinator's newest events in the ConfigMap NAME-events, so that they outlive its pod.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

namespace ballast::coordinator {

inline constexpr std::size_t kMostKeptEventBytes = std::size_t{256} << 10U;

class ConfigMapEvents {
  public:
    // `folder` is that of the coordinator's EventLog.
    ConfigMapEvents(KubernetesApi api, std::string cluster, std::filesystem::path folder)
        : api_(std::move(api)), cluster_(std::move(cluster)), folder_(std::move(folder)) {}

    // In a new pod, it first puts the stored events into the folder as its oldest file. It stores
    // nothing before that has worked. Blocks. Errors: io, and as KubernetesApi::ask().
    Result<void> synchronize();

    // Synchronizes every few seconds, and returns the notice about a failure that will not pass.
    boost::asio::awaitable<std::vector<Notice>> look(boost::asio::thread_pool& disk);

  private:
    KubernetesApi api_;
    std::string cluster_;
    std::filesystem::path folder_;
    SteadyTime next_look_;
    std::vector<Notice> notices_;
    std::mutex mutex_;                // for synchronize()
    std::uintmax_t stored_size_ = 0;  // of the current file, when it was last stored
};

}  // namespace ballast::coordinator
