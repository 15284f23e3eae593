#include "coordinator/state/directory_migration.hpp"

#include <json/value.h>

#include <chrono>
#include <cstddef>
#include <filesystem>
#include <system_error>

#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "common/document/declarations.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/file_lock.hpp"

namespace ballast {
namespace {

// The first records had only `objects` and `deleted`.
void add_empty_history(Json::Value& record) {
    record["digest"] = record["previous_digest"] = record["gap"] = "";
    record["standing"] = "current";
    record["accepts_marks_until"] = 0;
    record["consents"] = record["overrides"] = Json::objectValue;
    for (const auto* const list : {"removed", "marks", "new_marks", "revoked_passwords",
                                   "doubted_users", "uncompared_users"}) {
        record[list] = Json::arrayValue;
    }
}

// Up to 0.3.0, a value such as "7d" was stored as it is, so the text can have another digest.
void replace_text_digests(Json::Value& record, std::string_view declarations) {
    const auto of_text = sha256_hex(declarations.substr(declarations.find('\n') + 1));
    const auto declared = parse_declarations(declarations, kDeclarationsFile);
    for (const auto* const key : {"digest", "previous_digest"}) {
        if (declared && record.get(key, "") == of_text) {
            record[key] = sha256_hex(document::to_yaml(*declared));
        }
    }
}

Result<void> migrate_record_file(const ClusterFolder& folder, FileCalls& calls) {
    constexpr std::chrono::seconds kLongestWait{45};
    const auto migrated = [&] {
        return migrated_record(read_file(folder.root / kDeclarationsRecord).value_or(""),
                               read_file(folder.root / kDeclarationsFile).value_or(""));
    };
    if (!migrated()) {
        return {};
    }
    TRY(const auto lock, FileLock::wait_for(folder.root / kDeclarationsLock, kLongestWait));
    const auto text = migrated();
    return text ? write_file_durably(folder.root / kDeclarationsRecord, *text, kPrivateFile, calls)
                : Result<void>();
}

// The export from before a KRaft migration was once kept apart from the others.
Result<void> move_migration_export(const ClusterFolder& folder, FileCalls& calls) {
    const auto earlier = folder.root / "before-migration.json";
    const auto present = folder.coordinator().root / "inventories/migration.json";
    if (!is_present(earlier) || is_present(present)) {
        return {};
    }
    TRY_VOID(make_folders(present.parent_path(), kPrivateFolder));
    return rename_durably(earlier, present, calls);
}

}  // namespace

std::optional<std::string> migrated_record(std::string_view record, std::string_view declarations) {
    constexpr Json::ArrayIndex kMostRemovedBefore = 2'000;  // 0.2.0 silently dropped older ones.
    const auto stored = parse_json(record, {.bytes = record.size()});
    if (!stored || !stored->isObject()) {
        return std::nullopt;
    }
    auto next = *stored;
    if (!next.isMember("digest")) {
        add_empty_history(next);
    }
    const bool may_have_dropped = (*stored)["removed"].size() >= kMostRemovedBefore;
    next["has_dropped"] = stored->get("has_dropped", may_have_dropped);
    next["doubts_grants"] =
        stored->get("doubts_grants", next["has_dropped"] == true || stored->get("gap", "") != "");
    if (!declarations.empty()) {
        replace_text_digests(next, declarations);
    }
    return next == *stored ? std::nullopt : std::optional(to_json(next));
}

Result<void> migrate_cluster_directory(const ClusterFolder& folder, FileCalls& calls) {
    TRY_VOID(migrate_record_file(folder, calls));
    return move_migration_export(folder, calls);
}

}  // namespace ballast
