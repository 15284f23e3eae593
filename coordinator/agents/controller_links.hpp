// A KRaft broker forwards requests to the active controller over one connection. If that host dies
// silently, the broker reconnects only after a request has waited for controller.socket.timeout.ms.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <map>

#include "common/agent_api/agent.hpp"

namespace ballast::coordinator {

// Makes all these brokers forward a request now, so that their timeouts run at the same time.
// The agents must outlive the call.
boost::asio::awaitable<void> probe_controller_links(
    std::map<std::int32_t, agent_api::Agent*> brokers, std::chrono::milliseconds limit);

}  // namespace ballast::coordinator
