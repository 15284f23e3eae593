// The true state of Kafka, the quorum, the agents and the platform. Time advances in seconds.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/document/document.hpp"
#include "coordinator/model/disk_use.hpp"
#include "coordinator/model/instances.hpp"
#include "coordinator/operations/step.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/reconcile/recovery_plan.hpp"
#include "coordinator/reconcile/stage.hpp"
#include "coordinator/upkeep/stray_nodes.hpp"
#include "tests/sim/agent/random.hpp"
#include "tests/sim/coordinator/kafka_reassignment.hpp"

namespace ballast::sim::operators {

class ListenerModel;

class ClusterModel {
  public:
    struct Crashes {
        std::optional<WallTime> at = {};
        int exits = 0;
        int backoff = 0;  // These are the seconds until its agent starts the next JVM.
        bool is_held = false;
        int exposed = 0;          // It has had a value that kills later for so many seconds.
        std::string proven = {};  // It has served with this revision.
        bool has_refused = false;
        std::string command = {};
        agent_api::DynamicSettings repair = {};
        SteadyTime repair_asked = {};

        bool has_no_jvm() const { return is_held || backoff > 0; }
    };

    struct Node {
        Role role = Role::kafka;
        int id = 0;
        bool runs = false;  // its agent does
        int incarnation = 0;
        int starts_in = 0;  // seconds until its JVM is up
        int stops_in = 0;   // seconds until its agent exits; 0 if it is not being stopped
        std::uint64_t epoch = 0;
        std::string revision = {};       // of the running JVM
        std::string next_revision = {};  // for its next start
        int generation = 0;
        std::string desired_revision = {};
        std::int64_t placement = 0;
        std::string drains = {};
        std::string drains_digest = {};
        // The controllers that its agent knows, and those that its JVM has started with.
        std::vector<int> controllers = {};
        std::vector<int> bootstrap = {};
        agent_api::LogPosition log = {};  // where its metadata log ends
        std::int64_t joined_epoch = 0;
        bool is_stopped = false;  // Its agent runs, but keeps the JVM down.
        Crashes crash = {};
        std::string stopped_for = {};
        std::string damaged_topic = {};  // Its replicas of this topic never catch up.

        bool is_up() const {
            return runs && !is_stopped && starts_in == 0 && stops_in == 0 && !crash.has_no_jvm();
        }
    };

    // What a coordinator has on its disk, apart from the journal.
    struct CoordinatorFiles {
        document::Document document = {};
        std::string revision = {};
        int generation = 0;
        std::int64_t placement = 0;
        std::vector<std::string> listed = {};  // the nodes that it watches
        std::set<int> changes = {};  // Only the invariants know which changes led to the document.
    };

    // The seed chooses ZooKeeper, dedicated controllers or combined mode, and the cluster's size.
    explicit ClusterModel(std::uint64_t seed);

    void pass_second();
    SteadyTime now() const { return now_; }
    WallTime wall() const;

    // What happens without an operation.
    void create_topic();
    void kill_broker(std::uint64_t choice);
    void down();
    void up();

    // The platform.
    const document::Document& document() const { return files_.document; }
    void store_document(document::Document document);
    // The second write of a member change: it creates the new nodes and the coordinator's list.
    void list_members();
    coordinator::Instances instances() const;
    Result<void> ensure_node(const std::string& name);
    void stop_node(const std::string& name);
    void remove_node(const std::string& name);

    // Backups, generations and placements are in state_model.cpp.
    const CoordinatorFiles& files() const { return files_; }
    void use_files(CoordinatorFiles files) { files_ = std::move(files); }
    void raise_placement() { files_.placement = ++placement_; }
    // Adopts a newer state from the running nodes, or from all volumes. Returns whether it did.
    bool adopt_newer_state(bool reads_volumes);
    void publish_state();
    // Each `up --file` raises one setting, which only a confirmed change may lower again.
    void edit_file();
    void confirm(const document::Document& wanted);

    // Drains and replica orders are in drain_model.cpp.
    void store_drains(const std::string& name, const std::string& record);
    // As Kafka's leader balancer does. Without partitions, it covers all.
    void elect_preferred(const std::vector<kafka::TopicPartitions>& only = {});
    void expect_orders(const std::vector<coordinator::PartitionMove>& moves, bool are_known);
    void check_leaders(const std::set<std::int32_t>& drained);
    void check_orders();

    // The move from combined mode to dedicated controllers is in split_model.cpp.
    void introduce_controllers();
    // Returns nothing if the action is not one of that move.
    std::optional<coordinator::ActionReport> act_on_split(std::string_view action);

    // The loss of a KRaft majority and its recovery are in recovery_model.cpp.
    Result<void> lose_disks(std::uint64_t choice);
    Result<void> return_disks();
    bool has_lost_disks() const { return !lost_logs_.empty(); }
    coordinator::LogSurvey survey_logs() const;
    void set_stopped(const std::string& name, bool is_stopped);
    void install_log(const coordinator::RecoveryGoal& recovery);
    void reset_log(const std::string& name);
    void restart_stranded_brokers(const std::vector<std::string>& voters);

    // Hosts and their maintenance are in maintenance_model.cpp.
    std::vector<std::string> nodes_on(int host) const;
    void switch_off(int host);
    void stop_for_maintenance(const std::string& name, const std::string& host);
    void stop_by_hand(const std::string& name);
    void damage_replicas(const std::string& name);
    void repair_replicas(const std::string& name) { nodes_.at(name).damaged_topic.clear(); }

    // Dynamic settings, and the values that crash brokers, are in settings_model.cpp.
    bool has_bad_settings = false;
    std::vector<kafka::ConfigEntry> settings_of(const Node& node) const;
    std::vector<coordinator::BrokerConfigs> broker_settings() const;
    void drop_redundant_setting();
    void check_settings(const coordinator::Operation& ended);

    std::shared_ptr<ListenerModel> listeners;  // It exists from the first switch of TLS on.

    // A rotation writes several files, and it must not end between them.
    void set_certificates_complete(bool are_complete) { has_all_certificates_ = are_complete; }

    // The agents, Kafka and ZooKeeper.
    coordinator::ClusterView view() const;
    std::map<std::int32_t, coordinator::DiskUse> disks() const;
    Result<coordinator::OrderState> obey(const coordinator::Order& order, std::uint64_t epoch);
    void offer(const std::string& name, const std::string& text);
    bool unregister_broker(int id);
    // Half of the KRaft clusters run a Kafka that has cordons.
    bool can_cordon() const { return files_.document.kafka.version.starts_with("4."); }
    // Returns false if the broker does not serve.
    bool set_cordon(const std::string& name, bool is_cordoned);
    // Returns false if ZooKeeper or Kafka refuses the change.
    bool set_voter(int id, bool votes);

    const std::map<std::string, Node>& nodes() const { return nodes_; }
    const coordinator::KnownConfigurations& configurations() const { return configurations_; }
    Role quorum_role() const {
        return files_.document.controllers.replicas > 0 ? Role::controller : quorum_role_;
    }
    const std::set<int>& voters() const { return voters_; }
    bool has_majority() const;

    // Checks the invariants that must hold once the cluster has settled.
    void check_settled();
    void require(bool holds, const char* invariant, const std::string& detail);
    const std::string& violation() const { return violation_; }
    const std::string& violation_detail() const { return violation_detail_; }

  private:
    struct Partition : KafkaReassignment {
        std::int32_t leader = -1;
        Ids original = {};  // the order that must return; empty if it is not known
    };

    Random random_;
    SteadyTime now_ = SteadyTime{} + std::chrono::hours{1};
    Role quorum_role_;
    Quorum quorum_;
    int replication_factor_;
    CoordinatorFiles files_;
    int last_change_ = 0;
    std::map<int, std::set<int>> published_changes_;  // for each generation that a node has stored
    int confirmed_edit_ = 0;
    std::int64_t placement_ = 0;  // of the current coordinator
    coordinator::KnownConfigurations configurations_;
    std::map<std::string, std::string> revisions_;  // by the text of the configuration
    std::map<std::string, Node> nodes_;             // that the platform has
    std::set<int> voters_;
    std::set<int> registered_combined_;  // the brokers that Kafka knows as controllers
    std::map<int, int> sessions_;        // the seconds left to each live broker without a heartbeat
    std::set<int> registered_;           // KRaft also places new replicas on the fenced ones
    std::map<std::string, std::vector<Partition>> topics_;
    std::set<int> cordoned_;  // A cordon outlives its broker.
    std::set<int> throttled_brokers_;
    std::set<std::string> throttled_topics_;
    bool has_all_certificates_ = true;
    agent_api::LogPosition log_end_{.epoch = 1};
    std::map<int, agent_api::LogPosition> lost_logs_;  // of the voters whose disks are gone
    std::map<std::string, std::string> dynamic_;  // These are the values of one key, by broker.
    bool has_fatal_load_ = false;
    std::string violation_;
    std::string violation_detail_;

    bool serves(const Node& node) const { return node.is_up() && has_majority(); }
    bool broker_serves(int id) const;
    bool is_voter_up(int id) const;
    bool is_voter(const Node& node) const {
        return (node.role == Role::zookeeper) == (quorum_ == Quorum::zookeeper) &&
               voters_.contains(node.id) && !lost_logs_.contains(node.id);
    }
    std::vector<int> configured_controllers() const;
    void read_controllers(Node& node);
    void check_quorum_is_found();
    void check_split_ended();
    void store_settings(const agent_api::DynamicSettings& changes);
    Result<coordinator::OrderState> change_settings(const Node& node,
                                                    const coordinator::Order& order);
    Result<coordinator::OrderState> start_crashed(Node& node,
                                                  const coordinator::RestartOrder& order);
    void crash_if_due(Node& node);
    void suffer_settings();
    bool has_current_settings(const Node& node, const document::Document& runs) const;
    void replicate_metadata();
    const std::string& revision_of(const std::string& text);
    void start_jvm(Node& node);
    void end_session(int id);
    void leave_isr(Partition& partition) const;
    void replicate(const std::string& topic, Partition& partition);
    void check_may_stop(const std::string& name);
    void check_not_outdated();
    void check_not_replaced();
    void check_empty(const std::string& name);
    void add_quorum(coordinator::ClusterView& view) const;
    void add_metadata(coordinator::KafkaView& kafka) const;
    Result<coordinator::OrderState> reassign(const std::vector<coordinator::PartitionMove>& moves);
    Result<coordinator::OrderState> ask_kafka(const coordinator::Order& order);
};

}  // namespace ballast::sim::operators
