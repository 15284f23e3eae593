// Three brokers, their ZooKeeper and three controllers, second by second; and what must never be
// ordered of them.
#pragma once

#include <array>
#include <random>

#include "tests/unit/operations/small_cluster.hpp"

namespace ballast::sim::quorum {

class QuorumModel {
  public:
    explicit QuorumModel(std::mt19937_64& random);

    coordinator::ClusterView view() const;
    // `phase`: that of the cluster's document on the coordinator's disk.
    Result<coordinator::OrderState> obey(const coordinator::Order& order, std::uint64_t epoch,
                                         std::string_view phase);
    void pass(bool with_faults);

    bool brokers_have(MetadataFrom from) const;
    bool is_finalized() const;
    bool is_reverted() const { return is_handed_back_ && brokers_have(MetadataFrom::zookeeper); }
    std::ptrdiff_t voters() const;
    SteadyTime now() const { return cluster_.now; }
    // The name of the first invariant that was broken; empty: none.
    const std::string& violation() const { return violation_; }

  private:
    struct Controller {
        int life = 1;
        int starts_in = 0;
        bool is_stopped = false;
        int ends_in = 0;  // its JVM, once it is stopped
        int silent_for = 0;
        bool votes = true;
        std::uint64_t epoch = 0;
        bool serves() const { return starts_in == 0 && !is_stopped; }
        bool has_jvm() const { return !is_stopped || ends_in > 0; }
    };
    struct Jvm {
        MetadataFrom from = MetadataFrom::zookeeper;
        std::string revision;
        std::string offered;  // a document for its next start
    };
    std::mt19937_64& random_;
    coordinator::test::SmallCluster cluster_;
    std::map<std::string, Controller> controllers_;
    std::map<std::string, Jvm> jvms_;
    int copies_in_;  // seconds with all brokers registered
    int lag_ = 0;
    bool is_handed_back_ = false;
    std::string violation_;

    int below(int limit) { return static_cast<int>(random_() % static_cast<unsigned>(limit)); }
    bool has_majority() const;
    bool is_copied() const { return copies_in_ == 0; }
    void require(bool holds, const char* invariant);
    void start(const std::string& node, const std::string& document);
    void check_restart(const std::string& node);
    void add_controllers(coordinator::ClusterView& view) const;
};

}  // namespace ballast::sim::quorum
