#include "agent/symptoms/remote_storage.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/base/units.hpp"

namespace ballast::agent {
namespace {

// Kafka tries an upload again every 30 s by default.
constexpr std::chrono::minutes kUploadRetriesEnd{2};

std::vector<std::string_view> list_after(std::string_view message, std::string_view mark) {
    const auto at = message.find(mark);
    const auto rest = at == std::string_view::npos ? "" : message.substr(at + mark.size());
    auto names = split(rest.substr(0, rest.find(']')), ',');
    std::ranges::transform(names, names.begin(), [](auto name) { return trim(name); });
    std::erase(names, "");
    return names;
}

}  // namespace

void RemoteStorageHistory::add_log_message(std::string_view message, SteadyTime now) {
    if (message.starts_with("Successfully configured topic-based RLMM")) {
        configured_ = now;
    } else if (message.starts_with("Initialized topic-based RLMM resources successfully")) {
        has_connected_ = true;
    } else if (!notified_ && message.starts_with("Received leadership notifications with leader")) {
        notified_ = now;
    } else if (message.starts_with("Initialized for all the ")) {
        has_loaded_ = has_loaded_ || message.contains(" assigned user-partitions");
        unloaded_.clear();
    } else if (!has_loaded_ && message.starts_with("Updating assignments for partitions added")) {
        for (const auto name : list_after(message, "added: [")) {
            unloaded_.emplace(name);
        }
        const auto removed = list_after(message, "removed: [");
        for (const auto name : removed) {
            unloaded_.erase(std::string(name));
        }
        // Without partitions, Kafka never says that it has loaded them.
        notified_ = !removed.empty() && unloaded_.empty() ? std::nullopt : notified_;
    } else if (message.contains("Copy failed with retriable error for segment")) {
        retrying_since_ = now - retried_ > kUploadRetriesEnd ? now : retrying_since_.value_or(now);
        retried_ = now;
    }
}

void RemoteStorageHistory::add_error(std::string_view logger, std::string_view message) {
    has_index_stopped_ =
        has_index_stopped_ || (logger.ends_with("ConsumerTask") &&
                               message.starts_with("Error occurred while processing the records"));
}

void RemoteStorageHistory::append_failures(std::vector<agent_api::Symptom>& found,
                                           std::string_view node, SteadyTime now) const {
    if (has_index_stopped_) {
        found.push_back(
            {.code = "REMOTE_INDEX_STOPPED",
             .severity = agent_api::kWarning,
             .reason = "the broker has stopped reading the index of tiered storage after an error, "
                       "so it cannot upload segments, or read those that other brokers upload",
             .next_step = fmt::format(
                 "fix the cause that `ballast logs {0} --level ERROR --grep 'processing the "
                 "records'` shows, then run `ballast roll --node {0}`; only a restart ends this",
                 node)});
    }
    if (retrying_since_ && retried_ - *retrying_since_ >= std::chrono::minutes{1} &&
        now - retried_ <= kUploadRetriesEnd &&
        std::ranges::count(found, agent_api::kRemoteUploadsBehind, &agent_api::Symptom::code) ==
            0) {
        found.push_back(
            {.code = agent_api::kRemoteUploadsBehind,
             .severity = agent_api::kWarning,
             .reason = "uploads to tiered storage keep failing with a retriable error, so the "
                       "broker keeps these segments on its disk",
             .next_step = "check that the remote storage answers; Kafka catches up by itself"});
    }
}

std::optional<agent_api::Symptom> RemoteStorageHistory::loading(SteadyTime now) const {
    constexpr std::chrono::minutes kLongest{10};
    const auto since = !has_connected_ ? configured_ : has_loaded_ ? std::nullopt : notified_;
    if (!configured_ || !since) {
        return std::nullopt;
    }
    return agent_api::Symptom{
        .code = agent_api::kRemoteIndexLoading,
        .severity = now - *since > kLongest ? agent_api::kWarning : agent_api::kInformation,
        .reason =
            "the broker has not loaded the index of tiered storage yet, so it can neither serve "
            "old records nor upload new ones",
        .next_step =
            "if this lasts, run `ballast topic describe __remote_log_metadata`, and check "
            "any connection settings that `kafka.config` gives the metadata manager"};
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
