// Turns the marks of one declared topic or user, `delete: true` and `confirm`, into consents that
// count once and for one object. Pure.
#pragma once

#include "coordinator/admin/declared/applied_record.hpp"
#include "coordinator/admin/declared/declaration_report.hpp"

namespace ballast {

// Returns the code that confirms the effect now, beginning with document::kBeforeCode.
std::string unused_code(const AppliedRecord& record, const std::string& mark,
                        const guard::Effect& effect);

class EntryMarks {
  public:
    // Only a newly applied file gives new consents. `marks` is as marks_of() returns it.
    EntryMarks(AppliedRecord& record, bool is_new_file, std::string path,
               std::set<std::string> marks, document::TextMap confirm);

    // Returns whether the effect has a consent. `was_applied` means that the change would undo what
    // somebody did after it had been applied, which is drift instead of a refusal.
    bool confirms(const guard::Effect& effect, bool was_applied);

    // Reports what is not confirmed, remembers the marks, and ends the entry's consents whose
    // effects are gone. Returns the consent to the confirmed effects.
    guard::Consent finish(DeclarationReport& report);

  private:
    struct Unconfirmed {
        guard::Effect effect;
        bool was_applied = false;
        std::string why;
    };

    AppliedRecord& record_;
    bool is_new_file_;
    std::string path_;
    std::set<std::string> marks_;
    document::TextMap confirm_;
    document::TextMap advised_;
    std::vector<Unconfirmed> unconfirmed_;
    guard::Consent consent_;

    std::string why_plain_mark_fails(const std::string& mark, bool was_applied) const;
};

}  // namespace ballast
