// Passes the declarations in the chart's values to the coordinator. Changed values count as a newly
// applied file, but the start of a pod does not.
#pragma once

#include <span>

#include "coordinator/platform/kubernetes/chart_reader.hpp"
#include "coordinator/platform/platform.hpp"

namespace ballast::coordinator {

// Whether the gate has accepted the chart's configuration, or would accept it in the maintenance
// window with the codes of `origin`. `notices` are those about the chart's changes. Pure.
bool is_chart_accepted(std::span<const Notice> notices, const document::Document& present,
                       const document::Document& wanted, const ClusterView& view,
                       const ChartOrigin& origin, const OperationBook& book);

class ChartDeclarations {
  public:
    ChartDeclarations(KubernetesApi api, std::string cluster, ClusterFolder folder)
        : api_(std::move(api)), cluster_(std::move(cluster)), folder_(std::move(folder)) {}

    bool has_followed(const ChartReader& chart, bool is_born) const {
        return chart.digest() == (is_born ? recorded_ : stored_);
    }
    // The chart's files must be valid. Blocks. Errors: as KubernetesApi::ask(), and io.
    Result<void> follow(const ChartReader& chart, bool is_born, bool is_accepted,
                        const Platform::Coordinator& coordinator);

  private:
    KubernetesApi api_;
    std::string cluster_;
    ClusterFolder folder_;
    // The digests of the values that are in this pod's directory, and in the ConfigMap NAME-born.
    std::string stored_;
    std::string recorded_;

    Result<std::string> record_uid() const;
};

}  // namespace ballast::coordinator
