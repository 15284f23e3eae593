// The part of `apply` and `edit` that concerns declared topics, users, ACLs and quotas.
#pragma once

#include <chrono>
#include <set>
#include <string>

#include "common/document/declarations.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/deadline.hpp"

namespace ballast::cli {

inline constexpr std::chrono::minutes kTwoPasses{3};

// Errors: as ask_coordinator().
Result<document::Declarations> present_declarations(const Coordinator& coordinator);

// Errors: refused (DECLARATIONS_OUTDATED) if the stored declarations must not be the base of a
// change.
Result<void> check_declarations_current(const Coordinator& coordinator);

// Follows the passes over the declarations, and prints each line of their reports once. The member
// `declarations` of the command's result is the latest report, with all that was done so far.
class DeclarationRounds {
  public:
    explicit DeclarationRounds(Terminal& terminal) : terminal_(terminal) {}

    // A preview has printed its overrides and its drift.
    void skip_notes_of(const api::DeclarationReport& planned);
    void show(api::DeclarationReport latest);
    // Returns the exit code, which is 4 if some are refused.
    int report_refusals() const;
    // `is_due` asks for a pass now. If the command waits, the exit code is 0 only once all of
    // `stored` is applied. With `is_repeated`, Kafka must have been compared with it.
    Result<int> finish(const Coordinator& coordinator, const document::Declarations& stored,
                       bool is_due, const Waiting& waiting, bool is_repeated);

  private:
    Terminal& terminal_;
    api::DeclarationReport report_;
    std::set<std::string> shown_;
    SteadyTime changed_ = SystemClock().steady();

    Result<void> pass(const Coordinator& coordinator, const document::Declarations& stored);
    Result<int> wait(const Coordinator& coordinator, const document::Declarations& stored,
                     const Deadline& deadline);
};

}  // namespace ballast::cli
