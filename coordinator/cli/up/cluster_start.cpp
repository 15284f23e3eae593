#include "coordinator/cli/up/cluster_start.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <functional>
#include <set>

#include "common/base/collect.hpp"
#include "common/base/files.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/config_conflicts.hpp"
#include "common/document/listener_pairs.hpp"
#include "common/document/protocol_version.hpp"
#include "common/document/security_mode.hpp"
#include "coordinator/admin/declared/folder_store.hpp"
#include "coordinator/cli/up/facts.hpp"
#include "coordinator/cli/up/offline_change.hpp"
#include "coordinator/host/client/document_file.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/plan/changes/revision_text.hpp"
#include "coordinator/plan/changes/super_users.hpp"
#include "coordinator/platform/local/kafka_home.hpp"
#include "coordinator/platform/local/program_folder.hpp"
#include "coordinator/state/birth.hpp"
#include "coordinator/state/cluster_id.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/helm_release.hpp"
#include "coordinator/state/newest_version.hpp"
#include "coordinator/state/replication_choice.hpp"
#include "coordinator/state/revisions.hpp"

namespace ballast::cli {
ClusterStart::ClusterStart(const UpOptions& options, UserFolders folders, Processes& processes,
                           const Clock& clock)
    : options_(options),
      folders_(std::move(folders)),
      processes_(processes),
      clock_(clock),
      binaries_(program_folder()),
      index_(folders_.data) {}

Result<void> ClusterStart::open() {
    if (options_.kafka) {
        options_.kafka = find_kafka_version(*options_.kafka, folders_.cache);
        if (std::ranges::count(*options_.kafka, '.') != 2) {
            return fail(ErrorKind::not_found,
                        fmt::format("Kafka {0} is not installed on this host: run `./quickstart "
                                    "--kafka {0} --no-up`, or specify a full version such as 4.4.0",
                                    *options_.kafka));
        }
    }
    std::optional<DocumentFile> file;
    if (!options_.file.empty()) {
        TRY(file, open_document(options_.file));
        file_revision_ = revision_named_in(file->text);
    }
    TRY(place_, choose_place(options_, file ? file->cluster : "", index_));
    TRY_VOID(check_is_local(place_.folder, LocalCommand::up));
    TRY_VOID(options_.allow_downgrade ? Result<void>() : check_not_downgraded(place_.folder, "up"));
    // A first look without the lock, so that a wrong command line makes no folder.
    const auto look = [&]() -> Result<void> {
        auto record = read_record(place_.folder);
        is_new_ = !record;
        if (!record && record.error().kind != ErrorKind::not_found) {
            return std::unexpected(std::move(record).error());
        }
        record_ = record ? *std::move(record) : ClusterRecord{.name = place_.name};
        if (!is_new_) {
            TRY(present_, read_cluster_document(place_.folder));
            TRY_VOID(compare_with_nodes());
        }
        const auto version =
            options_.kafka.value_or(options_.zookeepers ? document::kKafkaWithZooKeeper : "");
        document::Reading base{
            .document = present_.value_or(document::as_new_cluster(
                document::new_document(version.empty() ? document::kDefaultKafka : version),
                document::Reach::loopback)),
            .warnings = {}};
        if (file) {
            TRY(base, read_document(*file, present_ ? &*present_ : nullptr, version,
                                    document::Reach::loopback));
        }
        TRY(auto wanted,
            apply_flags(options_, place_.name, base.document, present_ ? &*present_ : nullptr));
        // Brokers of another version speak to each other as before until somebody says otherwise.
        wanted_ = present_ ? document::with_meetings_kept(
                                 *present_, document::with_protocol_kept(
                                                *present_, std::move(wanted.document)))
                           : std::move(wanted.document);
        // Other stored declarations may be from a restore, which only a file of the user confirms.
        if (const auto stored = read_declarations(place_.folder);
            present_ && present_->mode != document::SecurityMode::strict && stored &&
            stored->empty()) {
            wanted_ = with_administrator(std::move(wanted_));
        }
        wanted_.security.shares_listener_settings |=
            !present_ && needs_shared_listener_settings(wanted_);
        if (const auto overlap =
                document::new_cache_overlap(wanted_, present_ ? &*present_ : nullptr,
                                            std::array{place_.folder.root.string()})) {
            return fail(ErrorKind::refused, document::to_string(*overlap), "SETTING_REFUSED");
        }
        notes_ = std::move(wanted.notes);
        for (const auto& warning : base.warnings) {
            notes_.push_back(document::to_string(warning));
        }
        return is_new_ ? check_new_folder(place_.folder) : Result<void>();
    };
    TRY_VOID(look());
    TRY_VOID(make_folders(place_.folder.root, kPrivateFolder));
    auto lock = FileLock::take(place_.folder.lock());
    if (!lock) {
        return std::unexpected(
            in_context(std::move(lock).error(),
                       "another `up` or `down`, or an operation of the coordinator, is changing "
                       "this cluster; try again in a moment"));
    }
    lock_ = *std::move(lock);
    return look();
}

std::vector<NodeIdentity> ClusterStart::layout(const LayoutInput& input) const {
    return lay_out_nodes(wanted_, input);
}

Result<int> ClusterStart::claim_addresses() {
    // Claims may be lost with the machine's temporary files; clusters know their addresses.
    std::set<int> recorded;
    TRY(const auto entries, index_.list());
    for (const auto& entry : entries) {
        if (const auto record = read_record({entry.dir}); record && record->name != place_.name) {
            recorded.insert(record->block);
        }
    }
    const auto is_free = [&](int block) { return !recorded.contains(block); };
    const auto listens = [](const std::string& address, std::span<const ListenPort> ports) {
        return std::ranges::any_of(
            ports, [&](const ListenPort& port) { return !bind_error(address, port.port).empty(); });
    };
    const auto nodes_can_listen = [&](int block) {
        return is_free(block) &&
               std::ranges::none_of(
                   layout({.block = block, .quorum = quorum_}),
                   [&](const NodeIdentity& node) { return listens(node.address, ports_of(node)); });
    };
    const auto all_can_listen = [&](int block) {
        return nodes_can_listen(block) &&
               !listens(coordinator_address(block), ports::kOfCoordinator);
    };
    // What listens on every address is named by the preflight.
    Result<int> block = 0;
    for (const auto& suits :
         {std::function<bool(int)>(all_can_listen), std::function<bool(int)>(nodes_can_listen),
          std::function<bool(int)>(is_free)}) {
        block = claims_.claim(place_.name, place_.folder.root, record_.block, suits);
        if (block || record_.block != 0) {
            break;
        }
    }
    return block;
}

Result<void> ClusterStart::decide() {
    std::vector<NodeIdentity> present;
    if (!is_new_) {
        TRY(present, read_nodes(place_.folder));
    }
    TRY(quorum_, quorum_layout(place_.folder, wanted_, present));
    TRY(record_.block, claim_addresses());
    nodes_ = layout({.block = record_.block, .quorum = quorum_});

    ClusterFacts facts;
    if (!is_new_) {
        facts.record = record_;
        facts.document = present_;
        facts.declared = read_declarations(place_.folder).value_or(document::Declarations{});
        agents_ = agents_of(place_.folder).value_or(nullptr);
        // Agents have seen what an `up` that was killed did not.
        record_.born = record_.born || is_birth_over(place_.folder, present);
        facts.nodes = collect_facts(place_.folder, present, processes_, agents_);
        facts.upgrade = check_offline_upgrade(place_.folder, present_.value_or(wanted_), wanted_);
    }
    const auto names = to_vector(nodes_, &NodeIdentity::name);
    facts.has_ca = std::filesystem::exists(place_.folder.ca_certificate());
    plan_ = plan_start(facts, wanted_, names);
    plan_with_node_states();
    return read_variables();
}

Result<coordinator::DocumentChange> ClusterStart::change() const {
    if (conflict_ && !options_.confirmed.irreversible && starts() > 0) {
        return fail(ErrorKind::refused,
                    "nothing was changed: " + conflict_->message +
                        "; to continue with the coordinator's, add --yes",
                    conflict_->code);
    }
    if (present_ && !plan_.differences.empty()) {
        TRY(auto revisions, read_revisions(place_.folder));
        if (newer_) {
            revisions.push_back(
                {.number = newer_->state.generation, .text = newer_->state.configuration});
        }
        TRY_VOID(check_base_revision(revisions, wanted_, file_revision_, options_));
    }
    if (!overruled_.empty() && starts() > 0) {
        return coordinator::change_on_nodes(overruled_, wanted_);
    }
    // Its refusals concern a running cluster; plan() has those of a stopped one.
    if (!present_ || plan_.differences.empty()) {
        return coordinator::DocumentChange{};
    }
    auto change = coordinator::compare_documents(*present_, wanted_, {});
    change.warnings.clear();  // They also concern a running cluster.
    judge_super_users(change, *present_, wanted_,
                      coordinator::super_user_history(read_revisions(place_.folder)));
    return change;
}

std::vector<document::DeclarationChange> ClusterStart::declaration_changes() const {
    if (is_new_ || !wanted_.declared.is_given || starts() == 0) {
        return {};
    }
    return document::declaration_changes(
        read_declarations(place_.folder).value_or(document::Declarations{}), wanted_.declared);
}

const NodePlan* ClusterStart::plan_of(const std::string& name) const {
    const auto found = std::ranges::find(plan_.nodes, name, &NodePlan::name);
    return found == plan_.nodes.end() ? nullptr : &*found;
}

NodeAction ClusterStart::action_of(const std::string& name) const {
    const auto* plan = plan_of(name);
    return plan == nullptr ? NodeAction::start : plan->action;
}

const NodeIdentity& ClusterStart::node(const std::string& name) const {
    return *std::ranges::find(nodes_, name, &NodeIdentity::name);
}

std::vector<LostNode> ClusterStart::lost_nodes() const {
    std::vector<LostNode> lost;
    for (const auto& node : nodes_) {
        if (const auto* plan = plan_of(node.name); plan != nullptr && plan->lost_jvm) {
            lost.push_back({node, *plan->lost_jvm});
        }
    }
    return lost;
}

std::size_t ClusterStart::starts() const {
    return static_cast<std::size_t>(
        std::ranges::count(plan_.nodes, NodeAction::start, &NodePlan::action));
}

void ClusterStart::abandon() {
    if (!is_new_) {
        return;
    }
    (void)claims_.release(record_.block, place_.folder.root);
    std::error_code ignored;
    std::filesystem::remove(place_.folder.lock(), ignored);
    std::filesystem::remove(place_.folder.root, ignored);  // only when it is empty
}

Result<void> ClusterStart::write_nodes() {
    for (const auto& node : nodes_) {
        if (starts_node(node)) {
            TRY_VOID(write_node(place_.folder, node));
        }
    }
    return record_.born ? record_birth(true) : Result<void>();
}

Result<int> ClusterStart::write_files() {
    if (starts() == 0) {
        return 0;
    }
    if (is_new_) {
        // Asked before anything is written; add() asks again under the index's lock.
        TRY(const auto entries, index_.list());
        const auto other = std::ranges::find(entries, place_.name, &IndexEntry::name);
        if (other != entries.end() && other->dir != place_.folder.root) {
            return fail(ErrorKind::refused,
                        fmt::format("a cluster named {} already exists in {}: choose another "
                                    "--name, or omit --dir to start that cluster",
                                    place_.name, other->dir.string()));
        }
        record_.created = to_rfc3339(clock_.wall());
    }
    // The document before the record: a folder with a record always has its document. Its
    // revision after it: a folder without a record has nothing else.
    if (!is_new_) {
        TRY_VOID(overtake_nodes());
        TRY_VOID(keep_revision(place_.folder, {}));
    }
    TRY_VOID(write_cluster_document(place_.folder, wanted_));
    TRY_VOID(write_record(place_.folder, record_));
    if (wanted_.declared.is_given) {
        TRY_VOID(submit_if_changed(place_.folder, wanted_.declared));
    }
    TRY_VOID(keep_revision(
        place_.folder, {.at = to_rfc3339(clock_.wall()),
                        .by = "up",
                        .reason = options_.file.empty() ? "ballast up"
                                                        : fmt::format("ballast up --file {}",
                                                                      options_.file.string())}));
    is_new_ = false;
    TRY_VOID(index_.add({place_.name, place_.folder.root}));
    TRY(const int made, renew_certificates());
    TRY_VOID(write_nodes());
    const auto lost = lost_nodes();
    TRY_VOID(choose_replication(place_.folder, std::ranges::any_of(lost, [](const LostNode& node) {
                                    return node.identity.role == Role::kafka;
                                })));
    return made;
}

Result<int> ClusterStart::renew_certificates() {
    TRY(const int made,
        ensure_certificates(place_.folder, place_.name, nodes_, clock_.wall(), system_files(),
                            "localhost", names_for_clients(wanted_, nodes_)));
    if (!agents_ || made != 0) {
        TRY(agents_, agents_of(place_.folder));
    }
    return made;
}

Result<void> ClusterStart::record_birth(bool without_controllers) {
    if (!record_.born) {
        record_.born = true;
        TRY_VOID(write_record(place_.folder, record_));
    }
    TRY(const auto nodes, read_nodes(place_.folder));
    for (const auto& node : nodes) {
        if (node.birth && !(without_controllers && node.role == Role::controller)) {
            TRY_VOID(end_birth_of(place_.folder, node));
        }
    }
    return {};
}

WaitedNode ClusterStart::waited_node(const std::string& name) const {
    const auto* plan = plan_of(name);
    const auto process =
        std::ranges::find(started_, name, &std::pair<std::string, ProcessIdentity>::first);
    return {node(name), process == started_.end() ? std::nullopt : std::optional(process->second),
            plan == nullptr ? "" : plan->note, queued_.contains(name)};
}

std::vector<WaitedNode> ClusterStart::waited() const {
    std::vector<WaitedNode> waited;
    for (const auto& node : nodes_) {
        if (const auto* plan = plan_of(node.name); plan == nullptr || !plan->lost_jvm) {
            waited.push_back(waited_node(node.name));
        }
    }
    return waited;
}

}  // namespace ballast::cli
