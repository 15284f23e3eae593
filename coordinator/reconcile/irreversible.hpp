// The operations after which a cluster cannot return to its earlier state. Pure.
#pragma once

#include <string>

#include "common/document/document.hpp"
#include "coordinator/operations/journal/operation_book.hpp"

namespace ballast::coordinator {

inline constexpr const char* kForgetsAuthority =
    "This removes the old CA for good, and clients that still have its certificates cannot "
    "connect.";

inline constexpr const char* kStopsZooKeeper =
    "This stops ZooKeeper. The migration cannot be reverted afterwards.";
inline constexpr const char* kLeavesCombinedMode =
    "The cluster cannot return to combined mode afterwards.";

// Says in one sentence what cannot be undone. It is empty if everything can.
std::string irreversible_effect(OperationKind kind, const Goal& goal,
                                const document::Document& present);

// Those of a request for a migration or with stages, once the gate has planned it.
guard::Effects irreversible_effects(const OperationRequest& request,
                                    const document::Document& present);

}  // namespace ballast::coordinator
