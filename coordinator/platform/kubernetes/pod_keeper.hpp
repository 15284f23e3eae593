// Keeps what Kubernetes knows of a cluster's pods as it must be: how many there are, and that the
// cluster has been born.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "coordinator/platform/kubernetes/birth_mark.hpp"
#include "coordinator/platform/kubernetes/cluster_files.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"
#include "coordinator/platform/kubernetes/node_sets.hpp"
#include "coordinator/platform/platform.hpp"

namespace ballast::coordinator {

// The ConfigMap that is the mark.
inline std::string mark_of(const std::string& cluster) {
    return cluster + "-born";
}

// Returns nothing if there is no mark.
boost::asio::awaitable<Result<std::optional<BirthMark>>> fetch_mark(KubernetesApi api,
                                                                    std::string cluster);
// Changes these keys of an existing mark and leaves the others alone.
boost::asio::awaitable<Result<void>> patch_mark(KubernetesApi api, std::string cluster,
                                                Json::Value data);

// Each call is awaited before the next. Errors: as KubernetesApi::ask().
class PodKeeper {
  public:
    PodKeeper(KubernetesApi api, std::string cluster)
        : api_(std::move(api)), cluster_(std::move(cluster)) {}

    // Reads the mark, and finishes taking it back if that was interrupted.
    boost::asio::awaitable<Result<void>> begin();

    // What the cluster is; null: it was not born.
    const ClusterFiles* born() const { return mark_ ? &mark_->files : nullptr; }
    // Null: the same.
    const BirthMark* mark() const { return mark_ ? &*mark_ : nullptr; }
    // Whether the mark listed other nodes than `files` at the last look.
    bool has_other_nodes(const ClusterFiles& files) const;

    // Changes what is not as it must be for a cluster that is as `files` say. When to look again.
    // It changes nothing while the mark has other nodes, whose pods need certificates first.
    // It writes the first mark only if `may_be_born`.
    boost::asio::awaitable<Result<std::chrono::milliseconds>> look(
        const ClusterFiles& files, const Platform::Coordinator& coordinator,
        bool may_be_born = true);

    // As of the last look.
    const std::map<SetId, Json::Value>& sets() const { return sets_; }
    const std::vector<Notice>& notices() const { return notices_; }

    // As patch_mark(). The next look reads the change.
    boost::asio::awaitable<Result<void>> change_mark(Json::Value data) const {
        return patch_mark(api_, cluster_, std::move(data));
    }
    // The chart's StatefulSets for these nodes are there, and no pod has begun before its time.
    bool has_sets_for(const ClusterNodes& cluster) const;

  private:
    struct Claims {
        VolumeClaims own;
        std::vector<Json::Value> own_objects;
    };
    KubernetesApi api_;
    std::string cluster_;
    std::optional<BirthMark> mark_;
    SteadyTime claims_seen_;
    std::map<SetId, Json::Value> sets_;  // as they were seen last
    std::map<SetId, int> kept_pods_;     // the numbers that the mark had at the look before
    std::vector<Notice> notices_;
    bool has_unknown_volumes_ = false;  // none of the claims in the mark exists
    // Why claims cannot be expanded, by their names. Each is tried again with the next claims.
    std::map<std::string, std::string> not_growing_;
    std::set<std::string> unlabeled_;  // claims whose failure was reported

    boost::asio::awaitable<Result<Claims>> claims() const;
    boost::asio::awaitable<Result<void>> read_mark();
    boost::asio::awaitable<Result<void>> keep_mark(VolumeClaims claims, ClusterFiles files);
    boost::asio::awaitable<Result<void>> set_pods(SetId id, int count);
    boost::asio::awaitable<Result<void>> take_mark_back(VolumeClaims own, ClusterFiles files);
    boost::asio::awaitable<Result<void>> look_at_birth(const ClusterFiles& files,
                                                       const Platform::Coordinator& coordinator);
    boost::asio::awaitable<Result<void>> grow(std::vector<Json::Value> claims,
                                              const Platform::Coordinator& coordinator);
    boost::asio::awaitable<Result<void>> read_sets();
    boost::asio::awaitable<Result<void>> look_at_set(SetId id,
                                                     const Platform::Coordinator& coordinator);
};

}  // namespace ballast::coordinator
