// Keeps the node's journal on disk as it changes: one write at a time, always of the newest.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>

#include "agent/node/journal.hpp"
#include "common/base/result.hpp"

namespace ballast::agent {

// Event loop only; writes on the disk thread. However slow the disk is, at most one write is under
// way and one journal waits for it. What could not be written is written again until it is kept,
// after waits that grow to a minute.
class JournalKeeper {
  public:
    // `on_error` is told each write that failed or takes long, `on_kept` when the newest journal is
    // on the disk. `make_room` runs on the disk thread after a failed write; true: at once again.
    JournalKeeper(
        boost::asio::any_io_executor loop, boost::asio::thread_pool& disk,
        std::filesystem::path file, std::function<void(const Error&)> on_error,
        std::function<void()> on_kept = [] {},
        std::function<bool()> make_room = [] { return false; });

    void keep(const Journal& journal);
    // Durable when it returns. Errors: io, timed_out (it may still be written).
    boost::asio::awaitable<Result<void>> kept(const Journal& journal,
                                              std::chrono::milliseconds limit);

    // Calls `then` once a write of all that was given so far was tried; at once where it was.
    void when_tried(std::function<void()> then);
    // After the loop and the disk thread have ended: writes what is not kept yet. Blocks.
    void flush();

  private:
    struct State;
    std::shared_ptr<State> state_;
};

}  // namespace ballast::agent
