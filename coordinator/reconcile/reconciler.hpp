// Carries out the operations that have stages: it observes, calls reconcile(), journals the result,
// and then runs the action.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <functional>

#include "coordinator/reconcile/gate/gate.hpp"

namespace ballast::coordinator {

// Runs for as long as the event loop. `refresh_notices` waits until the view's notices about the
// brokers' settings are up to date.
boost::asio::awaitable<void> run_reconciler(
    GateParts& parts, std::function<boost::asio::awaitable<void>()> refresh_notices);

}  // namespace ballast::coordinator
