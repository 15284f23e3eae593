// Runs a coroutine on the calling thread, which waits for it: for programs and threads without an
// event loop.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <exception>
#include <optional>
#include <utility>

#include "common/base/result.hpp"

namespace ballast {

// An exception is thrown on.
template <class T>
Result<T> run_here(boost::asio::awaitable<Result<T>> work) {
    boost::asio::io_context loop{1};
    std::optional<Result<T>> result;
    boost::asio::co_spawn(loop, std::move(work),
                          [&](const std::exception_ptr& thrown, Result<T> value) {
                              if (thrown) {
                                  std::rethrow_exception(thrown);
                              }
                              result = std::move(value);
                          });
    loop.run();
    return *std::move(result);
}

}  // namespace ballast
