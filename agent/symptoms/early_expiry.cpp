#include "agent/symptoms/early_expiry.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/base/utf8.hpp"
#include "common/cluster/partition_name.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::hours kEarlyExpiryShows{1};

std::string_view text_after(std::string_view message, std::string_view mark, const char* ends) {
    const auto at = message.find(mark);
    const auto rest = at == std::string_view::npos ? "" : message.substr(at + mark.size());
    return rest.substr(0, rest.find_first_of(ends));
}

}  // namespace

void EarlyExpiry::add_log_message(std::string_view message, SteadyTime now) {
    constexpr std::size_t kMostTopics = 20;
    constexpr std::size_t kLongestName = 260;
    constexpr std::int64_t kDayMs = 86'400'000;
    constexpr std::int64_t kYear2000Ms = 946'684'800'000;
    constexpr std::int64_t kLatestMs = std::int64_t{1} << 42U;
    const auto retention = parse_integer(text_after(message, " due to log retention time ", "m"));
    if (!retention) {
        return;
    }
    const auto written = parse_integer(text_after(message, "lastModifiedTime=", ",")).value_or(0);
    const auto timestamp =
        parse_integer(text_after(message, "largestRecordTimestamp=", ",)")).value_or(-1);
    const auto partition = text_after(message, "partition=", ",");
    // A replica that was just copied has new files too, but its records have only just expired.
    if (timestamp < 0 || written < timestamp || written > kLatestMs ||
        written - timestamp - kDayMs < *retention || !names_partition(partition) ||
        partition.size() > kLongestName || !is_valid_utf8(partition)) {
        return;
    }
    std::erase_if(topics_,
                  [&](const auto& one) { return now - one.second.seen > kEarlyExpiryShows; });
    const std::string topic(partition.substr(0, partition.rfind('-')));
    // A lower retention also deletes copied replicas, but all of them in one check.
    const auto known = topics_.find(topic);
    const bool is_proven =
        timestamp < kYear2000Ms ||
        (known != topics_.end() &&
         (known->second.is_proven || (now - known->second.seen >= std::chrono::seconds{5} &&
                                      written > known->second.written)));
    if (topics_.size() < kMostTopics || known != topics_.end()) {
        topics_[topic] = {.partition = std::string(partition),
                          .timestamp = WallTime(std::chrono::milliseconds{timestamp}),
                          .seen = now,
                          .written = written,
                          .is_proven = is_proven};
    }
}

void EarlyExpiry::append_symptoms(std::vector<agent_api::Symptom>& found, SteadyTime now) const {
    for (const auto& [topic, deletion] : topics_) {
        if (!deletion.is_proven || now - deletion.seen > kEarlyExpiryShows) {
            continue;
        }
        found.push_back(
            {.code = agent_api::kRecordsExpireEarly,
             .reason = fmt::format(
                 "retention has deleted new records of {}, because their timestamps were already "
                 "older than retention.ms when they arrived; the newest was {}",
                 deletion.partition, to_rfc3339(deletion.timestamp)),
             .next_step = fmt::format(
                 "correct the producer's timestamps, which must be in milliseconds, or let the "
                 "broker set them with `ballast topic alter {} --config "
                 "message.timestamp.type=LogAppendTime`. This finding ends an hour after the last "
                 "such deletion",
                 topic),
             .partition = deletion.partition});
    }
}

}  // namespace ballast::agent
