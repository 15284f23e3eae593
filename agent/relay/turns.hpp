// Limits how many callers run at once. The others wait in a bounded queue.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <cstddef>
#include <deque>

#include "common/base/result.hpp"

namespace ballast::agent {

// Used on one thread; outlives its turns.
class Turns {
  public:
    // Held while somebody is in; its end lets the next one in.
    class Turn {
      public:
        explicit Turn(Turns& turns) : turns_(&turns) {}
        Turn(Turn&& other) noexcept;
        Turn& operator=(Turn&&) = delete;
        ~Turn();

      private:
        Turns* turns_;
    };

    // At most `running` callers hold a turn, and at most `waiting` wait for one.
    explicit Turns(std::size_t waiting, std::size_t running = 1) : most_(waiting), free_(running) {}
    Turns(const Turns&) = delete;
    Turns& operator=(const Turns&) = delete;

    // In the order of the calls; a cancelled one leaves the line.
    // Errors: refused (code BUSY: the line is full), timed_out (cancelled).
    boost::asio::awaitable<Result<Turn>> take();

  private:
    class Waiter;

    std::size_t most_;
    std::size_t free_;
    std::deque<Waiter*> line_;

    void pass_on();
};

}  // namespace ballast::agent
