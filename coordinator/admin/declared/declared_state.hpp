// The stored declarations together with their record. They only move forward: if the two do not
// belong together, or were restored, they count as outdated.
#pragma once

#include <optional>
#include <string>

#include "common/base/clock.hpp"
#include "common/document/declarations.hpp"
#include "coordinator/admin/declared/applied_record.hpp"

namespace ballast {

// A read fails with not_found if nothing is stored. A write is durable when it returns.
class DeclarationStore {
  public:
    virtual ~DeclarationStore() = default;
    // Without any, the record only remembers revocations.
    virtual bool has_declarations() = 0;
    virtual Result<std::string> read_declarations() = 0;
    virtual Result<void> write_declarations(const std::string& text) = 0;
    virtual Result<std::string> read_record() = 0;
    virtual Result<void> write_record(const std::string& text) = 0;
    // A restore leaves a note, which is removed once the record has taken it over.
    virtual bool was_restored() = 0;
    virtual void forget_restore() = 0;
};

std::string digest_of(const document::Declarations& declared);

class DeclaredState {
  public:
    // Writes nothing. If `expected` is what the store has, its file is not parsed. Errors: those of
    // the store.
    static Result<DeclaredState> load(DeclarationStore& store,
                                      const document::Declarations* expected = nullptr);

    // It has an error if the file is invalid, or if it is missing although the record has one.
    Result<document::Declarations> declared;
    AppliedRecord record;
    // If the store has no room for `record.objects`, save() keeps the earlier ones and says why
    // here.
    std::string why_incomplete;

    // Takes a newly applied file, and ends what depended on lines that it changes.
    void accept(document::Declarations wanted, WallTime now);
    // Makes the next save() write the file again, which starts a pass of the coordinator.
    void touch(WallTime now);
    // Writes what has changed. Errors: those of the store.
    Result<void> save();
    // The same for a command, which never creates the file of the declarations.
    Result<void> save_record();
    bool is_current() const;

  private:
    explicit DeclaredState(DeclarationStore& store) : store_(&store) {}

    DeclarationStore* store_;
    AppliedRecord saved_;
    std::optional<std::string> unsaved_file_;
    bool has_file_ = false;
    bool was_restored_ = false;

    Result<void> write_what_fits();
    void distrust();
    void match_file(bool needs_record, bool has_record);
};

// Ends the overrides whose declarations have changed.
void end_outdated_overrides(AppliedRecord& record, const document::Declarations& declared);

// Applies a file without waiting for Kafka. Its marks count in the next pass, if that comes within
// ten minutes. Errors: those of the store.
Result<void> submit_declarations(DeclarationStore& store, document::Declarations wanted,
                                 WallTime now, bool marks_count = true);

// Whether a submitted file is still waiting for its first pass.
bool accepts_marks(const AppliedRecord& record, WallTime now);

}  // namespace ballast
