// What the coordinator did, in the form in which agents keep their nodes' events, so that `ballast
// events` has all of it in order: FOLDER/log/events.log and one older file.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include "common/base/clock.hpp"

namespace ballast::coordinator {

class EventLog {
  public:
    explicit EventLog(std::filesystem::path folder, std::uint64_t most = std::uint64_t{1} << 20U)
        : folder_(std::move(folder)), most_(most) {}

    // Blocks on the disk. What cannot be written is lost: the coordinator's own log has it, too.
    void add(WallTime at, const std::string& message, const std::string& by = {}) const;

  private:
    std::filesystem::path folder_;
    std::uint64_t most_;  // bytes of a file
};

}  // namespace ballast::coordinator
