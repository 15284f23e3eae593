// The controller listeners of a KRaft cluster that switches TLS on or off: what the voters have
// announced in the metadata log, what each node has fetched of that, and a firewall.
#pragma once

#include <map>
#include <set>
#include <string>

#include "tests/sim/operator/cluster_model.hpp"
#include "tests/sim/operator/history.hpp"

namespace ballast::sim::operators {

class ListenerModel {
  public:
    ListenerModel(ClusterModel& cluster, const Setting& setting)
        : cluster_(cluster), plant_(setting.plant), random_(setting.seed) {}

    // Blocks the port that the cluster does not use, unless a change has already opened it.
    void block_other_port();
    void open_ports() { blocked_ = 0; }

    // It also checks the invariants.
    void pass_second();
    void add_to(coordinator::ClusterView& view) const;
    void check_settled();

  private:
    using Ports = std::map<std::int32_t, std::set<int>>;
    struct Known {
        int incarnation = 0;
        int used = 0;
        Ports fetched = {};
    };

    ClusterModel& cluster_;
    Plant plant_;
    Random random_;
    Ports announced_;
    std::map<std::string, Known> known_;
    int blocked_ = 0;

    const document::Security& security_of(const ClusterModel::Node& node) const;
    std::set<int> ports_of(const ClusterModel::Node& node) const;
    void check_start(const std::string& name, const ClusterModel::Node& node);
    void check_listeners_match(const std::string& name, const ClusterModel::Node& node);
};

}  // namespace ballast::sim::operators
