// An operation that has ended without a part of its work, which a person must decide on.
#pragma once

#include <string>

#include "coordinator/operations/operation.hpp"

namespace ballast::coordinator {

// Its state is DONE, because nothing is taken back. Commands that wait for it exit with 1.
inline constexpr const char* kIncomplete = "INCOMPLETE";

// `undone` says what is left. It is empty if nothing is.
inline void complete_except(Operation& operation, WallTime at, const std::string& undone) {
    if (apply(operation, OperationEvent::complete, at, undone) && !undone.empty()) {
        operation.code = kIncomplete;
    }
}

}  // namespace ballast::coordinator
