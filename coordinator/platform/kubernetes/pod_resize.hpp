// Gives running pods more CPU and memory, where their templates have changed in nothing else.
#pragma once

#include <json/value.h>

#include <boost/asio/awaitable.hpp>
#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "common/base/clock.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/document/document.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

namespace ballast::coordinator {

struct ResizeFacts {
    const Json::Value& pod;
    const Json::Value& own_template;  // that the pod was created from, or last resized to
    const Json::Value& new_template;
    Role role = Role::kafka;
    bool has_fixed_heap = false;    // The heap does not follow the memory limit.
    std::int64_t heap_bytes = 0;    // of the running JVM
    SteadyTime::duration waited{};  // since this coordinator began with this resize
};

struct ResizeStep {
    enum class Kind : std::uint8_t {
        impossible,  // Only a new pod gets the template.
        request,
        withdraw,  // As `impossible`, after the request is taken back.
        wait,
        done,
    };
    Kind kind = Kind::impossible;
    Json::Value containers = {};  // to request or withdraw: all containers of the pod
};

// Only growth is done in place, because it reaches all pods at once and cannot harm them. Pure.
ResizeStep plan_resize(const ResizeFacts& facts);

// Whether the kubelet has put off a change of the pod's resources, or has refused it. Pure.
bool has_pending_resize(const Json::Value& pod);

class PodResizer {
  public:
    explicit PodResizer(KubernetesApi api) : api_(std::move(api)) {}

    // Takes the next step towards the StatefulSet's template, or takes back a request that this
    // template no longer has. Returns false if the pod must be replaced instead. A resized pod gets
    // the label of the new revision.
    boost::asio::awaitable<bool> resize(Json::Value set, Json::Value pod, ClusterNode node,
                                        const document::Document& present, std::int64_t heap_bytes);

    // For when no pod is outdated.
    void forget();

  private:
    struct Attempt {
        std::string subject;  // the pod's UID and the new revision
        SteadyTime began;
        bool is_refused = false;
    };
    KubernetesApi api_;
    std::map<std::string, Json::Value> templates_;  // by revision, which never changes
    std::map<std::string, Attempt> attempts_;       // by node

    boost::asio::awaitable<Result<Json::Value>> template_of(std::string revision);
    boost::asio::awaitable<Result<bool>> take_step(Json::Value pod, std::string revision,
                                                   ResizeStep step) const;
};

}  // namespace ballast::coordinator
