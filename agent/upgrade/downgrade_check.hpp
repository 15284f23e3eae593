// Keeps an agent below the version floor from replacing this one. It would not understand what this
// one has stored, such as the revoked users, and the older release does not ask.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>
#include <filesystem>

#include "common/base/result.hpp"

namespace ballast::agent {

// Asks `program`, the next agent, for its version, and writes the answer to `output`. One that
// cannot run passes, because init then returns to this agent.
// `revocations` is the node's list, or empty if the caller accepts that revoked operator
// certificates work again. Errors: refused (kVersionTooOld, or no code for those certificates), io.
boost::asio::awaitable<Result<void>> check_downgrade(std::filesystem::path program,
                                                     std::filesystem::path output,
                                                     boost::asio::thread_pool& disk,
                                                     std::filesystem::path revocations = {});

}  // namespace ballast::agent
