// Many nodes' agents asked at once, for programs without an event loop.
#pragma once

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <chrono>
#include <exception>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "common/agent_api/agent.hpp"

namespace ballast::agent_api {

// `ask(agent, index)` gives an awaitable Result<T> for each node; the answers are in the nodes'
// order. Blocks until all have answered or their limits are over.
template <class T, class Ask>
std::vector<Result<T>> ask_each(const Agents& agents, const std::vector<NodeIdentity>& nodes,
                                Ask ask) {
    boost::asio::io_context io{1};  // outlives the connections
    std::vector<std::unique_ptr<Agent>> asked;
    std::vector<Result<T>> answers(nodes.size(),
                                   fail(ErrorKind::internal, "the request to the agent failed"));
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        asked.push_back(agents(nodes[i]));
        boost::asio::co_spawn(io, ask(*asked.back(), i),
                              [&answers, i](const std::exception_ptr& failure, Result<T> answer) {
                                  if (!failure) {
                                      answers[i] = std::move(answer);
                                  }
                              });
    }
    io.run();
    return answers;
}

// How long an agent may take to say how its node is, and to take a command, which is on the node's
// disk before it is answered.
constexpr std::chrono::seconds kAnswerLimit{2};
constexpr std::chrono::seconds kCommandLimit{5};
// What was held up for longer takes no effect any more: whoever gave it has gone on to other nodes.
// Clocks of two machines may differ by as much.
constexpr std::chrono::seconds kCommandLife{30};

// The same request to all.
std::vector<Result<std::string>> ask_all(const Agents& agents,
                                         const std::vector<NodeIdentity>& nodes,
                                         const http::ClientRequest& request,
                                         std::chrono::milliseconds limit);

struct NodeOrder {
    NodeIdentity node;
    Command command;
};
// A person's, good from now on, with a new random id. Sent again it has no second effect.
Command make_command(Verb verb, std::string reason);

std::vector<Result<NodeReport>> ask_nodes(const Agents& agents,
                                          const std::vector<NodeIdentity>& nodes);
std::vector<Result<CommandState>> give_orders(const Agents& agents,
                                              const std::vector<NodeOrder>& orders);
// What became of them. Errors also: not_found.
std::vector<Result<CommandState>> ask_orders(const Agents& agents,
                                             const std::vector<NodeOrder>& orders);

}  // namespace ballast::agent_api
