// Kafka logs two errors whenever the principal builder closes a revoked user's connection, and such
// a client keeps connecting. This keeps one entry per minute, as information.
#pragma once

#include <cstdint>
#include <optional>

#include "agent/logs/log_entry.hpp"
#include "common/base/clock.hpp"

namespace ballast::agent {

bool is_refusal_of_revoked_user(const LogEntry& entry);

class RefusalLimit {
  public:
    // Returns what to log in place of such an entry.
    std::optional<LogEntry> shorten(const LogEntry& entry, SteadyTime now);

  private:
    std::optional<SteadyTime> logged_;
    std::uint64_t left_out_ = 0;
};

}  // namespace ballast::agent
