// Carries out the measurements of `top --clients`, and removes their temporary quotas.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <functional>
#include <string>

#include "coordinator/reconcile/gate/gate.hpp"
#include "coordinator/usage/usage.hpp"

namespace ballast::coordinator {

// Runs for as long as the event loop, which `parts` and `usage` outlive. `tell` records an event.
boost::asio::awaitable<void> keep_client_load(
    const GateParts& parts, Usage& usage,
    std::function<void(const std::string&, const std::string& by)> tell);

}  // namespace ballast::coordinator
