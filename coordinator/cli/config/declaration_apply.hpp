// The part of `diff`, `apply` and `edit` that concerns declared topics, users, ACLs and quotas.
#pragma once

#include <json/value.h>

#include "common/document/declarations.hpp"
#include "coordinator/cli/client/coordinator_client.hpp"
#include "coordinator/cli/output/terminal.hpp"

namespace ballast::cli {

// A coordinator of an earlier release has none. Errors: as ask_coordinator().
Result<document::Declarations> present_declarations(const Coordinator& coordinator);

// As entries of `changes` in the answer of POST /v1/diff.
Json::Value declaration_diff(const document::Declarations& from, const document::Declarations& to);

// Stores and applies them, and prints what happened. Returns the exit code: 4 if some are refused.
int send_declarations(const Coordinator& coordinator, const document::Declarations& wanted,
                      Terminal& terminal);

}  // namespace ballast::cli
