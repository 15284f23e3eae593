// Finds Kubernetes nodes whose loss would cost the quorum or a partition, because several pods
// share them while another node has none of their kind. The coordinator has no right to list nodes,
// so it knows those on which a pod of its namespace runs.
#pragma once

#include <json/value.h>

#include <boost/asio/awaitable.hpp>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

namespace ballast::coordinator {

// `pods` are by the name of their Ballast node, and `machines` are the known Kubernetes nodes.
// Pure.
std::vector<Notice> shared_machine_notices(const std::map<std::string, Json::Value>& pods,
                                           const std::set<std::string>& machines,
                                           const ClusterView& view);

class SharedMachines {
  public:
    explicit SharedMachines(KubernetesApi api) : api_(std::move(api)) {}

    // Both arguments outlive the call.
    boost::asio::awaitable<void> look(const std::map<std::string, Json::Value>& pods,
                                      const ClusterView& view);
    const std::vector<Notice>& notices() const { return notices_; }

  private:
    KubernetesApi api_;
    std::set<std::string> machines_;
    SteadyTime next_look_;
    SteadyTime next_listing_;
    std::vector<Notice> notices_;
};

}  // namespace ballast::coordinator
