#include "coordinator/host/restore/take_over.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <algorithm>
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/document/members.hpp"
#include "common/tls/pinned_context.hpp"
#include "coordinator/host/restore/restore.hpp"
#include "coordinator/host/restore/restored_credentials.hpp"
#include "coordinator/host/restore/stored_journal.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/platform/hosts/stored_state.hpp"
#include "coordinator/state/backup_schedule.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/owned_files.hpp"
#include "coordinator/state/revisions.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast {
namespace {

// A CA rotation may have continued after the backup. The CA that signed the host's certificate is
// the current one, and a CA that the host no longer trusts stays removed.
Result<void> use_current_ca(StateFiles& owned, const std::string& trusted,
                            const std::string& host_certificate) {
    auto authorities = certificates_in(owned[file_name::kCaCertificatePath]);
    std::erase_if(authorities,
                  [&](const std::string& authority) { return !trusted.contains(trim(authority)); });
    for (const auto* const file : {file_name::kCaKeyPath, "pki/next-ca.key"}) {
        for (const auto& authority : authorities) {
            const auto look =
                look_at_certificate(authority, owned.contains(file) ? owned[file] : "", "");
            if (look && look->has_its_key && is_of_any(host_certificate, {authority})) {
                owned[file_name::kCaCertificatePath] = join(authorities, "");
                owned[file_name::kCaKeyPath] = owned.extract(file).mapped();
                return {};
            }
        }
    }
    return fail(ErrorKind::refused,
                "the backup does not have the key of the CA that this host uses, so it belongs to "
                "another cluster or is older than the last CA rotation; use a newer backup",
                "CA_MISMATCH");
}

Result<void> choose_state(TakeOverPlan& plan, const Backup& backup, const ClusterFolder& home) {
    // A backup of an earlier release can have an outdated cluster.yaml beside a current journal.
    const auto journaled = journaled_configuration(backup.journal);
    TRY(const auto saved, journaled ? journaled : document_in(backup.files));
    const auto root =
        parse_json(backup.journal, {.bytes = backup.journal.size()}).value_or(Json::objectValue);
    TRY(const auto revisions, JsonView(root).objects("revisions"));
    auto newest = revisions.empty() ? 0 : revisions.back().integer("number").value_or(0);
    plan.state.document = saved;
    // The coordinator compares with the other nodes when it starts.
    for (auto& [name, node] : coordinator::read_node_states(home)) {
        if (node.state.generation > newest) {
            newest = node.state.generation;
            plan.state = std::move(node);
        }
    }
    if (const auto differences = document::differences(saved, plan.state.document);
        !differences.empty()) {
        plan.notes.push_back("these changes are newer than the backup and stay in force: " +
                             join(differences, "; "));
    }
    std::vector candidates{plan.state.state.members,
                           read_file(home.root / file_name::kNodes).value_or("")};
    for (const auto& [path, content] : backup.files) {
        if (path.ends_with(file_name::kNodes)) {
            candidates.push_back(content);
        }
    }
    TRY(plan.members, coordinator::matching_members(plan.state.document, candidates));
    return {};
}

// By name. Their open requests belong to operations that have ended since.
Result<std::map<std::string, JoinedHost>> take_saved_hosts(StateFiles& owned) {
    std::map<std::string, JoinedHost> hosts;
    for (auto& [path, content] : owned) {
        if (path.starts_with("hosts/")) {
            const std::string name = std::filesystem::path(path).stem();
            TRY(hosts[name], parse_joined_host(name, content));
            hosts[name].requests.clear();
            content = to_json(hosts[name]);
        }
    }
    return hosts;
}

Result<void> choose_hosts(TakeOverPlan& plan) {
    TRY(auto hosts, take_saved_hosts(plan.owned));
    auto& own = hosts[plan.record.machine];
    own.name = plan.record.machine;
    for (const auto& name : plan.record.nodes) {
        if (const auto* const node = plan.members.named(name)) {
            own.address = node->address;
            own.rack = node->role == Role::kafka ? rack_of_broker(plan.state.document, node->id)
                                                 : own.rack;
        }
    }
    if (own.address.empty()) {
        return fail(
            ErrorKind::refused,
            "this host has no node and joined after the backup; run the command on another host");
    }
    plan.host = own;
    std::set<std::string> joined;
    for (const auto& [name, host] : hosts) {
        joined.insert(host.address);
        if (name != own.name && members_at(plan.members, host.address).empty()) {
            plan.notes.push_back(
                fmt::format("host {0} has no node through which it could find this coordinator; "
                            "join it with a token from `ballast join-token create --replace {0}`, "
                            "or run `ballast hosts remove {0}`",
                            name));
        }
    }
    for (const auto& node : plan.members.nodes) {
        if (joined.insert(node.address).second) {
            plan.notes.push_back(
                fmt::format("the backup does not know the host of {} ({}); run `ballast join-token "
                            "create`, and the printed command on that host, which restarts nothing",
                            node.name, node.address));
        }
    }
    return {};
}

Result<void> check_schedule_works(const StateFiles& owned, const ClusterFolder& home) {
    if (!owned.contains(kBackupScheduleFile)) {
        return {};
    }
    TRY(const auto json, parse_json(owned.at(kBackupScheduleFile)));
    TRY(const auto schedule, parse_backup_schedule(json));
    return schedule.directory.empty() ? Result<void>()
                                      : check_backup_directory(schedule.directory, home);
}

}  // namespace

Result<TakeOverPlan> plan_take_over(const Backup& backup, const ClusterFolder& home, WallTime now) {
    const HostServiceFiles service(home.root);
    TakeOverPlan plan;
    TRY(plan.record, read_machine_record(home.root));
    const auto credentials = read_file(service.credentials());
    if (plan.record.cluster != backup.cluster || !credentials) {
        return fail(
            ErrorKind::refused,
            fmt::format("{} is not a joined host of cluster {}; for a cluster that uses host "
                        "bundles, restore on the admin host and run `ballast coordinator move`",
                        home.root.string(), backup.cluster));
    }
    plan.owned = backup.files;
    std::erase_if(plan.owned, [](const auto& file) { return !is_owned_file(file.first); });
    TRY(const auto trusted, read_file(service.trusted()));
    TRY_VOID(use_current_ca(plan.owned, trusted, *credentials));
    auto& password = plan.owned[std::string("pki/") + kReplicationPassword];
    for (const auto& node : plan.record.nodes) {
        const auto in_use = read_file(home.root / "keys" / node / kReplicationPassword);
        if (in_use && parse_replication_passwords(*in_use).serial >=
                          parse_replication_passwords(password).serial) {
            password = *in_use;
        }
    }
    if (is_present(home.root / kMembersChanged)) {
        plan.owned[kMembersChanged] = "";
    }
    // The new coordinator must not accept a revoked token until it has asked the nodes.
    auto revoked = parse_revocations(
                       plan.owned.contains(kRevocationsPath) ? plan.owned.at(kRevocationsPath) : "")
                       .value_or(Revocations());
    for (const auto& node : plan.record.nodes) {
        const auto held =
            read_file(home.node(node).state() / "revocations.txt", kLargestRevocations);
        if (merge_revocations(revoked,
                              parse_revocations(held.value_or("")).value_or(Revocations()))) {
            plan.owned[kRevocationsPath] = revocations_text(revoked);
        }
    }
    plan.notes = credential_notes({}, plan.owned);
    if (plan.owned.contains(kDeclarationsFile)) {
        plan.notes.emplace_back(kDeclarationsNote);
    }
    if (const auto works = check_schedule_works(plan.owned, home); !works) {
        plan.notes.push_back("scheduled backups will fail on this host: " + works.error().message);
    }
    TRY_VOID(choose_state(plan, backup, home));
    TRY_VOID(choose_hosts(plan));
    plan.members.coordinator = plan.host.address;
    const auto saved = backup.files.contains(kPlacementFile)
                           ? parse_placement(backup.files.at(kPlacementFile))
                           : CoordinatorPlacement{};
    plan.placement = next_placement(
        std::ranges::max(saved, newest_placement(home), {}, &CoordinatorPlacement::number),
        plan.host.address, now);
    if (!backup.journal.empty()) {
        TRY(auto restored, without_unfinished_operations(backup.journal, now));
        plan.journal = std::move(restored.text);
        for (const auto& id : restored.cancelled) {
            plan.notes.push_back(id + " was unfinished in the backup and is restored as cancelled");
        }
    }
    return plan;
}

bool old_coordinator_answers(const ClusterFolder& home) {
    const HostServiceFiles service(home.root);
    const auto endpoint =
        parse_coordinator_url(std::string(trim(read_file(service.url()).value_or(""))));
    const auto context = tls::pinned_context(read_file(service.trusted()).value_or(""));
    return endpoint && context && ask_over_tls(*endpoint, *context, "/v1/join", {});
}

Result<void> write_taken_over_state(const TakeOverPlan& plan, const Backup& backup,
                                    const ClusterFolder& home, WallTime now) {
    const auto replaced = new_replaced_directory(home, now);
    if (is_present(home.coordinator().root)) {
        TRY_VOID(make_folders(replaced, kPrivateFolder));
        TRY_VOID(rename_durably(home.coordinator().root, replaced / "coordinator"));
    }
    TRY_VOID(install_owned_files(home, plan.owned, replaced.filename()));
    for (const auto& [path, content] : backup.files) {
        if (path == "coordinator/token" || path.starts_with("coordinator/inventories/")) {
            TRY_VOID(store_private_file(home.root / path, content));
        }
    }
    if (!plan.journal.empty()) {
        TRY(auto journal, parse_json(plan.journal, {.bytes = plan.journal.size()}));
        journal.removeMember(kOwnedFilesMember);
        TRY_VOID(take_revisions(home, journal));
        TRY_VOID(store_private_file(home.root / imported_journal_path(), to_json(journal)));
    }
    TRY_VOID(write_cluster_document(home, plan.state.document));
    if (const int generation = plan.state.state.generation; generation > 0) {
        const auto [path, content] =
            revision_file({generation, document::revision(plan.state.document),
                           coordinator::adoption_note(now), plan.state.state.configuration});
        TRY_VOID(store_private_file(home.root / path, content));
    }
    TRY_VOID(store_private_file(home.root / file_name::kNodes, to_json(plan.members)));
    return store_placement(home.root, plan.placement);
}

}  // namespace ballast
