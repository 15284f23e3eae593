#include "coordinator/platform/local/local_platform.hpp"

#include <fmt/format.h>

#include <cstdio>
#include <utility>

#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "coordinator/operations/journal/moved_journal.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/directory_migration.hpp"
#include "coordinator/state/owned_files.hpp"
#include "coordinator/state/revisions.hpp"
#include "coordinator/store/kept_inventories.hpp"
#include "coordinator/store/sqlite_journal.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::chrono::seconds kLook{1};

class LocalPlatform final : public Platform {
  public:
    LocalPlatform(std::filesystem::path folder, std::unique_ptr<NodePlatform> nodes)
        : folder_(std::move(folder)),
          inventories_(folder_ / "inventories"),
          nodes_(std::move(nodes)) {}

    NodePlatform& nodes() override { return *nodes_; }

    Result<void> prepare() override {
        known_ = read_file(identity()).value_or("");
        return {};
    }

    // The migration comes last, because a moved journal can bring a record of an earlier release.
    Result<Journal> open_journal() override {
        TRY(auto journal, open_or_replace_journal());
        TRY_VOID(migrate_cluster_directory(cluster()));
        return journal;
    }

    // A damaged journal is put aside: what is under way is seen at the agents, and their epochs
    // are, too.
    Result<Journal> open_or_replace_journal() {
        const auto file = folder_ / "operations.db";
        auto journal = open_sound(file);
        if (journal) {
            TRY_VOID(take_moved(*journal));
            return mark_as_used(std::move(journal));
        }
        if (journal.error().code != "JOURNAL_DAMAGED") {
            return journal;
        }
        const auto aside =
            fmt::format("{}.damaged-{}", file.string(), to_rfc3339(SystemClock().wall()));
        fmt::print(stderr, "{}; the file was moved to {}\n", journal.error().message, aside);
        std::error_code failed;
        std::filesystem::rename(file, aside, failed);
        std::filesystem::rename(file.string() + "-wal", aside + "-wal", failed);
        return mark_as_used(open_sound(file));
    }

    // Scaling and the installation of a host bundle change the list of nodes.
    boost::asio::awaitable<void> attend(Coordinator coordinator) override {
        for (;;) {
            co_await async_pause(kLook);
            const auto now = co_await run_blocking(coordinator.disk,
                                                   [file = identity()] { return read_file(file); });
            if (now && *now != known_) {
                known_ = *now;
                coordinator.reload(known_);
            }
        }
    }

    Result<document::Document> document() override { return read_cluster_document(cluster()); }

    Result<void> may_apply(const document::Document& /*wanted*/) override { return {}; }

    Result<void> accept_document(const document::Document& document,
                                 const RevisionNote& note) override {
        return change_document(cluster(), document, note);
    }

    Result<std::vector<Revision>> revisions() override { return read_revisions(cluster()); }

    Result<std::string> read_record(Record record) override {
        constexpr std::size_t kLargestRecord = std::size_t{64} << 20U;
        return read_file(record_file(record), kLargestRecord);
    }

    Result<void> write_record(Record record, const std::string& text) override {
        const auto file = record_file(record);
        TRY_VOID(make_folders(file.parent_path(), kPrivateFolder));
        return write_file_durably(file, text, kPrivateFile);
    }

    Result<void> keep_inventory(const std::string& operation, const std::string& text) override {
        return inventories_.keep(operation, text);
    }

    Result<std::string> inventory_before(const std::string& operation) override {
        return inventories_.read(operation);
    }

    boost::asio::awaitable<Result<std::string>> rack_of(std::string) override {
        co_return fail(ErrorKind::not_found,
                       "the racks of this cluster are set in its cluster configuration");
    }

  private:
    std::filesystem::path folder_;
    KeptInventories inventories_;
    std::unique_ptr<NodePlatform> nodes_;
    std::string known_;  // coordinator.json as it was read

    ClusterFolder cluster() const { return {folder_.parent_path()}; }
    std::filesystem::path identity() const { return folder_ / file_name::kCoordinator; }

    // What the coordinator before this one left on another machine.
    Result<void> take_moved(Journal& journal) {
        const auto file = folder_ / kMovedJournal;
        const auto text = read_file(file);
        if (!text) {
            return text.error().kind == ErrorKind::not_found ? Result<void>()
                                                             : std::unexpected(text.error());
        }
        TRY(const auto moved, in_context(read_kept_operations(*text), file.string()));
        TRY(const auto root, parse_json(*text, {.bytes = std::size_t{16} << 20U}));
        if (moved.epoch > journal.kept.epoch || journal.kept.epoch == 0) {
            TRY_VOID(import_journal(journal, moved, root));
        }
        TRY_VOID(take_revisions(cluster(), root));
        TRY(journal.kept, journal.store->load());
        std::error_code ignored;  // it is as old as the journal from now on
        std::filesystem::remove(file, ignored);
        return {};
    }

    std::filesystem::path record_file(Record record) const {
        return folder_ / "inventories" / (std::string(key_of(record)) + ".json");
    }

    // The epoch is saved last, so that all of this is repeated after a crash.
    Result<void> import_journal(Journal& journal, KeptOperations moved, const Json::Value& root) {
        ++moved.epoch;  // the copy on the previous host is the older one from now on
        TRY(const auto settings, JsonView(root).string_or("live_settings", ""));
        if (!settings.empty()) {
            TRY_VOID(write_record(Record::live_settings, settings));
        }
        TRY_VOID(note_restored_declarations(cluster()));
        TRY(const auto declared, JsonView(root).string_or("applied_declarations", ""));
        // A record that is still here is newer than that of a backup.
        if (!declared.empty() && !read_record(Record::applied_declarations)) {
            TRY_VOID(write_record(Record::applied_declarations, declared));
        }
        if (root.isMember(kOwnedFilesMember)) {
            TRY(const auto files, decode_owned_files(root[kOwnedFilesMember]));
            TRY_VOID(install_owned_files(cluster(), files, fmt::format("epoch-{}", moved.epoch)));
        }
        return take_over(*journal.store, journal.kept, moved);
    }

    // The epoch tells which of two copies of a journal is newer, but many operations never need
    // one. Only a journal that no coordinator has used may keep the epoch 0.
    static Result<Journal> mark_as_used(Result<Journal> journal) {
        if (journal && journal->kept.epoch == 0) {
            TRY_VOID(journal->store->save_epoch(++journal->kept.epoch));
        }
        return journal;
    }

    static Result<Journal> open_sound(const std::filesystem::path& file) {
        Journal journal;
        TRY(journal.store, coordinator::open_journal(file));
        TRY(journal.kept, journal.store->load());
        return journal;
    }
};

}  // namespace

std::unique_ptr<Platform> make_local_platform(std::filesystem::path folder,
                                              std::unique_ptr<NodePlatform> nodes) {
    return std::make_unique<LocalPlatform>(std::move(folder), std::move(nodes));
}

}  // namespace ballast::coordinator
