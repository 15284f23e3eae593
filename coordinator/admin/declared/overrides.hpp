// Makes the changes of a command last: a change to a declared value is recorded as an override
// before Kafka gets it.
#pragma once

#include <functional>
#include <memory>

#include "common/base/outcomes.hpp"
#include "coordinator/admin/declared/declared_state.hpp"
#include "coordinator/guard/guard.hpp"

namespace ballast {

class Overrides {
  public:
    // A null store means that nothing is declared. A store that fails only causes a warning,
    // because a change in an emergency must not depend on it.
    explicit Overrides(Result<std::unique_ptr<DeclarationStore>> store);

    // These change only memory, so a preview calls them too.
    void note_change(const guard::TopicChange& change);
    void note_change(const guard::GroupChange& change);
    void note_change(const guard::AclChange& change);
    void note_change(const guard::QuotaChange& change);
    // `fingerprints` are those of the passwords that must not return.
    void note_change(const guard::UserChange& change, const std::vector<std::string>& fingerprints);
    void note_reassignment(const std::string& topic, int replicas, const std::string& operation);

    // What an import must confirm: the ACLs that bring a right back, and the overrides that `note`
    // would end. Neither of these two changes the record.
    void mark_revoked(guard::AclChange& change) const;
    guard::Effects ended_by(const std::function<void()>& note);

    // Stores what was noted, and then calls `send`. If that is refused, the notes are taken back.
    Result<void> commit(const std::function<Result<void>()>& send);
    // The same for a batch, whose changes it first notes with `note`. It takes back only the notes
    // of those that are refused.
    Outcomes commit_each(std::size_t count, const std::function<void(std::size_t)>& note,
                         const std::function<Outcomes()>& send);

    // Says what becomes an override.
    guard::Effects warnings() const;
    // Errors: refused, if the declarations may undo a revocation because it is not recorded.
    Result<void> check_revocations_last() const;

  private:
    std::unique_ptr<DeclarationStore> store_;
    std::optional<DeclaredState> state_;
    AppliedRecord committed_;
    document::TextMap declared_;
    std::string failure_;
    bool has_declarations_ = false;
    bool has_notes_ = false;
    bool has_revocations_ = false;
    bool may_be_undone_ = false;  // A revocation needs the record to last.
    guard::Effects warnings_;

    void note_value(const std::string& name, Override entry);
    bool has_password_file(const std::string& user) const;
    void end_consents(const std::string& name);
};

// Records the replication factors that an operation has begun to set. Returns the event, if any.
std::string record_reassignments(Overrides overrides, const std::map<std::string, int>& factors,
                                 const std::string& operation);

Override password_override(const std::string& user);

// The descriptions by name. A reassignment to the declared replication factor is left out.
document::TextMap listed_overrides(const AppliedRecord& record);

// Errors: not_found, and then nothing is dropped.
Result<void> drop_overrides(AppliedRecord& record, const std::vector<std::string>& names);

}  // namespace ballast
