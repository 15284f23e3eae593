// Agents of this node that ended without being asked: counted by the next one. Each leaves a mark
// while it lives that names its ballast-init; who finds a mark of his own init follows one that
// died. An agent that goes with its init, or is told to end, is none.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "common/base/clock.hpp"
#include "common/base/files.hpp"

namespace ballast::agent {

struct AgentDeaths {
    std::uint64_t count = 0;
    WallTime last;  // when it was found out

    bool operator==(const AgentDeaths&) const = default;
};

// What `status` says of them for an hour after the last one; empty: nothing.
std::string recent_deaths(const AgentDeaths& deaths, WallTime now);

struct AgentHistory {
    AgentDeaths deaths;
    bool died = false;    // the agent before this one did
    std::string problem;  // with the files, where there was one; the rest holds all the same
};

// Both block on the disk.
class AgentLife {
  public:
    // `mark` need not be durable, the count in `deaths` is.
    AgentLife(std::filesystem::path mark, std::filesystem::path deaths,
              FileCalls& calls = system_files());

    AgentHistory begin(const std::string& init, WallTime now) const;
    // It was asked to.
    void end() const;

  private:
    std::filesystem::path mark_;
    std::filesystem::path deaths_;
    FileCalls& calls_;
};

}  // namespace ballast::agent
