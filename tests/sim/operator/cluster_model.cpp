#include "tests/sim/operator/cluster_model.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "common/cluster/roles.hpp"
#include "common/document/members.hpp"
#include "tests/sim/operator/listener_model.hpp"

namespace ballast::sim::operators {
namespace {

using namespace coordinator;

constexpr int kSessionSeconds = 6;

std::string name_of(Role role, int id) {
    return fmt::format("{}-{}", to_string(role), id);
}

bool has_replica(const KafkaReassignment& partition, int id) {
    return std::ranges::count(partition.replicas, id) > 0;
}

}  // namespace

ClusterModel::ClusterModel(std::uint64_t seed)
    : random_(~seed),
      quorum_role_(kAllRoles.at(seed % kAllRoles.size())),
      quorum_(quorum_role_ == Role::zookeeper ? Quorum::zookeeper : Quorum::kraft),
      replication_factor_(random_.chance(30) ? 2 : 3) {
    document::Document first;
    first.name = "demo";
    first.kafka.replicas = static_cast<int>(random_.between(3, 5));
    first.zookeeper.replicas = quorum_role_ == Role::zookeeper ? 3 : 0;
    first.controllers.replicas = quorum_role_ == Role::controller ? 3 : 0;
    if (quorum_ == Quorum::kraft && seed / kAllRoles.size() % 2 == 1) {
        first.kafka.version = "4.4.0";
    }
    store_document(std::move(first));
    const auto ids = ids_of(files_.document, quorum_role_);
    voters_ = {ids.begin(), ids.begin() + 3};
    up();
    while (std::ssize(sessions_) < files_.document.kafka.replicas ||
           !std::ranges::all_of(nodes_, [](const auto& entry) { return entry.second.is_up(); })) {
        pass_second();
    }
    create_topic();
    create_topic();
}

WallTime ClusterModel::wall() const {
    return WallTime{} + std::chrono::floor<std::chrono::seconds>(now_.time_since_epoch());
}

void ClusterModel::require(bool holds, const char* invariant, const std::string& detail) {
    if (!holds && violation_.empty()) {
        violation_ = invariant;
        violation_detail_ = detail;
    }
}

bool ClusterModel::is_voter_up(int id) const {
    return voters_.contains(id) && std::ranges::any_of(nodes_, [&](const auto& entry) {
               const auto& node = entry.second;
               return node.id == id && is_voter(node) && node.is_up();
           });
}

bool ClusterModel::has_majority() const {
    const auto up = std::ranges::count_if(nodes_, [&](const auto& entry) {
        const auto& node = entry.second;
        return node.is_up() && is_voter(node);
    });
    return 2 * up > std::ssize(voters_);
}

bool ClusterModel::broker_serves(int id) const {
    const auto session = sessions_.find(id);
    return session != sessions_.end() && session->second == kSessionSeconds;
}

const std::string& ClusterModel::revision_of(const std::string& text) {
    const auto [entry, is_new] = revisions_.try_emplace(text);
    if (is_new) {
        auto read = document::read_accepted(text, "offered").value();
        entry->second = document::revision(read);
        configurations_.emplace(entry->second, std::move(read));
    }
    return entry->second;
}

void ClusterModel::start_jvm(Node& node) {
    node.runs = true;
    ++node.incarnation;
    node.starts_in = static_cast<int>(random_.between(2, 5));
    node.revision = node.next_revision;
    read_controllers(node);
}

// The last replica in the ISR stays there.
void ClusterModel::leave_isr(Partition& partition) const {
    for (const auto id : partition.replicas) {
        if (!sessions_.contains(id) && partition.isr.size() > 1) {
            partition.isr.erase(id);
        }
    }
    const auto may_lead = [&](int id) {
        return partition.isr.contains(id) && sessions_.contains(id);
    };
    if (!may_lead(partition.leader)) {
        const auto next = std::ranges::find_if(partition.replicas, may_lead);
        partition.leader = next == partition.replicas.end() ? -1 : *next;
    }
}

void ClusterModel::end_session(int id) {
    sessions_.erase(id);
    for (auto& [name, partitions] : topics_) {
        for (auto& partition : partitions) {
            leave_isr(partition);
        }
    }
}

void ClusterModel::replicate(const std::string& topic, Partition& partition) {
    const auto is_damaged = [&](int id) {
        const auto node = nodes_.find(name_of(Role::kafka, id));
        return node != nodes_.end() && node->second.damaged_topic == topic;
    };
    for (const auto id : partition.replicas) {
        if (!partition.isr.contains(id) && broker_serves(id) && broker_serves(partition.leader) &&
            random_.chance(40) && !is_damaged(id)) {
            partition.isr.insert(id);
        }
    }
    if (partition.is_running()) {
        partition.complete(quorum_);
    }
    leave_isr(partition);
}

void ClusterModel::pass_second() {
    now_ += std::chrono::seconds{1};
    for (auto& [id, left] : sessions_) {
        --left;
    }
    for (auto& [name, node] : nodes_) {
        node.starts_in = std::max(0, node.starts_in - 1);
        if (node.stops_in > 0 && --node.stops_in == 0) {
            node.runs = false;
        }
    }
    if (listeners) {
        listeners->pass_second();
    }
    if (has_bad_settings) {
        suffer_settings();
    }
    if (!has_majority()) {
        return;
    }
    for (const auto& [name, node] : nodes_) {
        if (node.role == Role::kafka && node.is_up()) {
            sessions_[node.id] = kSessionSeconds;
            registered_.insert(node.id);
        }
    }
    replicate_metadata();
    std::erase_if(sessions_, [](const auto& session) { return session.second <= 0; });
    for (auto& [name, partitions] : topics_) {
        for (auto& partition : partitions) {
            replicate(name, partition);
        }
    }
}

void ClusterModel::create_topic() {
    std::vector<int> brokers;
    std::ranges::copy_if(registered_, std::back_inserter(brokers), [&](int id) {
        return quorum_ == Quorum::kraft ? !cordoned_.contains(id) : sessions_.contains(id);
    });
    if (!has_majority() || std::ssize(brokers) < replication_factor_) {
        return;
    }
    std::vector<Partition> partitions(2);
    for (auto& partition : partitions) {
        auto next = random_.below(brokers.size());
        while (std::ssize(partition.replicas) < replication_factor_) {
            const int id = brokers[next++ % brokers.size()];
            partition.replicas.push_back(id);
            if (sessions_.contains(id)) {
                partition.isr.insert(id);
            }
        }
        partition.original = partition.replicas;
        if (partition.isr.empty()) {
            return;
        }
        leave_isr(partition);
    }
    topics_.emplace(fmt::format("topic-{:02}", topics_.size()), std::move(partitions));
}

// Its agent restarts it after its session has expired.
void ClusterModel::kill_broker(std::uint64_t choice) {
    const auto ids = ids_of(files_.document, Role::kafka);
    const auto found = nodes_.find(name_of(Role::kafka, ids[choice % ids.size()]));
    if (found != nodes_.end() && found->second.is_up()) {
        start_jvm(found->second);
        found->second.starts_in += kSessionSeconds + static_cast<int>(random_.below(30));
    }
}

void ClusterModel::down() {
    for (auto& [name, node] : nodes_) {
        node.runs = false;
        node.stops_in = 0;
        if (node.role == Role::kafka) {
            end_session(node.id);
        }
    }
}

void ClusterModel::up() {
    list_members();
    for (const auto& name : files_.listed) {
        (void)ensure_node(name);
    }
    publish_state();
}

void ClusterModel::list_members() {
    files_.listed.clear();
    for (const auto role : kAllRoles) {
        for (const int id : ids_of(files_.document, role)) {
            files_.listed.push_back(name_of(role, id));
            nodes_.try_emplace(files_.listed.back(), Node{.role = role, .id = id});
        }
    }
}

Instances ClusterModel::instances() const {
    Instances instances;
    for (const auto& [name, node] : nodes_) {
        instances.present.insert(name);
        if (node.runs) {
            instances.running.insert(name);
        }
    }
    return instances;
}

Result<void> ClusterModel::ensure_node(const std::string& name) {
    const auto found = nodes_.find(name);
    if (found == nodes_.end()) {
        return fail(ErrorKind::not_found, "there is no node " + name);
    }
    if (auto& node = found->second; !node.runs) {
        check_not_outdated();
        node.next_revision = files_.revision;
        node.controllers = configured_controllers();
        start_jvm(node);
    }
    return {};
}

void ClusterModel::check_may_stop(const std::string& name) {
    const auto& node = nodes_.at(name);
    if (!is_voter(node) || !is_voter_up(node.id) || !has_majority()) {
        return;
    }
    const auto others =
        std::ranges::count_if(voters_, [&](int id) { return id != node.id && is_voter_up(id); });
    require(2 * others > std::ssize(voters_), "majority", name + " was stopped");
}

void ClusterModel::check_empty(const std::string& name) {
    const auto node = nodes_.find(name);
    if (node == nodes_.end() || node->second.role != Role::kafka) {
        return;
    }
    for (const auto& [topic, partitions] : topics_) {
        for (const auto& partition : partitions) {
            require(!has_replica(partition, node->second.id), "removed_empty",
                    fmt::format("{} has a replica of {}", name, topic));
        }
    }
}

void ClusterModel::stop_node(const std::string& name) {
    const auto found = nodes_.find(name);
    if (found == nodes_.end() || !found->second.runs || found->second.stops_in > 0) {
        return;
    }
    check_may_stop(name);
    auto& node = found->second;
    if (node.role == Role::kafka && node.is_up()) {
        end_session(node.id);
    }
    node.stops_in = static_cast<int>(random_.between(1, 5));
}

void ClusterModel::remove_node(const std::string& name) {
    stop_node(name);
    if (const auto found = nodes_.find(name); found != nodes_.end() && !found->second.runs) {
        check_empty(name);
        require(!is_voter(found->second), "majority", name + " was removed while it was a voter");
        nodes_.erase(found);
    }
}

void ClusterModel::offer(const std::string& name, const std::string& text) {
    if (const auto found = nodes_.find(name); found != nodes_.end() && found->second.runs) {
        check_not_outdated();
        found->second.next_revision = revision_of(text);
    }
}

bool ClusterModel::unregister_broker(int id) {
    if (!has_majority() || sessions_.empty()) {
        return false;
    }
    registered_.erase(id);
    return true;
}

bool ClusterModel::set_cordon(const std::string& name, bool is_cordoned) {
    const auto node = nodes_.find(name);
    if (node == nodes_.end() || !serves(node->second)) {
        return false;
    }
    if (is_cordoned) {
        cordoned_.insert(node->second.id);
    } else {
        cordoned_.erase(node->second.id);
    }
    return true;
}

bool ClusterModel::set_voter(int id, bool votes) {
    const auto node = nodes_.find(name_of(quorum_role(), id));
    if (!has_majority() || (votes && (node == nodes_.end() || !node->second.is_up()))) {
        return false;
    }
    const auto before = voters_;
    if (votes) {
        voters_.insert(id);
    } else {
        voters_.erase(id);
    }
    // ZooKeeper refuses a configuration that has no quorum, and KRaft does not.
    if (quorum_ == Quorum::zookeeper && !has_majority()) {
        voters_ = before;
        return false;
    }
    require(has_majority(), "majority", fmt::format("the vote of node {} changed", id));
    check_quorum_is_found();
    return true;
}

void ClusterModel::check_settled() {
    check_split_ended();
    if (listeners) {
        listeners->check_settled();
    }
    std::size_t members = 0;
    for (const auto role : kAllRoles) {
        for (const int id : ids_of(files_.document, role)) {
            ++members;
            const auto name = name_of(role, id);
            const auto found = nodes_.find(name);
            if (found == nodes_.end() || !serves(found->second)) {
                require(false, "members_run", name + " is not serving");
                continue;
            }
            // A revision also covers the members and other roles, which need no restart.
            const auto is_current = [&](const std::string& revision) {
                const auto& other = configurations_.at(revision);
                return other.logging.level == files_.document.logging.level &&
                       (role != Role::kafka || has_current_settings(found->second, other)) &&
                       (role != Role::zookeeper ||
                        other.zookeeper.config == files_.document.zookeeper.config);
            };
            require(is_current(found->second.revision), "one_revision",
                    name + " runs another configuration");
            require(is_current(found->second.next_revision), "one_revision",
                    name + " would restart with another configuration");
            require(role != Role::kafka || !cordoned_.contains(id), "no_cordon_left",
                    name + " is cordoned");
            require(role != Role::kafka || !throttled_brokers_.contains(id), "no_throttle_left",
                    name + " is throttled");
        }
    }
    require(members == nodes_.size(), "members_run", "a former member was not removed");
    require(has_all_certificates_, "certificates_complete", "a rotation left files unwritten");
    require(throttled_topics_.empty(), "no_throttle_left", "a topic is throttled");
    for (const auto& [name, partitions] : topics_) {
        for (const auto& partition : partitions) {
            require(!partition.is_running(), "operations_end", name + " is being reassigned");
            require(std::ssize(partition.replicas) == replication_factor_, "factor_kept", name);
            for (const int id : partition.replicas) {
                require(has_node(files_.document, Role::kafka, id), "removed_empty",
                        fmt::format("kafka-{} has a replica of {}", id, name));
            }
        }
    }
}

}  // namespace ballast::sim::operators
