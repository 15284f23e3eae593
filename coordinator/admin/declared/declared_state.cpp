#include "coordinator/admin/declared/declared_state.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/bytes.hpp"
#include "common/base/collect.hpp"
#include "common/document/document.hpp"
#include "coordinator/admin/declared/declared_values.hpp"
#include "coordinator/admin/declared/dropped_users.hpp"
#include "coordinator/guard/effect.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/store/records.hpp"

namespace ballast {
namespace {

std::int64_t unix_seconds(WallTime time) {
    return std::chrono::duration_cast<std::chrono::seconds>(time.time_since_epoch()).count();
}

Result<std::optional<std::string>> if_stored(Result<std::string> text) {
    if (!text && text.error().kind != ErrorKind::not_found) {
        return std::unexpected(std::move(text).error());
    }
    return text ? std::optional(*std::move(text)) : std::nullopt;
}

// `object` is an entry of AppliedRecord::deleted.
std::string deletion_mark(const std::string& object) {
    const auto name = object.substr(object.find(' ') + 1);
    return mark_name(object.starts_with("topic ") ? topic_path(name) : user_path(name),
                     guard::kDeletion, "");
}

}  // namespace

std::string digest_of(const document::Declarations& declared) {
    return sha256_hex(document::to_yaml(declared));
}

Result<DeclaredState> DeclaredState::load(DeclarationStore& store,
                                          const document::Declarations* expected) {
    DeclaredState state(store);
    TRY(const auto file, if_stored(store.read_declarations()));
    TRY(const auto text, if_stored(store.read_record()));
    const auto record = parse_applied_record(text.value_or(""));
    state.record = state.saved_ = record.value_or(AppliedRecord{});
    state.has_file_ = file.has_value();
    state.was_restored_ = store.was_restored();
    for (const auto& object : state.record.deleted) {
        state.record.marks.insert(deletion_mark(object));
    }
    // Commands write a record before anything is declared.
    const bool has_record =
        text && (!record || !record->digest.empty() ||
                 record->objects != coordinator::Inventory{} || !record->deleted.empty());
    if (file) {
        const bool is_recorded = file->starts_with(kRecordedDeclarations);
        const auto body = file->substr(file->find('\n') + 1);
        const bool is_expected =
            is_recorded && expected != nullptr && body == document::to_yaml(*expected);
        state.declared = is_expected ? *expected : parse_declarations(*file, kDeclarationsFile);
        state.match_file(is_recorded, has_record);
    } else if (has_record && state.record.digest != digest_of({})) {
        state.declared = fail(ErrorKind::not_found, "the applied declarations are not stored");
    }
    if (state.was_restored_ || (text && !record)) {
        state.distrust();
        // The file shows that there was a record, even if that is lost too.
        if (!file && state.declared) {
            state.record.digest = digest_of({});
            state.unsaved_file_ = fmt::format("{}\n", kRecordedDeclarations);
        }
        state.has_file_ = true;
    }
    return state;
}

void DeclaredState::distrust() {
    constexpr std::size_t kGapBytes = 8;
    record.standing = Standing::outdated;
    record.gap = random_hex(kGapBytes);
    record.newer_than_gap.clear();
    record.consents.clear();
    record.doubts_grants = true;
    record.accepts_marks_until = 0;
}

void DeclaredState::match_file(bool needs_record, bool has_record) {
    if (!declared) {
        if (record.digest.empty() && record.gap.empty()) {
            distrust();
        }
        return;
    }
    const auto digest = digest_of(*declared);
    if (digest == record.digest) {
        return;
    }
    if (digest == record.previous_digest) {
        // An apply was interrupted between its two writes.
        record.standing = Standing::outdated;
        record.accepts_marks_until = 0;
    } else if (needs_record || !record.digest.empty()) {
        distrust();
    } else {
        const auto marks = marks_of(*declared);
        record.marks.insert(marks.begin(), marks.end());
        // Format 4 wrote no record while it had only users to create.
        if (!has_record && (!declared->topics.empty() || !marks.empty())) {
            distrust();
        }
        record.standing = has_record ? record.standing : Standing::unproven;
        unsaved_file_ = fmt::format("{}\n{}", kRecordedDeclarations, document::to_yaml(*declared));
    }
    record.digest = digest;
}

bool DeclaredState::is_current() const {
    return declared &&
           (record.standing == Standing::current || record.standing == Standing::resuming);
}

void DeclaredState::accept(document::Declarations wanted, WallTime now) {
    if (is_current()) {  // No pass may have seen them.
        remember_users(record, *declared);
    }
    record.previous_digest = std::exchange(record.digest, digest_of(wanted));
    const bool is_repeated = declared && record.previous_digest == record.digest &&
                             record.standing == Standing::current && has_file_;
    if (record.standing != Standing::current) {
        record.standing = record.gap.empty() ? Standing::current : Standing::resuming;
    }
    for (const auto& user : wanted.users) {
        if (record.standing == Standing::resuming && !user.is_deleted) {
            record.doubted_users.insert(user.name);
            record.uncompared_users.insert(user.name);
        }
    }
    record.accepts_marks_until = 0;
    const auto marks = marks_of(wanted);
    std::ranges::set_difference(record.new_marks, marks,
                                std::inserter(record.marks, record.marks.end()));
    record.new_marks = marks;
    std::erase_if(record.consents, [&](const auto& one) { return !marks.contains(one.first); });
    std::erase_if(record.deleted, [&](const std::string& object) {
        return !marks.contains(deletion_mark(object));
    });
    if (!record.newer_than_gap.empty()) {
        auto paths = to_set(wanted.topics, [](const auto& one) { return topic_path(one.name); });
        paths.merge(to_set(wanted.users, [](const auto& one) { return user_path(one.name); }));
        std::erase_if(record.newer_than_gap, [&](const auto& one) { return !paths.contains(one); });
    }
    end_outdated_overrides(record, wanted);
    declared = std::move(wanted);
    if (!is_repeated) {
        touch(now);
    }
}

// The time makes the coordinator notice a file that is applied again.
void DeclaredState::touch(WallTime now) {
    if (declared && (has_file_ || !declared->empty() || !declared->confirm_access.empty() ||
                     !record.users.empty())) {
        unsaved_file_ = fmt::format("{} Applied at {}.\n{}", kRecordedDeclarations,
                                    to_rfc3339(now, true), document::to_yaml(*declared));
    }
}

// A revocation must not wait for room. First the oldest revoked ACLs keep only their hashes, then
// the newly applied objects stay unrecorded, then the oldest revocations go, and at last all
// objects.
Result<void> DeclaredState::write_what_fits() {
    auto next = record;
    for (;;) {
        const auto written =
            next == saved_ ? Result<void>() : store_->write_record(record_text(next));
        if (written) {
            record.removed = next.removed;
            record.removed_acls = next.removed_acls;
            record.has_dropped = next.has_dropped;
            record.doubts_grants = next.doubts_grants;
            saved_ = std::move(next);
            return {};
        }
        if (written.error().code != coordinator::kRecordTooLarge) {
            return written;
        }
        const bool has_objects = next.objects != coordinator::Inventory{};
        if (!next.removed_acls.empty()) {
            next.drop_older_acl_texts();
        } else if (has_objects && next.objects != saved_.objects) {
            why_incomplete = written.error().message;
            next.objects = saved_.objects;
        } else if (!next.removed.empty()) {
            next.drop_older_removed();
        } else if (has_objects) {
            why_incomplete = written.error().message;
            next.objects = {};
        } else {
            return written;
        }
    }
}

Result<void> DeclaredState::save_record() {
    if (!store_->has_declarations()) {
        unsaved_file_.reset();
    }
    return save();
}

Result<void> DeclaredState::save() {
    TRY_VOID(record == saved_ ? Result<void>() : write_what_fits());
    if (unsaved_file_) {
        TRY_VOID(store_->write_declarations(*unsaved_file_));
        unsaved_file_.reset();
    }
    if (std::exchange(was_restored_, false)) {
        store_->forget_restore();
    }
    return {};
}

void end_outdated_overrides(AppliedRecord& record, const document::Declarations& declared) {
    if (record.overrides.empty()) {
        return;
    }
    const auto values = declared_values(declared);
    for (auto next = record.overrides.begin(); next != record.overrides.end();) {
        auto& entry = next->second;
        const auto value = values.find(next->first);
        if (value == values.end() || entry.declared.value_or(value->second) != value->second ||
            (entry.value == value->second && entry.operation.empty())) {
            next = record.overrides.erase(next);
        } else {
            entry.declared = value->second;
            ++next;
        }
    }
}

Result<void> submit_declarations(DeclarationStore& store, document::Declarations wanted,
                                 WallTime now, bool marks_count) {
    constexpr std::chrono::minutes kMarksCountFor{10};
    TRY(auto state, DeclaredState::load(store));
    state.accept(std::move(wanted), now);
    state.touch(now);
    state.record.accepts_marks_until = marks_count ? unix_seconds(now + kMarksCountFor) : 0;
    return state.save();
}

bool accepts_marks(const AppliedRecord& record, WallTime now) {
    return unix_seconds(now) < record.accepts_marks_until;
}

}  // namespace ballast
