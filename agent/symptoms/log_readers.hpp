// Which reader gets which entry of a running JVM's log. Pure.
#pragma once

#include <optional>
#include <string_view>

#include "agent/logs/log_entry.hpp"
#include "agent/symptoms/client_history.hpp"
#include "agent/symptoms/early_expiry.hpp"
#include "agent/symptoms/remote_storage.hpp"

namespace ballast::agent {

void add_log_entry(const LogEntry& entry, SteadyTime now, ClientHistory& clients,
                   RemoteStorageHistory& remote, EarlyExpiry& expiry);

// Says so if that `logging.level` keeps entries from the readers.
std::optional<agent_api::Symptom> find_quiet_log(std::string_view level);

}  // namespace ballast::agent
