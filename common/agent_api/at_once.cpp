#include "common/agent_api/at_once.hpp"

#include <algorithm>

#include "common/base/bytes.hpp"
#include "common/base/utf8.hpp"

namespace ballast::agent_api {
namespace {

std::vector<NodeIdentity> nodes_of(const std::vector<NodeOrder>& orders) {
    std::vector<NodeIdentity> nodes;
    std::ranges::transform(orders, std::back_inserter(nodes), &NodeOrder::node);
    return nodes;
}

}  // namespace

std::vector<Result<std::string>> ask_all(const Agents& agents,
                                         const std::vector<NodeIdentity>& nodes,
                                         const http::ClientRequest& request,
                                         std::chrono::milliseconds limit) {
    return ask_each<std::string>(agents, nodes, [&](Agent& agent, std::size_t /*index*/) {
        return agent.ask(request, limit);
    });
}

Command make_command(Verb verb, std::string reason) {
    constexpr std::size_t kIdBytes = 8;
    reason.resize(utf8_prefix(reason, kLongestReason).size());
    return {.id = random_hex(kIdBytes),
            .verb = verb,
            .reason = std::move(reason),
            .expires = SystemClock().wall() + kCommandLife};
}

std::vector<Result<NodeReport>> ask_nodes(const Agents& agents,
                                          const std::vector<NodeIdentity>& nodes) {
    return ask_each<NodeReport>(agents, nodes, [&](Agent& agent, std::size_t i) {
        return ask_node(agent, nodes[i], kAnswerLimit);
    });
}

std::vector<Result<CommandState>> give_orders(const Agents& agents,
                                              const std::vector<NodeOrder>& orders) {
    return ask_each<CommandState>(agents, nodes_of(orders), [&](Agent& agent, std::size_t i) {
        return give(agent, orders[i].command, kCommandLimit);
    });
}

std::vector<Result<CommandState>> ask_orders(const Agents& agents,
                                             const std::vector<NodeOrder>& orders) {
    return ask_each<CommandState>(agents, nodes_of(orders), [&](Agent& agent, std::size_t i) {
        return ask_command(agent, orders[i].command.id, kAnswerLimit);
    });
}

}  // namespace ballast::agent_api
