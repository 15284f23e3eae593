#include "coordinator/platform/hosts/host_nodes.hpp"

#include <fmt/format.h>
#include <poll.h>

#include <algorithm>
#include <set>
#include <utility>

#include "coordinator/platform/external_nodes.hpp"
#include "coordinator/platform/hosts/host_certificates.hpp"
#include "coordinator/platform/hosts/host_placement.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/platform/placed_cluster.hpp"
#include "coordinator/state/revisions.hpp"

namespace ballast::coordinator {
namespace {

// A host that has never reported, or has not carried out a request yet, may be running the node.
bool may_run(const JoinedHost& host, const std::string& node) {
    return !host.last_contact || !host.has_done(node) ||
           std::ranges::count(host.report.running, node) != 0;
}

void request_state(JoinedHost& host, const std::string& node, const char* state,
                   bool purge = false) {
    auto& requests = host.requests[node];
    const bool is_reached =
        requests.state == kWantRemoved || may_run(host, node) == (requests.state == kWantRunning);
    if (requests.state != state || requests.purge != purge ||
        (host.has_done(node) && !is_reached)) {
        requests.state = state;
        requests.state_id = new_request_id();
        requests.purge = purge;
    }
}

class HostNodes final : public NodePlatform {
  public:
    explicit HostNodes(ClusterFolder folder) : folder_(std::move(folder)) {}

    Result<Instances> observe() override {
        TRY(const auto present, look());
        if (!present) {
            return bundles_->observe();
        }
        std::multimap<std::string, std::string> by_address;
        for (const auto& node : present->members.nodes) {
            by_address.emplace(node.address, node.name);
        }
        Instances instances;
        for (const auto& host : present->hosts) {
            const auto add = [&](const std::string& node) {
                instances.present.insert(node);
                if (may_run(host, node)) {
                    instances.running.insert(node);
                }
            };
            for (auto [at, end] = by_address.equal_range(host.address); at != end; ++at) {
                add(at->second);
            }
            for (const auto& entry : host.requests) {
                add(entry.first);
            }
        }
        return instances;
    }

    Result<void> check_members(const MemberChange& change) override {
        TRY(auto present, look());
        if (!present) {
            return change.hosts.empty()
                       ? bundles_->check_members(change)
                       : fail(ErrorKind::refused,
                              "the coordinator can place nodes only after every host has joined; "
                              "`ballast hosts` shows what is missing");
        }
        TRY_VOID(place(*present, change));
        return {};
    }

    Result<document::Document> planned_document(const MemberChange& change) override {
        TRY(auto present, look());
        if (!present) {
            return change.document;
        }
        TRY(auto layout, place(*present, change));
        return std::move(layout.document);
    }

    Result<void> set_members(const MemberChange& change) override {
        TRY(const auto lock, lock_hosts(folder_));
        TRY(auto present, look());
        if (!present) {
            return bundles_->set_members(change);
        }
        // All hosts look silent just after the coordinator has restarted.
        present->needs_contact = false;
        TRY(const auto layout, place(*present, change));
        const auto& members = layout.cluster;
        // Once a node is no member, only this entry says which host has it.
        for (const auto& node : present->members.nodes) {
            if (members.named(node.name) == nullptr) {
                auto& host = *std::ranges::find(present->hosts, node.address, &JoinedHost::address);
                host.requests.try_emplace(node.name);
            }
        }
        for (const auto& host : present->hosts) {
            TRY_VOID(save_host(folder_, host));
        }
        TRY_VOID(update_file_durably(folder_.root / kMembersChanged, "", kPrivateFile));
        TRY_VOID(
            update_file_durably(folder_.root / file_name::kNodes, to_json(members), kPrivateFile));
        if (to_yaml(layout.document) != to_yaml(present->document)) {
            TRY_VOID(change_document(folder_, layout.document, change.note));
        }
        TRY_VOID(write_coordinator(folder_, members.cluster, members.coordinator,
                                   node_identities(members)));
        return {};
    }

    Result<void> ensure_node(const std::string& name) override {
        return change_host(name,
                           [&](JoinedHost& host) { request_state(host, name, kWantRunning); });
    }

    Result<void> stop_node(const std::string& name) override {
        return change_host(name,
                           [&](JoinedHost& host) { request_state(host, name, kWantStopped); });
    }

    // The entry for the node disappears when its host reports the removal.
    Result<void> remove_node(const std::string& name, bool purge) override {
        TRY(const auto members, read_members(folder_));
        if (members.named(name) != nullptr) {
            return fail(ErrorKind::refused, name + " is still a member of the cluster");
        }
        const auto asked = change_host(
            name, [&](JoinedHost& host) { request_state(host, name, kWantRemoved, purge); });
        return asked || asked.error().kind == ErrorKind::not_found ? Result<void>() : asked;
    }

    // A node on a host asks the coordinator whether it may bootstrap a quorum.
    Result<void> confirm_started(const std::vector<std::string>& /*names*/) override { return {}; }

    // The caller starts the broker next, so this waits a little until the host has written the
    // file.
    Result<void> accept_loss(const std::string& name) override {
        constexpr int kTries = 24;
        constexpr int kPauseMs = 250;
        std::string waiting_for;
        for (int tries = 0; tries < kTries; ++tries) {
            const auto asked = change_host(name, [&](JoinedHost& host) {
                auto& id = host.requests[name].loss_id;
                const bool is_done = !id.empty() && host.report.done[name].loss_id == id;
                id = is_done ? "" : id.empty() ? new_request_id() : id;
                waiting_for = is_done ? "" : host.name;
            });
            if (!asked || waiting_for.empty()) {
                return asked;
            }
            ::poll(nullptr, 0, kPauseMs);
        }
        return fail(
            ErrorKind::refused,
            fmt::format(
                "host {} has not recorded the accepted loss yet; check it with `ballast hosts`",
                waiting_for),
            kPlatformBusy);
    }

    Result<void> prepare_restart(const std::string& name, const document::Document& next) override {
        return certify_new_names(folder_, name, next, SystemClock().wall());
    }

  private:
    ClusterFolder folder_;
    std::unique_ptr<NodePlatform> bundles_ = make_external_nodes(NodeControl::bundles);

    // Nothing while host bundles control the nodes. The configuration is left out.
    Result<std::optional<HostsNow>> look() const {
        if (!is_present(folder_.ca_key())) {
            return std::nullopt;
        }
        HostsNow present;
        present.now = SystemClock().wall();
        TRY(present.members, read_members(folder_));
        TRY(present.hosts, read_joined_hosts(folder_));
        std::set<std::string> joined;
        const bool has_changed_members = is_present(folder_.root / kMembersChanged);
        for (auto& host : present.hosts) {
            joined.insert(host.address);
            // Until then, a bundle can have removed a node for which a request was made.
            std::erase_if(host.requests, [&](const auto& entry) {
                return !has_changed_members && present.members.named(entry.first) == nullptr;
            });
        }
        if (!std::ranges::all_of(present.members.nodes, [&](const ClusterNode& node) {
                return joined.contains(node.address);
            })) {
            return std::nullopt;
        }
        return present;
    }

    Result<MachineLayout> place(HostsNow& present, const MemberChange& change) const {
        TRY(present.document, read_cluster_document(folder_));
        TRY(auto layout, place_members(present, change));
        if (layout.cluster.nodes.size() > present.members.nodes.size()) {
            TRY_VOID(find_replication_password(folder_));
        }
        return layout;
    }

    template <class Change>
    Result<void> change_host(const std::string& node, Change change) {
        TRY(const auto lock, lock_hosts(folder_));
        TRY(auto present, look());
        if (!present) {
            return bundles_->ensure_node(node);  // refuses
        }
        const auto* const member = present->members.named(node);
        const auto host = std::ranges::find_if(present->hosts, [&](const JoinedHost& one) {
            return member != nullptr ? one.address == member->address : one.requests.contains(node);
        });
        if (host == present->hosts.end()) {
            return fail(ErrorKind::not_found, "no host has the node " + node);
        }
        change(*host);
        return save_host(folder_, *host);
    }
};

}  // namespace

std::unique_ptr<NodePlatform> make_host_nodes(ClusterFolder folder) {
    return std::make_unique<HostNodes>(std::move(folder));
}

}  // namespace ballast::coordinator
