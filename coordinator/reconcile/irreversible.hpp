// The operations after which a cluster cannot return to its earlier state. Pure.
#pragma once

#include <string>

#include "common/document/document.hpp"
#include "coordinator/operations/journal/operation_book.hpp"

namespace ballast::coordinator {

inline constexpr const char* kForgetsAuthority =
    "This removes the old CA for good, and clients that still have its certificates cannot "
    "connect.";

// Says in one sentence what cannot be undone. It is empty if everything can.
std::string irreversible_effect(OperationKind kind, const Goal& goal,
                                const document::Document& present);

// The request has passed the other checks of the gate. Errors: refused (IRREVERSIBLE).
Result<void> check_reversible_or_accepted(const OperationRequest& request,
                                          const document::Document& present);

}  // namespace ballast::coordinator
