#include "agent/symptoms/log_readers.hpp"

#include <fmt/format.h>

namespace ballast::agent {

void add_log_entry(const LogEntry& entry, SteadyTime now, ClientHistory& clients,
                   RemoteStorageHistory& remote, EarlyExpiry& expiry) {
    if (entry.level == LogLevel::info) {
        clients.add_log_message(entry.message, now);
        remote.add_log_message(entry.message, now);
        expiry.add_log_message(entry.message, now);
    } else if (entry.level == LogLevel::warn) {
        clients.add_warning(entry.message, entry.stack);
    } else if (entry.level == LogLevel::error) {
        remote.add_error(entry.logger, entry.message);
    }
}

std::optional<agent_api::Symptom> find_quiet_log(std::string_view level) {
    if (level == "TRACE" || level == "DEBUG" || level == "INFO") {
        return std::nullopt;
    }
    return agent_api::Symptom{
        .code = "LOG_TOO_QUIET",
        .reason = fmt::format("`logging.level` is {}, so failures that Kafka only logs at a lower "
                              "level go unreported",
                              level),
        .next_step = "set `logging.level` to INFO in the cluster configuration"};
}

}  // namespace ballast::agent
