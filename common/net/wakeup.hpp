// Lets coroutines of one event loop pause until another one has news for them.
#pragma once

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <chrono>
#include <memory>
#include <vector>

namespace ballast {

class Wakeup {
  public:
    // Ends the pauses that are under way. Later ones are not affected.
    void notify() {
        for (const auto& pause : pauses_) {
            if (const auto timer = pause.lock()) {
                timer->cancel();
            }
        }
    }

    // As async_pause(), but notify() ends it early.
    boost::asio::awaitable<void> pause(std::chrono::steady_clock::duration most) {
        const auto timer = std::make_shared<boost::asio::steady_timer>(
            co_await boost::asio::this_coro::executor, most);
        std::erase_if(pauses_, [](const auto& pause) { return pause.expired(); });
        pauses_.push_back(timer);
        co_await timer->async_wait(boost::asio::as_tuple(boost::asio::use_awaitable));
    }

  private:
    std::vector<std::weak_ptr<boost::asio::steady_timer>> pauses_;
};

}  // namespace ballast
