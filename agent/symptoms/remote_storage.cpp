#include "agent/symptoms/remote_storage.hpp"

#include <algorithm>

#include "common/base/units.hpp"

namespace ballast::agent {

void RemoteStorageHistory::add_log_message(std::string_view message, SteadyTime now) {
    if (!loading_since_ && message.starts_with("Received leadership notifications with leader")) {
        loading_since_ = now;
    }
    has_loaded_ = has_loaded_ || (message.starts_with("Initialized for all the ") &&
                                  message.contains(" assigned user-partitions"));
}

std::optional<agent_api::Symptom> RemoteStorageHistory::loading(SteadyTime now) const {
    // The second line never comes if the topic is deleted or the log level is raised meanwhile.
    constexpr std::chrono::minutes kLongest{10};
    if (!loading_since_ || has_loaded_ || now - *loading_since_ > kLongest) {
        return std::nullopt;
    }
    return agent_api::Symptom{
        .code = agent_api::kRemoteIndexLoading,
        .reason =
            "the broker is still loading the index of tiered storage, and cannot serve old "
            "records yet",
        .next_step =
            "if this lasts, run `ballast topic describe __remote_log_metadata`, and check "
            "that remote.log.metadata.manager.listener.name admits the brokers"};
}

std::optional<std::chrono::seconds> RemoteStorageHistory::time_left() const {
    constexpr double kLongest = 365.0 * 24 * 3600;
    const auto span = std::chrono::duration<double>(free_.back().at - free_.front().at).count();
    const auto& before = free_.front().bytes;
    const auto& now = free_.back().bytes;
    double least = kLongest;
    for (std::size_t i = 0; i < std::min(before.size(), now.size()); ++i) {
        if (before[i] > now[i] && now[i] >= 0) {
            least = std::min(least, span * static_cast<double>(now[i]) /
                                        static_cast<double>(before[i] - now[i]));
        }
    }
    return least < kLongest ? std::optional(std::chrono::seconds{static_cast<std::int64_t>(least)})
                            : std::nullopt;
}

void RemoteStorageHistory::explain(std::vector<agent_api::Symptom>& found,
                                   std::span<const DirFacts> disks, SteadyTime now) {
    constexpr std::chrono::seconds kPeriod{10};
    constexpr std::size_t kMostSamples = 60;
    const auto symptom =
        std::ranges::find(found, agent_api::kRemoteUploadsBehind, &agent_api::Symptom::code);
    if (symptom == found.end()) {
        free_.clear();
        return;
    }
    if (free_.empty() || now - free_.back().at >= kPeriod) {
        auto& sample = free_.emplace_back(FreeSpace{.at = now, .bytes = {}});
        std::ranges::transform(disks, std::back_inserter(sample.bytes), &DirFacts::free_bytes);
    }
    if (free_.size() > kMostSamples) {
        free_.pop_front();
    }
    if (const auto left = time_left()) {
        symptom->reason += "; at this rate, the disk is full in " + format_duration(*left);
    }
}

}  // namespace ballast::agent
