// Compares a time that was stored, or that another machine has reported, with the wall clock. Pure.
#pragma once

#include <chrono>

#include "common/base/clock.hpp"

namespace ballast::coordinator {

// A time far in the future is not recent, or a wait would grow by as much as the clock has jumped
// back. This way it lasts at most twice the span. Use the steady clock wherever there is a choice.
inline bool is_recent(WallTime then, WallTime now, WallTime::duration span) {
    return std::chrono::abs(now - then) < span;
}

}  // namespace ballast::coordinator
