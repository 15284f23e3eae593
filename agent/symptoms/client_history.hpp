// Remembers when a broker's counters of client errors rose, which clients it throttles, and what
// its log says about them. Pure.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "common/agent_api/client_errors.hpp"

namespace ballast::agent {

struct ErrorCounter {
    std::string request;
    std::string error;
    std::string topic = {};
    std::string listener = {};
    std::optional<agent_api::Rejection> rejection = {};

    auto operator<=>(const ErrorCounter&) const = default;
};

struct ClientCounts {
    SteadyTime at{};
    WallTime wall{};
    std::map<ErrorCounter, std::int64_t> rises = {};  // since the previous reading
    // All clients that are throttled now, if they were read this time.
    std::optional<std::vector<agent_api::ThrottledClient>> throttled = {};
    std::optional<agent_api::ClientTraffic> traffic = {};
};

// Its memory and its report are bounded.
class ClientHistory {
  public:
    static constexpr std::size_t kMostErrors = 100;  // of request types and listeners
    static constexpr std::size_t kMostThrottled = 50;
    static constexpr std::size_t kMostGroups = 2000;
    static constexpr std::size_t kMostGroupsReported = 50;

    void add(const ClientCounts& counts);
    void add_log_message(std::string_view message, SteadyTime now);
    void add_warning(std::string_view message, std::string_view stack);
    // The first few that have just rejected a batch as too large, and their max.message.bytes.
    std::vector<std::string> topics_with_large_batches() const;
    void set_batch_limit(const std::string& topic, std::optional<std::int64_t> bytes);
    // There is none without a recent reading.
    std::optional<agent_api::ClientErrors> report(SteadyTime now) const;

  private:
    struct Rising {
        agent_api::ClientError error;
        SteadyTime first{};  // of its streak
        SteadyTime last{};
        std::deque<std::pair<SteadyTime, std::int64_t>> minutes = {};
    };
    using Risings = std::map<ErrorCounter, Rising>;
    struct Throttled {
        agent_api::ThrottledClient client;
        SteadyTime first{};
    };

    std::int64_t readings_ = 0;
    SteadyTime read_{};
    Risings errors_;
    Risings topics_;
    std::map<std::tuple<std::string, std::string, std::string>, Throttled> throttled_;
    Risings rejections_;
    std::map<agent_api::Rejection, std::int64_t> logged_;  // since the last reading
    std::map<std::string, std::int64_t> closed_;           // likewise, by error
    std::optional<agent_api::ClientTraffic> traffic_;
    std::map<std::string, std::pair<agent_api::Rebalancing, SteadyTime>> groups_;

    static void note_rise(Risings& table, std::size_t most, const ErrorCounter& counter,
                          std::int64_t rise, const ClientCounts& counts);
    void note_throttled(std::vector<agent_api::ThrottledClient> clients,
                        const ClientCounts& counts);
};

}  // namespace ballast::agent
