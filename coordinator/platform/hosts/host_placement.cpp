#include "coordinator/platform/hosts/host_placement.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <tuple>

#include "common/base/text.hpp"
#include "common/cluster/limits.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/members.hpp"
#include "common/document/migration.hpp"
#include "coordinator/platform/local/java_home.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {
namespace {

constexpr std::size_t kListedHosts = 5;

class Placement {
  public:
    Placement(const HostsNow& present, const coordinator::MemberChange& change)
        : present_(present), change_(change) {
        for (const auto& host : present.hosts) {
            slots_.push_back({.host = &host, .rack = host.rack});
        }
    }

    Result<void> keep(const ClusterNode& node) {
        const auto slot = std::ranges::find_if(
            slots_, [&](const Slot& one) { return one.host->address == node.address; });
        if (slot == slots_.end()) {
            return fail(ErrorKind::refused, "the host of " + node.name + " has not joined");
        }
        // A crash can leave a new broker in the list of members but not in the configuration.
        if (node.role == Role::kafka && has_node(present_.document, node.role, node.id)) {
            slot->rack = rack_of_broker(present_.document, node.id);
        }
        take(*slot, node.role, node.name);
        return {};
    }

    Result<void> add(Role role, const std::string& name) {
        const auto named = change_.hosts.find(name);
        Slot* best = nullptr;
        std::vector<std::string> reasons;
        for (auto& slot : slots_) {
            if (slot.host->requests.contains(name)) {
                return fail(ErrorKind::refused,
                            fmt::format("host {} has not removed the earlier {} yet; `ballast "
                                        "hosts` shows why",
                                        slot.host->name, name));
            }
            if (named == change_.hosts.end() ? slot.nodes.contains(role)
                                             : slot.host->name != named->second) {
                continue;
            }
            if (auto reason = obstacle(slot, role); !reason.empty()) {
                reasons.push_back(std::move(reason));
            } else if (best == nullptr || rank(slot, role) < rank(*best, role)) {
                best = &slot;
            }
        }
        if (best != nullptr) {
            take(*best, role, name);
            return {};
        }
        if (reasons.empty()) {
            reasons.push_back(
                (named == change_.hosts.end()
                     ? fmt::format("every host already has a {} node", to_string(role))
                     : fmt::format("no host named {} has joined", named->second)) +
                "; add a host with `ballast join-token create`");
        }
        reasons.resize(std::min(reasons.size(), kListedHosts));
        return fail(ErrorKind::refused,
                    fmt::format("cannot place {}: {}", name, join(reasons, "; ")),
                    "NO_SUITABLE_HOST");
    }

    // Only the racks of brokers matter, but lay_out() wants one on every host or on none.
    Machines machines() const {
        Machines machines;
        for (const auto& slot : slots_) {
            if (slot.nodes.empty()) {
                continue;
            }
            auto& machine = machines.all.emplace_back();
            machine.name = machines.coordinator = slot.host->name;
            machine.address = slot.host->address;
            machine.rack = !has_racks() ? "" : slot.rack.empty() ? "none" : slot.rack;
            for (const auto& entry : slot.nodes) {
                machine.nodes.push_back(entry.second);
            }
        }
        return machines;
    }

  private:
    struct Slot {
        const JoinedHost* host = nullptr;
        std::string rack;
        std::map<Role, std::string> nodes = {};
    };

    const HostsNow& present_;
    const coordinator::MemberChange& change_;
    std::vector<Slot> slots_;
    std::map<std::pair<Role, std::string>, int> in_rack_;

    bool has_racks() const { return !change_.document.kafka.racks.empty(); }

    void take(Slot& slot, Role role, const std::string& name) {
        slot.nodes[role] = name;
        ++in_rack_[{role, slot.rack}];
    }

    std::tuple<bool, int, std::size_t> rank(const Slot& slot, Role role) {
        return {!slot.host->is_responding(present_.now), in_rack_[{role, slot.rack}],
                slot.nodes.size()};
    }

    std::string obstacle(const Slot& slot, Role role) const {
        const auto& host = *slot.host;
        if (const auto other = slot.nodes.find(role); other != slot.nodes.end()) {
            return fmt::format("host {} already runs {}, which listens on the same ports",
                               host.name, other->second);
        }
        if (const auto broker = slot.nodes.find(Role::kafka);
            role == Role::controller && broker != slot.nodes.end()) {
            const auto* const member = present_.members.named(broker->second);
            if (member != nullptr && brokers_vote(present_.document) &&
                member->id < present_.members.voting_brokers) {
                return fmt::format(
                    "host {} runs {} in combined mode, which uses the controller port {} (add a "
                    "host with `ballast join-token create`)",
                    host.name, member->name, ports::kController);
            }
        }
        for (const auto& entry : host.requests) {
            if (entry.first.starts_with(to_string(role))) {
                return fmt::format("host {} has not removed {} yet", host.name, entry.first);
            }
        }
        if (present_.needs_contact && !host.is_responding(present_.now)) {
            return fmt::format("host {} is not responding (check its host service)", host.name);
        }
        if (role == Role::kafka && has_racks() && slot.rack.empty()) {
            return fmt::format(
                "host {} has no rack, but the brokers do (join it again with --rack)", host.name);
        }
        return missing_software(host, change_.document.kafka.version);
    }
};

}  // namespace

std::string missing_software(const JoinedHost& host, const std::string& kafka_version) {
    if (std::ranges::count(host.report.kafka_versions, kafka_version) == 0) {
        return fmt::format(
            "host {0} does not have Kafka {1} (install the package ballast-kafka-{1} there)",
            host.name, kafka_version);
    }
    const int java = kafka_version.starts_with("3.") ? kOldestJava : kOldestJavaOfKafka4;
    return host.report.java_version >= java
               ? ""
               : fmt::format("host {} does not have Java {} or newer (install it there)", host.name,
                             java);
}

Result<MachineLayout> place_members(const HostsNow& present,
                                    const coordinator::MemberChange& change) {
    const auto& wanted = change.document;
    if (is_migrating(wanted) && present.members.cluster_id.empty() && change.cluster_id.empty()) {
        return fail(ErrorKind::refused,
                    "the controllers need Kafka's cluster ID, which is not known yet; try again "
                    "when a broker is serving");
    }
    Placement placement(present, change);
    for (const auto& node : present.members.nodes) {
        if (has_node(wanted, node.role, node.id)) {
            TRY_VOID(placement.keep(node));
        }
    }
    for (const auto role : kAllRoles) {
        for (const int id : ids_of(wanted, role)) {
            if (const auto name = node_name(role, id); present.members.named(name) == nullptr) {
                TRY_VOID(placement.add(role, name));
            }
        }
    }
    TRY(auto layout, lay_out(wanted, placement.machines()));
    layout.cluster.coordinator = present.members.coordinator;
    TRY_VOID(add_quorum(present.members, change.cluster_id, layout));
    if (std::ranges::all_of(ids_of(wanted, Role::kafka), [&](int id) {
            return rack_of_broker(wanted, id) == rack_of_broker(layout.document, id);
        })) {
        layout.document.kafka.racks = wanted.kafka.racks;
    }
    TRY_VOID(storable_text(layout.document));
    return layout;
}

}  // namespace ballast
