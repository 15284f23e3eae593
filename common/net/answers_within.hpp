// Asks several peers at once, and does not wait for those that are late.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstddef>
#include <exception>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "common/net/await.hpp"

namespace ballast {

// Returns the answers in the order of the questions, as soon as all are there or at the deadline.
// A late question has no value and runs on, so it must own its arguments and have its own limit.
template <class T>
boost::asio::awaitable<std::vector<std::optional<T>>> answers_within(
    std::vector<boost::asio::awaitable<T>> questions,
    std::chrono::steady_clock::time_point deadline) {
    struct Answers {
        boost::asio::steady_timer complete;
        std::size_t missing = 0;
        std::vector<std::optional<T>> values;
    };
    const auto executor = co_await boost::asio::this_coro::executor;
    const auto answers = std::make_shared<Answers>(
        Answers{.complete = {executor, deadline}, .missing = questions.size(), .values = {}});
    answers->values.resize(questions.size());
    for (std::size_t i = 0; i < questions.size(); ++i) {
        boost::asio::co_spawn(executor, std::move(questions[i]),
                              [answers, i](const std::exception_ptr&, T value) {
                                  answers->values[i].emplace(std::move(value));
                                  if (--answers->missing == 0) {
                                      answers->complete.cancel();
                                  }
                              });
    }
    if (answers->missing > 0) {
        (void)co_await answers->complete.async_wait(kAwait);
    }
    co_return answers->values;
}

}  // namespace ballast
