// How code on the event loop runs blocking work on the cluster.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <functional>
#include <string>
#include "common/base/result.hpp"

namespace ballast {

struct AdminCluster;

// It returns the event to record, or an empty string.
using AdminWork = std::function<std::string(const AdminCluster&)>;
// Runs the work on another thread, and to its end even if the caller is cancelled. Errors: those of
// reading the coordinator's certificate.
using Administer = std::function<boost::asio::awaitable<Result<void>>(AdminWork)>;

}  // namespace ballast
