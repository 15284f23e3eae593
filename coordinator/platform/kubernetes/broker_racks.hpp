// Which rack each broker's machine is in, by a label of the Node object: the one thing that the
// coordinator looks at outside its namespace.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/platform/kubernetes/kubernetes_api.hpp"

namespace ballast::coordinator {

struct Machine {
    std::string name;
    std::string rack;    // the label's value; empty: it has none
    SteadyTime since{};  // when it was seen so first
};
using Machines = std::map<std::string, Machine>;  // by the broker on it

// What a person has to mend: machines without the label, brokers that run with another rack. Pure.
std::vector<Notice> rack_notices(const Machines& machines, const ClusterView& view,
                                 const std::string& label);

class BrokerRacks {
  public:
    // `label` empty: the document says the racks, and no machine is looked at.
    BrokerRacks(KubernetesApi api, std::string label)
        : api_(std::move(api)), label_(std::move(label)) {}

    const std::string& label() const { return label_; }

    // Of the machine that the node's pod is on now; empty: it has none. Errors: as
    // KubernetesApi::ask().
    boost::asio::awaitable<Result<std::string>> ask(ClusterNode node);
    // At all brokers' machines, now and then.
    boost::asio::awaitable<void> look(const std::vector<ClusterNode>& nodes);
    std::vector<Notice> notices(const ClusterView& view) const;

  private:
    KubernetesApi api_;
    std::string label_;
    Machines machines_;
    std::string refusal_;  // empty: machines may be looked at
    SteadyTime looked_;

    boost::asio::awaitable<Result<Machine>> machine_of(ClusterNode node) const;
};

}  // namespace ballast::coordinator
