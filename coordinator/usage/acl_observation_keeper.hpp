// Carries out the observations of `acl missing`.
//
// In KRaft mode, the active controller authorizes the requests that change topics and settings, so
// controllers are observed too. The outcome has no gap only if every such node answered the first
// and the last question, and reported no gap itself. The agents restore the log level by
// themselves.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <functional>
#include <string>
#include <vector>

#include "coordinator/reconcile/gate/gate.hpp"
#include "coordinator/usage/usage.hpp"

namespace ballast::coordinator {

// Runs for as long as the event loop, which `parts` and `usage` outlive. `tell` records an event.
boost::asio::awaitable<void> keep_acl_observation(
    const GateParts& parts, Usage& usage,
    std::function<void(const std::string&, const std::string& by)> tell);

using AclReader = std::function<boost::asio::awaitable<Result<std::vector<kafka::Acl>>>()>;
// Runs one observation, and stores its outcome in it.
boost::asio::awaitable<void> observe_acls(const GateParts& parts, AclObservation& observation,
                                          AclReader read_acls);

}  // namespace ballast::coordinator
