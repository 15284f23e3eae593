#include "coordinator/admin/declared/entry_marks.hpp"

#include <fmt/format.h>

#include "common/base/bytes.hpp"
#include "coordinator/admin/declared/declared_values.hpp"

namespace ballast {
namespace {

std::string what_stays(const guard::Effect& effect, bool was_applied) {
    if (effect.key == guard::kDeletion) {
        return effect.object + (was_applied ? " exists again, and is not deleted a second time"
                                            : " is not deleted");
    }
    return was_applied
               ? fmt::format("{}: {} is {} but is declared as {}; it is not set back, because {}",
                             effect.object, effect.key, effect.from, effect.to, effect.message)
               : fmt::format("{}: {} stays {}, because {}", effect.object, effect.key, effect.from,
                             effect.message);
}

}  // namespace

EntryMarks::EntryMarks(AppliedRecord& record, bool is_new_file, std::string path,
                       std::set<std::string> marks, document::TextMap confirm)
    : record_(record),
      is_new_file_(is_new_file),
      path_(std::move(path)),
      marks_(std::move(marks)),
      confirm_(std::move(confirm)),
      advised_(confirm_) {}

// The code depends on the object, the value that is replaced and the last gap in the record.
std::string unused_code(const AppliedRecord& record, const std::string& mark,
                        const guard::Effect& effect) {
    std::string code;
    for (int used = 0; code.empty() || record.marks.contains(mark + code); ++used) {
        code = document::kBeforeCode +
               sha256_hex(fmt::format("{} {} {}", effect.id(), used, record.gap))
                   .substr(0, kCodeDigits);
    }
    return code;
}

// Returns an empty text if a plain mark counts, or would count once it is added.
std::string EntryMarks::why_plain_mark_fails(const std::string& mark, bool was_applied) const {
    if (was_applied || record_.marks.contains(mark)) {
        return "was applied before, and counts only once";
    }
    if (!record_.gap.empty() && !record_.newer_than_gap.contains(path_)) {
        return "may have been applied before the coordinator's record was restored or lost";
    }
    return is_new_file_ || !marks_.contains(mark)
               ? ""
               : "could not be checked against Kafka when the file was applied";
}

bool EntryMarks::confirms(const guard::Effect& effect, bool was_applied) {
    const auto mark = mark_name(path_, effect.key, effect.to);
    const auto stored = record_.consents.find(mark);
    if (stored == record_.consents.end() || stored->second != effect.id()) {
        const auto& given = confirm_[effect.key];
        const bool has_code = given.contains(document::kBeforeCode);
        const auto specific = effect.to + unused_code(record_, mark, effect);
        const auto why = has_code ? "has a code for another object or value, or was used before"
                                  : why_plain_mark_fails(mark, was_applied);
        const bool is_marked = marks_.contains(mark);
        if (!is_new_file_ || !is_marked || (!why.empty() && given != specific)) {
            advised_[effect.key] = why.empty() ? effect.to : specific;
            unconfirmed_.push_back({effect, was_applied, is_marked && !was_applied ? why : ""});
            return false;
        }
        record_.consents[mark] = effect.id();
    }
    consent_.effects.insert(effect.id());
    return true;
}

guard::Consent EntryMarks::finish(DeclarationReport& report) {
    // An entry has one `confirm` key, so each message prints all of it.
    for (const auto& [effect, was_applied, why] : unconfirmed_) {
        const bool deletes = effect.key == guard::kDeletion;
        (was_applied ? report.drift : report.refused)
            .push_back(fmt::format(
                "{}{}; to accept that{}, set `{}` in its entry", what_stays(effect, was_applied),
                why.empty()
                    ? ""
                    : fmt::format("; its `{}` {}", deletes ? "delete: true" : "confirm", why),
                deletes ? " " + effect.message : "", document::confirm_line(advised_)));
    }
    for (const auto& mark : marks_) {
        if (is_new_file_) {
            record_.marks.insert(mark);
        }
        const auto stored = record_.consents.find(mark);
        if (stored != record_.consents.end() && !consent_.effects.contains(stored->second)) {
            record_.consents.erase(stored);
        }
    }
    return consent_;
}

}  // namespace ballast
