// Decides how long a command waits for declarations that are applied in several passes. Pure.
#pragma once

#include <chrono>
#include <cstdint>

#include "common/base/clock.hpp"

namespace ballast::cli {

struct DeclarationProgress {
    bool is_pending = false;
    bool has_expired = false;           // The command's time is over.
    bool is_patient = false;            // The user chose that time, or an operation is at work.
    SteadyTime::duration stalled = {};  // Nothing has changed for this long.
};

enum class DeclarationWait : std::uint8_t { over, goes_on, given_up };

// A pass takes up to half of this.
inline constexpr std::chrono::seconds kDeclarationsStall{60};

inline DeclarationWait judge_declaration_wait(const DeclarationProgress& progress) {
    if (!progress.is_pending) {
        return DeclarationWait::over;
    }
    return progress.has_expired || (!progress.is_patient && progress.stalled >= kDeclarationsStall)
               ? DeclarationWait::given_up
               : DeclarationWait::goes_on;
}

}  // namespace ballast::cli
