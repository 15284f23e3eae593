// The part of `diff`, `apply` and `edit` that concerns declared topics, users, ACLs and quotas.
#pragma once

#include <json/value.h>

#include "common/document/declarations.hpp"
#include "coordinator/cli/frame/deadline.hpp"
#include "coordinator/cli/output/terminal.hpp"
#include "coordinator/host/client/coordinator_client.hpp"

namespace ballast::cli {

// Errors: as ask_coordinator().
Result<document::Declarations> present_declarations(const Coordinator& coordinator);

// As entries of `changes` in the answer of POST /v1/diff.
Json::Value declaration_diff(const document::Declarations& from, const document::Declarations& to);

// Errors: refused (DECLARATIONS_OUTDATED) if the stored declarations must not be the base of a
// change.
Result<void> check_declarations_current(const Coordinator& coordinator);

// Adds the plan as the member `declarations` of `diff`. Errors: as ask_coordinator().
Result<void> preview_declarations(const Coordinator& coordinator,
                                  const document::Declarations& wanted, Json::Value& diff);

// These three take the schema DeclarationReport.
std::string declaration_lines(const Json::Value& report, bool is_preview);
// Returns the exit code for "no changes", "changes" or "unknown".
int comparison_code(const Json::Value& report);
// Returns the exit code, which is 4 if some are refused.
int report_refusals(const Json::Value& report, Terminal& terminal);

// Stores and applies them, and prints what happened. Returns the exit code.
int send_declarations(const Coordinator& coordinator, const document::Declarations& wanted,
                      Terminal& terminal, bool is_repeated = false);
// The same, but if the command waits, the exit code is 0 only once all of them are applied.
int apply_declarations(const Coordinator& coordinator, const document::Declarations& wanted,
                       const Waiting& waiting, Terminal& terminal, bool is_repeated = false);
// Follows send_declarations() after an operation, unless somebody has applied others since.
int finish_declarations(const Coordinator& coordinator, const document::Declarations& wanted,
                        const Waiting& waiting, Terminal& terminal);

std::string declaration_change_line(const document::DeclarationChange& change);

}  // namespace ballast::cli
