// Brings the pods to their StatefulSets' templates: at once if they do not run, in place if they
// only grow, and otherwise in a roll.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/model/cluster_view.hpp"
#include "coordinator/platform/kubernetes/chart_consent.hpp"
#include "coordinator/platform/kubernetes/cluster_files.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"
#include "coordinator/platform/kubernetes/pod_findings.hpp"
#include "coordinator/platform/kubernetes/pod_resize.hpp"
#include "coordinator/platform/kubernetes/pod_roll.hpp"
#include "coordinator/platform/kubernetes/time_window.hpp"
#include "coordinator/platform/platform.hpp"

namespace ballast::coordinator {

class PodUpdates {
  public:
    // `checksum` and `window` are those of the values that this coordinator was created with.
    PodUpdates(const KubernetesApi& api, std::string checksum, std::optional<TimeWindow> window)
        : api_(api), resizer_(api), checksum_(std::move(checksum)), window_(std::move(window)) {}

    struct Inputs {
        const ClusterFiles& present;
        const PodObjects& objects;
        ChartOrigin origin;
        bool is_born = false;
        bool is_config_applied = false;  // as in PodRollFacts
        bool is_image_refused = false;   // Only pods that never started are replaced then.
        bool are_pods_fresh = false;     // They were listed for this look.
    };
    // Each call is awaited before the next.
    boost::asio::awaitable<std::vector<Notice>> look(Inputs inputs,
                                                     const Platform::Coordinator& coordinator);

  private:
    // The nodes whose pods keep an earlier template for now.
    struct Outdated {
        std::vector<std::string> to_roll;
        std::vector<std::string> changing;  // They are being resized or recreated.
        std::vector<std::string> left;      // No roll starts for them by itself.
    };
    KubernetesApi api_;
    PodResizer resizer_;
    std::string checksum_;
    std::optional<TimeWindow> window_;
    std::string refusal_;  // why the last roll did not start

    boost::asio::awaitable<void> look_at_pod(const Inputs& inputs, const ClusterNode& node,
                                             Outdated& outdated,
                                             const Platform::Coordinator& coordinator);
    boost::asio::awaitable<std::optional<Notice>> follow_roll(
        const Inputs& inputs, Outdated outdated, const Platform::Coordinator& coordinator);
};

}  // namespace ballast::coordinator
