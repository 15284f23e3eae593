// Between the threads that read the nodes' logs and the one that prints them.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <deque>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "coordinator/cli/logs/log_line.hpp"

namespace ballast::cli {

// One lane for each node. Each lane holds at most kMaxLane entries: who reads faster than we print
// waits. Safe from several threads; outlives them.
class LogInbox {
  public:
    static constexpr std::size_t kMaxLane = 256;

    struct Item {
        std::size_t lane = 0;
        LogLine line;
        std::string note;  // for standard error instead of a line, where not empty
    };

    explicit LogInbox(std::size_t lanes, SteadyTime merged_until = SteadyTime::min())
        : merged_until_(merged_until), lanes_(lanes) {}

    // For readers. push() blocks while the lane is full; false: the inbox is closed.
    bool push(std::size_t lane, LogLine line);
    void note(std::size_t lane, std::string text);
    // What the lane gets now is new.
    void caught_up(std::size_t lane);
    // The lane has no more lines.
    void end(std::size_t lane);

    // For the printer. The oldest line of all lanes, lanes that have none yet waited for; notes
    // come first. Empty when all lanes have ended or the inbox is closed.
    std::optional<Item> next_merged();
    // The oldest line there is now; waits only where there is none, and until `merged_until` for
    // lanes that have not caught up, so that what was kept is in order.
    std::optional<Item> next_available();

    // Ends everything, from any thread.
    void close();

  private:
    struct Lane {
        std::deque<LogLine> lines;
        bool caught_up = false;
        bool ended = false;
    };

    const SteadyTime merged_until_;
    std::mutex mutex_;
    std::condition_variable changed_;
    std::vector<Lane> lanes_;
    std::deque<Item> notes_;
    bool closed_ = false;

    // With the mutex held.
    bool all_ended() const;
    bool all_have_heads() const;
    std::optional<std::size_t> oldest() const;
    std::optional<Item> take();
};

}  // namespace ballast::cli
