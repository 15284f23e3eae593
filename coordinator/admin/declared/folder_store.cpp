#include "coordinator/admin/declared/folder_store.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/directory_migration.hpp"
#include "coordinator/state/helm_release.hpp"
#include "coordinator/state/owned_files.hpp"

namespace ballast {
namespace {

bool has_file(const ClusterFolder& folder, const char* name) {
    std::error_code error;
    return std::filesystem::exists(folder.root / name, error) || error;
}

bool has_had_declarations(const ClusterFolder& folder) {
    return has_file(folder, kDeclarationsFile) || has_file(folder, kChartDeclarations);
}

class FolderStore final : public DeclarationStore {
  public:
    FolderStore(const AdminCluster& cluster, std::optional<FileLock> lock)
        : cluster_(cluster), root_(cluster.folder.root), lock_(std::move(lock)) {}

    bool has_declarations() override { return has_had_declarations(cluster_.folder); }
    Result<std::string> read_declarations() override {
        return read_file(root_ / kDeclarationsFile);
    }
    Result<void> write_declarations(const std::string& text) override {
        return store_private_file(root_ / kDeclarationsFile, text);
    }
    Result<std::string> read_record() override {
        return cluster_.applied_declarations ? cluster_.applied_declarations()
                                             : read_file(root_ / kDeclarationsRecord);
    }
    Result<void> write_record(const std::string& text) override {
        return cluster_.keep_applied_declarations
                   ? cluster_.keep_applied_declarations(text)
                   : store_private_file(root_ / kDeclarationsRecord, text);
    }
    bool was_restored() override { return has_file(cluster_.folder, kRestoredDeclarations); }
    void forget_restore() override { system_files().unlink(root_ / kRestoredDeclarations); }

  private:
    const AdminCluster& cluster_;
    std::filesystem::path root_;
    std::optional<FileLock> lock_;
};

template <class Entry>
Result<void> check_not_declared(const ClusterFolder& folder,
                                std::vector<Entry> document::Declarations::* entries,
                                std::string_view kind, const std::string& name) {
    const auto declared = read_declarations(folder).value_or(document::Declarations{});
    const auto found = std::ranges::find(declared.*entries, name, &Entry::name);
    if (found == (declared.*entries).end() || found->is_deleted) {
        return {};
    }
    return fail(
        ErrorKind::refused,
        fmt::format("{} {} is declared in the cluster configuration, so it would be created "
                    "again; add `delete: true` to its entry, or remove the entry first",
                    kind, name),
        "DECLARED");
}

}  // namespace

Result<std::unique_ptr<DeclarationStore>> open_declarations(const AdminCluster& cluster,
                                                            StoreUse use) {
    constexpr std::chrono::seconds kLongestWait{45};
    if (!cluster.applied_declarations) {  // No coordinator may have opened the directory yet.
        TRY_VOID(migrate_cluster_directory(cluster.folder));
    }
    std::optional<FileLock> lock;
    if (use == StoreUse::changes) {
        TRY_VOID(make_folders(cluster.folder.coordinator().root, kPrivateFolder));
        TRY(lock, FileLock::wait_for(cluster.folder.root / kDeclarationsLock, kLongestWait));
    }
    return std::make_unique<FolderStore>(cluster, std::move(lock));
}

Result<std::unique_ptr<DeclarationStore>> open_used_declarations(const AdminCluster& cluster,
                                                                 StoreUse use,
                                                                 bool changes_access) {
    const auto& folder = cluster.folder;
    if (!cluster.applied_declarations && runs_elsewhere(folder)) {
        return fail(ErrorKind::unreachable, "the coordinator is not responding");
    }
    if (!changes_access && !has_had_declarations(folder)) {
        return nullptr;
    }
    return open_declarations(cluster, use);
}

Result<void> submit_if_changed(const ClusterFolder& folder, const document::Declarations& wanted) {
    if (const auto stored = read_declarations(folder);
        stored && digest_of(*stored) == digest_of(wanted)) {
        return {};
    }
    const AdminCluster cluster{.folder = folder};
    TRY(const auto store, open_declarations(cluster, StoreUse::changes));
    return submit_declarations(*store, wanted, SystemClock().wall());
}

Result<void> store_chart_declarations(const AdminCluster& cluster,
                                      const document::Declarations& declared, ChartValues values) {
    TRY(const auto store, open_declarations(cluster, StoreUse::changes));
    const auto text = document::to_yaml(declared);
    // A new pod first gets the file that the previous one had.
    if (values != ChartValues::changed && !text.empty()) {
        TRY_VOID(store->write_declarations(fmt::format(
            "{}\n{}", values == ChartValues::unchanged ? kRecordedDeclarations : "", text)));
    }
    if (values == ChartValues::unchanged && !text.empty()) {
        TRY(auto state, DeclaredState::load(*store));
        return state.save();
    }
    return submit_declarations(*store, declared, SystemClock().wall(),
                               values == ChartValues::changed);
}

Result<void> check_topic_not_declared(const ClusterFolder& folder, const std::string& name) {
    return check_not_declared(folder, &document::Declarations::topics, "topic", name);
}

Result<void> check_user_not_declared(const ClusterFolder& folder, const std::string& name) {
    return check_not_declared(folder, &document::Declarations::users, "user", name);
}

}  // namespace ballast
