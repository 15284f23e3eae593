#include "coordinator/host/restore/stored_journal.hpp"

#include <json/value.h>

#include <set>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "coordinator/host/client/coordinator_client.hpp"
#include "coordinator/operations/journal/moved_journal.hpp"
#include "coordinator/operations/journal/operation_json.hpp"
#include "coordinator/operations/journal/outdated.hpp"
#include "coordinator/state/file_lock.hpp"
#include "coordinator/store/sqlite_journal.hpp"

namespace ballast {
namespace {

constexpr const char* kJournalDatabase = "coordinator/operations.db";

Result<coordinator::KeptOperations> operations_in(const std::string& journal) {
    return journal.empty() ? coordinator::KeptOperations{}
                           : coordinator::read_kept_operations(journal);
}

}  // namespace

std::string imported_journal_path() {
    return std::string("coordinator/") + coordinator::kMovedJournal;
}

std::vector<std::string> stored_journal_files(const ClusterFolder& folder) {
    std::vector<std::string> paths{kJournalDatabase, std::string(kJournalDatabase) + "-wal",
                                   imported_journal_path()};
    std::erase_if(paths, [&](const std::string& path) { return !is_present(folder.root / path); });
    return paths;
}

Result<std::string> read_stored_journal(const ClusterFolder& folder) {
    std::string imported;
    if (is_present(folder.root / imported_journal_path())) {
        TRY(imported, read_file(folder.root / imported_journal_path()));
    }
    if (!is_present(folder.root / kJournalDatabase)) {
        return imported;
    }
    TRY(const auto database, coordinator::open_journal(folder.root / kJournalDatabase));
    TRY(const auto own, database->load());
    TRY(const auto moved, operations_in(imported));
    return moved.epoch > own.epoch ? imported : to_json(coordinator::to_json_value(own));
}

Result<RestoredJournal> without_unfinished_operations(const std::string& journal, WallTime at) {
    TRY(auto kept, coordinator::read_kept_operations(journal));
    RestoredJournal restored;
    for (auto& operation : kept.operations) {
        // The nodes tell whether a drain has ended since.
        if (is_in_foreground(operation) || is_stalled_maintenance(operation)) {
            const std::string why = "it was unfinished in the backup that was restored";
            coordinator::apply(operation, coordinator::OperationEvent::cancel, at, why);
            coordinator::apply(operation, coordinator::OperationEvent::idle, at, why);
            restored.cancelled.push_back(operation.id);
        }
    }
    // The other members hold the revisions and the record of dynamic broker configuration.
    TRY(auto root, parse_json(journal, {.bytes = journal.size()}));
    root["operations"] = coordinator::to_json_value(kept)["operations"];
    restored.text = to_json(root);
    TRY_VOID(coordinator::read_kept_operations(restored.text));  // it has grown
    return restored;
}

Result<std::vector<std::string>> operations_not_in(const std::string& journal,
                                                   const std::string& other) {
    TRY(const auto ours, operations_in(journal));
    TRY(const auto theirs, operations_in(other));
    std::set<std::string> known;
    for (const auto& operation : theirs.operations) {
        known.insert(to_json(coordinator::to_json_value(operation)));
    }
    const auto first = theirs.operations.empty() ? 0 : theirs.operations.front().number;
    std::vector<std::string> ids;
    for (const auto& operation : ours.operations) {
        if (operation.number >= first &&
            !known.contains(to_json(coordinator::to_json_value(operation)))) {
            ids.push_back(operation.id);
        }
    }
    return ids;
}

Result<std::string> current_journal(const ClusterFolder& folder) {
    if (!is_locked(folder.coordinator().init_lock())) {
        return read_stored_journal(folder);
    }
    TRY(const auto running, find_coordinator(folder));
    TRY(const auto answer, ask_coordinator(running, {.target = "/v1/journal"}));
    return to_json(answer);
}

std::set<std::string> incomplete_revisions_in(const std::string& journal) {
    return incomplete_revisions(coordinator::OperationBook(
        operations_in(journal).value_or(coordinator::KeptOperations{}).operations));
}

Result<document::Document> journaled_configuration(const std::string& journal) {
    TRY(const auto root, parse_json(journal, {.bytes = journal.size()}));
    TRY(const auto revisions, JsonView(root).objects("revisions"));
    const auto text = revisions.empty() ? "" : revisions.back().string("text").value_or("");
    const auto read = document::read_accepted(text, "the current revision");
    return !text.empty() && read ? Result<document::Document>(*read)
                                 : fail(ErrorKind::invalid,
                                        "the coordinator did not report a configuration that this "
                                        "version of Ballast can read");
}

}  // namespace ballast
