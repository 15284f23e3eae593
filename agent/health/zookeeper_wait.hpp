// Whether a broker that starts waits for ZooKeeper, from its log. Pure.
#pragma once

#include <optional>

#include "agent/logs/log_entry.hpp"
#include "common/base/clock.hpp"

namespace ballast::agent {

class ZooKeeperWait {
  public:
    // True: it is long enough to be told, or over, and was not yet told so.
    bool on_entry(const LogEntry& entry);
    // Empty while it does not wait, or for a moment only, as at every start.
    std::optional<WallTime> since() const { return told_ ? since_ : std::nullopt; }

  private:
    std::optional<WallTime> since_;
    bool told_ = false;
};

}  // namespace ballast::agent
