// Tells Helm, Argo CD and kubectl what became of the chart's values.
//
// The verdict is written to the ConfigMap NAME-status. The coordinator's pod becomes Ready once the
// values are applied or scheduled, which is what `--wait` waits for. Helm runs the chart's hook
// only after that, so the pod also becomes Ready on a failure if a hook was announced: the hook
// then fails the release with the reason, instead of a timeout without one.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <filesystem>
#include <string>
#include <utility>

#include "coordinator/platform/kubernetes/kubernetes_api.hpp"
#include "coordinator/platform/kubernetes/release_verdict.hpp"

namespace ballast::coordinator {

struct ReleaseIdentity {
    std::string cluster;
    std::string checksum;  // of the values that this pod was created with
};

class ReleaseStatus {
  public:
    // The pod's readiness probe looks for `ready_file`, which is never removed.
    ReleaseStatus(KubernetesApi api, ReleaseIdentity release, std::filesystem::path ready_file)
        : api_(std::move(api)), release_(std::move(release)), ready_file_(std::move(ready_file)) {}

    // `version` is that of the chart's ConfigMap which was judged. Errors: as KubernetesApi::ask().
    boost::asio::awaitable<Result<void>> report(ReleaseVerdict verdict, std::string version,
                                                SteadyTime now);
    bool is_ready() const { return is_ready_; }

  private:
    KubernetesApi api_;
    ReleaseIdentity release_;
    std::filesystem::path ready_file_;
    std::string standing_;  // the last message, and since when it stands
    SteadyTime since_;
    bool has_hook_ = false;
    bool is_ready_ = false;

    boost::asio::awaitable<Result<void>> take_announcement();
};

// The hook: waits until the coordinator has judged these values, and returns its message. Blocks.
// Errors: refused with that message if the release has failed; timed_out.
Result<std::string> await_release_status(const KubernetesApi& api, const ReleaseIdentity& release,
                                         std::chrono::seconds patience);

}  // namespace ballast::coordinator
