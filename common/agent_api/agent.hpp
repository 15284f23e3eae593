// What one agent can be asked. The one edge to agents: HTTP outside tests.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <string>

#include "common/agent_api/command.hpp"
#include "common/agent_api/node_report.hpp"
#include "common/base/result.hpp"
#include "common/cluster/desired_state.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/http/client.hpp"
#include "common/tls/context.hpp"

namespace ballast::agent_api {

class Agent {
  public:
    virtual ~Agent() = default;
    // The body of the answer. Used on one thread; requests may overlap. Errors:
    // unreachable, timed_out, invalid (no HTTP, too large), and what the agent refuses with, under
    // its own code.
    virtual boost::asio::awaitable<Result<std::string>> ask(http::ClientRequest request,
                                                            std::chrono::milliseconds limit) = 0;
};

// Over mutual TLS, with kept connections that all routes share.
std::unique_ptr<Agent> make_http_agent(const http::Endpoint& endpoint, const tls::Context& context,
                                       const CoordinatorPlacement& placement = {});

// Those of a cluster's nodes, each made when it is needed.
using Agents = std::function<std::unique_ptr<Agent>(const NodeIdentity&)>;

// The agent outlives each of these calls. Errors of all: those of ask(), invalid.
boost::asio::awaitable<Result<NodeReport>> ask_node(Agent& agent, NodeIdentity asked,
                                                    std::chrono::milliseconds limit);
boost::asio::awaitable<Result<zookeeper::ServerStatus>> ask_zookeeper(
    Agent& agent, std::chrono::milliseconds limit);
// A repeated one has its effect once, so it may be sent once more after a connection that was kept
// turned out closed.
boost::asio::awaitable<Result<CommandState>> give(Agent& agent, Command command,
                                                  std::chrono::milliseconds limit);
// A document for the restart of that id; with an empty one for the next start, whatever its reason.
// Errors also: refused with code CANNOT_START_AGAIN.
boost::asio::awaitable<Result<void>> offer_document(Agent& agent, std::string command,
                                                    std::string document,
                                                    std::chrono::milliseconds limit);
// What became of a command. Errors also: not_found.
boost::asio::awaitable<Result<CommandState>> ask_command(Agent& agent, std::string id,
                                                         std::chrono::milliseconds limit);
// For so long from now on the node's report says what clients feel. With `judges_change`, it
// has the counters of client errors and of writes from the last second.
boost::asio::awaitable<Result<std::string>> run_canary(Agent& agent, std::chrono::seconds lease,
                                                       bool judges_change,
                                                       std::chrono::milliseconds limit);
// A frame to the agent's broker and its answer, as kafka::FrameChannel::raw(). What only reads may
// be sent once more, as above.
boost::asio::awaitable<Result<std::string>> relay(Agent& agent, std::string frame, bool only_reads,
                                                  std::chrono::milliseconds limit);

// For the node's next start; durable when it returns. Errors also: as with_peers().
boost::asio::awaitable<Result<void>> tell_peers(Agent& agent, Peers peers,
                                                std::chrono::milliseconds limit);

// As read_desired_state() and store_desired_state().
boost::asio::awaitable<Result<DesiredState>> ask_desired_state(Agent& agent,
                                                               std::chrono::milliseconds limit);
boost::asio::awaitable<Result<void>> tell_desired_state(Agent& agent, DesiredState state,
                                                        std::chrono::milliseconds limit);

}  // namespace ballast::agent_api
