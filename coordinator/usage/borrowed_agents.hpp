// Lets a worker thread read through the connections on which the event loop polls the agents.
// Connections of its own would cost a TLS handshake and about 130 KiB for each broker.
#pragma once

#include <boost/asio/io_context.hpp>
#include <functional>
#include <string>

#include "common/agent_api/agent.hpp"

namespace ballast::coordinator {

// `find` runs on `loop`, and returns null for an unknown node. The loop outlives the result, which
// one thread uses at a time. Requests fail at once after the loop has stopped.
agent_api::Agents borrow_agents(boost::asio::io_context& loop,
                                std::function<agent_api::Agent*(const std::string&)> find);

}  // namespace ballast::coordinator
