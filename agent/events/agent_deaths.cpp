#include "agent/events/agent_deaths.hpp"

#include <fmt/format.h>

#include <utility>

#include "common/agent_api/members.hpp"

namespace ballast::agent {

void members(auto& json, AgentDeaths& deaths) {
    json.required("count", deaths.count);
    json.required("last", agent_api::in_millis(deaths.last));
}

namespace {

constexpr std::chrono::hours kRecent{1};

Result<AgentDeaths> read_deaths(const std::filesystem::path& file) {
    const auto text = read_file(file);
    if (!text) {
        return text.error().kind == ErrorKind::not_found ? Result<AgentDeaths>()
                                                         : std::unexpected(text.error());
    }
    return agent_api::read_message<AgentDeaths>(*text);
}

}  // namespace

std::string recent_deaths(const AgentDeaths& deaths, WallTime now) {
    // The clock may have been set back since.
    if (deaths.count == 0 || std::chrono::abs(now - deaths.last) >= kRecent) {
        return {};
    }
    return fmt::format(
        "the node's agent exited unexpectedly {}, most recently at {}; the JVM was not affected",
        deaths.count == 1 ? std::string("once") : fmt::format("{} times", deaths.count),
        to_rfc3339(deaths.last));
}

AgentLife::AgentLife(std::filesystem::path mark, std::filesystem::path deaths, FileCalls& calls)
    : mark_(std::move(mark)), deaths_(std::move(deaths)), calls_(calls) {}

AgentHistory AgentLife::begin(const std::string& init, WallTime now) const {
    AgentHistory history;
    const auto known = read_deaths(deaths_);
    if (known) {
        history.deaths = *known;
    } else {
        history.problem = fmt::format("resetting the count of unexpected agent exits: {}: {}",
                                      deaths_.string(), known.error().message);
    }
    const auto keep = [&](const std::filesystem::path& file, const std::string& content) {
        if (const auto kept = write_file_durably(file, content, 0600, calls_); !kept) {
            history.problem = kept.error().message;
        }
    };
    const auto mark = read_file(mark_);
    history.died = mark && *mark == init;
    if (history.died) {
        history.deaths = {.count = history.deaths.count + 1, .last = now};
        keep(deaths_, to_json(agent_api::to_object(history.deaths)) + "\n");
    } else {
        keep(mark_, init);
    }
    return history;
}

void AgentLife::end() const {
    calls_.unlink(mark_);
}

}  // namespace ballast::agent
