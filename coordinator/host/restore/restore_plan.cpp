#include "coordinator/host/restore/restore_plan.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <array>
#include <set>

#include "common/base/clock.hpp"
#include "common/base/first_few.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "coordinator/host/restore/newer_state.hpp"
#include "coordinator/host/restore/restored_credentials.hpp"
#include "coordinator/host/restore/stored_journal.hpp"
#include "coordinator/state/backup_schedule.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast {
namespace {

std::string content_of(const StateFiles& files, const std::string& path) {
    const auto found = files.find(path);
    return found == files.end() ? "" : found->second;
}

// Empty if the text is no JSON object with that string.
std::string json_member(const std::string& text, const char* member) {
    const auto root = parse_json(text, {.bytes = text.size()});
    return root ? JsonView(*root).string(member).value_or("") : "";
}

// The node that a path belongs to; empty if none.
std::string node_of_path(const std::string& path) {
    const auto parts = split(path, '/');
    return parts.size() > 2 && parts[0] == "nodes" ? std::string(parts[1]) : "";
}

// What identifies a cluster in its files. Whatever is lost stays empty.
struct ClusterTraces {
    std::string name;
    std::string id;
    std::string created;
    std::set<std::string> nodes;
};

ClusterTraces traces_in(const StateFiles& files) {
    const auto record = content_of(files, file_name::kRecord);
    ClusterTraces traces{.name = json_member(record, "name"),
                         .id = std::string(trim(content_of(files, "cluster-id"))),
                         .created = json_member(record, "created")};
    for (const auto& [path, content] : files) {
        const auto name = node_of_path(path);
        if (name.empty() || !path.ends_with("/node.json")) {
            continue;
        }
        traces.nodes.insert(name);
        if (const auto node = parse_node_identity(content)) {
            traces.name = traces.name.empty() ? node->cluster : traces.name;
            traces.id = traces.id.empty() ? node->quorum.cluster_id : traces.id;
        }
    }
    return traces;
}

// A file that is in the way is reported under the first subject whose prefix its path has.
struct StateSubject {
    std::string_view prefix;
    std::string_view words;
};
constexpr std::array kStateSubjects{
    StateSubject{file_name::kDocument, "the current cluster configuration"},
    StateSubject{"coordinator/revisions/", "configuration revisions"},
    StateSubject{"coordinator/inventories/", "saved inventories"},
    StateSubject{"coordinator/token", "the current API tokens"},
    StateSubject{"pki/ca.", "the current CA"},
    StateSubject{"pki/next-ca.", "the CA rotation in progress"},
    StateSubject{"users/", "the current credentials of users"},
    StateSubject{"nodes/", "the current identities or keys of nodes"},
    StateSubject{"", "other files"}};

constexpr std::size_t kMostInConflict = 10;

class RestorePlanner {
  public:
    RestorePlanner(const Backup& backup, const PresentState& present, const std::string& only)
        : backup_(backup),
          present_(present),
          only_(only),
          saved_(traces_in(backup.files)),
          found_(traces_in(present.files)),
          on_hosts_(backup.files.contains(file_name::kHosts)) {}

    Result<RestorePlan> run() {
        TRY_VOID(check_backup());
        TRY_VOID(check_same_cluster());
        if (only_.empty()) {
            keep_newer_state(backup_, present_, plan_);
            saved_ = traces_in(backup_.files);
        }
        std::ranges::move(keep_revocations(backup_.files, present_.files),
                          std::back_inserter(plan_.notes));
        compare_files();
        describe_credentials();
        describe_losses();
        if (only_.empty()) {
            compare_members();
            TRY_VOID(compare_journals());
            add_seals();
        }
        return std::move(plan_);
    }

  private:
    Backup backup_;
    const PresentState& present_;
    const std::string& only_;
    ClusterTraces saved_;
    ClusterTraces found_;
    bool on_hosts_;
    RestorePlan plan_;

    bool differs(const std::string& path) const {
        return present_.files.contains(path) &&
               content_of(present_.files, path) != content_of(backup_.files, path);
    }

    Result<void> check_backup() const {
        if (saved_.name != backup_.cluster ||
            !backup_.files.contains(file_name::kCaCertificatePath) ||
            !backup_.files.contains(file_name::kRecord) ||
            !backup_.files.contains(file_name::kDocument)) {
            return fail(ErrorKind::invalid,
                        "the backup is damaged: it lacks cluster.json, cluster.yaml or pki/ca.crt",
                        "BACKUP_DAMAGED");
        }
        const auto read =
            document::read_accepted(backup_.files.at(file_name::kDocument), file_name::kDocument);
        if (!read) {
            return fail(ErrorKind::invalid,
                        "this version of Ballast cannot read the backup's cluster configuration; "
                        "restore it with the version that created it:\n" +
                            document::to_lines(read.error()));
        }
        if (!only_.empty() && !present_.files.contains(file_name::kRecord)) {
            return fail(ErrorKind::refused,
                        "--only needs an intact cluster directory: restore the whole backup");
        }
        return {};
    }

    // Empty if nothing shows that the directory belongs to another cluster.
    std::string other_cluster() const {
        if (!found_.name.empty() && found_.name != saved_.name) {
            return "cluster " + found_.name;
        }
        if (!found_.id.empty() && !saved_.id.empty()) {
            return found_.id == saved_.id ? ""
                                          : fmt::format("a cluster with the ID {} instead of {}",
                                                        found_.id, saved_.id);
        }
        // A directory made from an operator bundle has the cluster's CA, but its own time.
        const bool is_other = !found_.created.empty() && found_.created != saved_.created &&
                              differs(file_name::kCaCertificatePath);
        return is_other ? "a cluster with another CA, created at " + found_.created : "";
    }

    Result<void> check_same_cluster() const {
        const auto other = other_cluster();
        if (other.empty()) {
            return {};
        }
        return fail(ErrorKind::refused,
                    fmt::format("the backup is of cluster {}, but the directory belongs to {}: use "
                                "that cluster's backup, or move its directory away first",
                                backup_.cluster, other),
                    "OTHER_CLUSTER");
    }

    // Certificates that the CA has issued are restored with it.
    bool is_chosen(const std::string& path) const {
        return only_.empty() || path.starts_with(only_ + "/") ||
               (only_ == "pki" &&
                (path.starts_with("coordinator/pki/") ||
                 (found_.nodes.contains(node_of_path(path)) && path.contains("/pki/"))));
    }

    // A node that runs on this host keeps its own files, which can be newer than the backup. Only
    // a node that trusts another CA gets the saved keys, or nobody could connect to it.
    bool node_keeps(const std::string& path) const {
        const auto node = node_of_path(path);
        if (on_hosts_ || node.empty() || !present_.files.contains(path)) {
            return false;
        }
        const auto pki = fmt::format("nodes/{}/pki/", node);
        return !path.starts_with(pki) || !backup_.files.contains(path) ||
               !differs(pki + file_name::kCaCertificate);
    }

    // With `--only pki`, certificates that were renewed under the same CA stay.
    bool stays(const std::string& path) const {
        if (only_ == "pki" && present_.files.contains(path) &&
            (path == "pki/tokens.json" || path == kBackupScheduleFile)) {
            return true;
        }
        // An old schedule must not end the encryption of backups.
        if (path == kBackupScheduleFile &&
            !json_member(content_of(present_.files, path), "passphrase").empty() &&
            json_member(content_of(backup_.files, path), "passphrase").empty()) {
            return true;
        }
        // The record has the overrides that were made after the backup.
        if (path == kDeclarationsRecord && present_.files.contains(path)) {
            return true;
        }
        // These two only move forward.
        const auto present = content_of(present_.files, path);
        const auto saved = content_of(backup_.files, path);
        if ((path == kPlacementFile &&
             parse_placement(present).number > parse_placement(saved).number) ||
            (path.ends_with(kReplicationPassword) &&
             parse_replication_passwords(present).serial >
                 parse_replication_passwords(saved).serial)) {
            return true;
        }
        const bool is_issued = !path.starts_with("pki/") || path.starts_with("pki/operator.");
        const auto directory = path.substr(0, path.rfind('/') + 1);
        return node_keeps(path) || (only_ == "pki" && is_issued && present_.files.contains(path) &&
                                    !differs(directory + file_name::kCaCertificate));
    }

    void compare_files() {
        for (const auto& [path, content] : backup_.files) {
            if (!is_chosen(path) || stays(path)) {
                continue;
            }
            if (differs(path) && path != kRevocationsPath) {  // That list only grows.
                plan_.replaced[path] = present_.files.at(path);
            }
            if (differs(path) || !present_.files.contains(path)) {
                plan_.writes[path] = content;
            }
        }
        // Other files and directories at the top can be the administrator's own.
        const std::set<std::string_view> ours{"coordinator", file_name::kHosts, "nodes", "pki",
                                              "users"};
        for (const auto& [path, content] : present_.files) {
            if (!backup_.files.contains(path) && ours.contains(split(path, '/').front()) &&
                is_chosen(path) && !stays(path)) {
                plan_.removals.push_back(path);
            }
        }
    }

    void describe_credentials() {
        auto after = plan_.writes;
        after.insert(present_.files.begin(), present_.files.end());
        for (const auto& path : plan_.removals) {
            after.erase(path);
        }
        if (after.contains(kDeclarationsFile) && only_ != "pki" && !plan_.changes_nothing()) {
            plan_.notes.emplace_back(kDeclarationsNote);
        }
        std::ranges::move(credential_notes(present_.files, std::move(after)),
                          std::back_inserter(plan_.notes));
    }

    void describe_losses() {
        auto paths = plan_.removals;
        for (const auto& [path, content] : plan_.replaced) {
            paths.push_back(path);
        }
        std::map<const StateSubject*, std::set<std::string>> lost;
        for (const auto& path : paths) {
            const auto& subject = *std::ranges::find_if(
                kStateSubjects, [&](const auto& one) { return path.starts_with(one.prefix); });
            const auto below = std::filesystem::path(path.substr(subject.prefix.size()));
            lost[&subject].insert(!subject.prefix.ends_with('/') ? path
                                  : below.has_parent_path()      ? below.begin()->string()
                                                                 : below.stem().string());
        }
        for (const auto& [subject, names] : lost) {
            plan_.conflicts.push_back(fmt::format("{} would be lost: {}", subject->words,
                                                  first_few(names, kMostInConflict)));
        }
        if (!on_hosts_ && std::ranges::any_of(found_.nodes, [&](const std::string& node) {
                return plan_.replaced.contains(fmt::format("nodes/{}/pki/ca.crt", node));
            })) {
            plan_.conflicts.emplace_back(
                "the nodes trust another CA than the backup's; clients that trust only the "
                "current CA would no longer connect");
        }
    }

    void compare_members() {
        // What an interrupted restore has written so far is no evidence of a removed node.
        const bool knows_members =
            on_hosts_ ? present_.files.contains(file_name::kRecord) : !present_.volumes.empty();
        std::set<std::string> returning;
        for (const auto& node : saved_.nodes) {
            if (!(on_hosts_ ? found_.nodes.contains(node) : present_.volumes.contains(node))) {
                returning.insert(node);
            }
        }
        auto added = found_.nodes;
        std::erase_if(added, [&](const std::string& node) { return saved_.nodes.contains(node); });
        if (!added.empty()) {
            plan_.conflicts.push_back(fmt::format(
                "nodes that were added after the backup would no longer be managed, although they "
                "may hold replicas: {}",
                first_few(added, kMostInConflict)));
        }
        if (knows_members && !returning.empty()) {
            plan_.conflicts.push_back(fmt::format(
                "nodes that were removed or lost after the backup would be members again: {}",
                first_few(returning, kMostInConflict)));
        } else if (!returning.empty()) {
            plan_.notes.push_back(fmt::format(
                on_hosts_ ? fmt::runtime("the backup lists the nodes {}; if nodes were added or "
                                         "removed since, correct cluster.yaml and hosts.yaml "
                                         "before you create host bundles")
                          : fmt::runtime("the directory has no volume of {}, and a backup has no "
                                         "Kafka data; put the volumes back before `ballast up`"),
                first_few(returning, kMostInConflict)));
        }
    }

    Result<void> compare_journals() {
        if (backup_.journal.empty()) {
            return {};
        }
        const auto created = parse_rfc3339(backup_.created).value_or(WallTime());
        TRY(const auto restored, without_unfinished_operations(backup_.journal, created));
        if (present_.journal == restored.text) {
            return {};
        }
        const auto lost = present_.journal ? operations_not_in(*present_.journal, backup_.journal)
                                           : std::unexpected(present_.journal.error());
        if (!lost) {
            plan_.conflicts.push_back(
                "the current journal would be replaced, and it cannot be read: " +
                lost.error().message);
        } else if (!lost->empty()) {
            plan_.conflicts.push_back(
                "the current record of operations would be lost: " +
                first_few(std::set(lost->begin(), lost->end()), kMostInConflict));
        } else if (!on_hosts_ && !present_.journal->empty() &&
                   operations_not_in(backup_.journal, *present_.journal) ==
                       std::vector<std::string>()) {
            return {};  // the coordinator's own journal says the same
        }
        plan_.removals.insert(plan_.removals.end(), present_.journal_files.begin(),
                              present_.journal_files.end());
        plan_.writes[imported_journal_path()] = restored.text;
        for (const auto& id : restored.cancelled) {
            plan_.notes.push_back(fmt::format(
                "{0} was unfinished when the backup was created and is restored as cancelled; "
                "check `ballast operations show {0}` and `ballast health`",
                id));
        }
        return {};
    }

    void add_seals() {
        for (const auto* path : {file_name::kHosts, file_name::kRecord}) {
            if (!plan_.changes_nothing() && backup_.files.contains(path)) {
                plan_.seals.emplace_back(path, backup_.files.at(path));
            }
        }
    }
};

}  // namespace

Result<RestorePlan> plan_restore(const Backup& backup, const PresentState& present,
                                 const std::string& only) {
    return RestorePlanner(backup, present, only).run();
}

}  // namespace ballast
