#include "coordinator/agents/agent_polls.hpp"

#include "coordinator/agents/agent_reports.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

// Of a NodeView or a ZooKeeperView.
void note(auto& view, const auto& report, SteadyTime asked) {
    if (report) {
        take_over(*report, view);
        view.heard = asked;
        view.silence.clear();
    } else {
        view.silence = report.error().message;
    }
}

}  // namespace

net::awaitable<void> poll_node(agent_api::Agent& agent, const Clock& clock,
                               const std::string& cluster, std::chrono::milliseconds limit,
                               NodeView& node) {
    const auto asked = clock.steady();
    const bool served = node.state == node_state::kServing;
    const auto incarnation = node.incarnation;
    note(node,
         co_await agent_api::ask_node(agent,
                                      {.cluster = cluster,
                                       .role = node.role,
                                       .id = node.id,
                                       .name = node.name,
                                       .address = node.address},
                                      limit),
         asked);
    if (node.state == node_state::kServing && (!served || node.incarnation != incarnation)) {
        node.serves_from = clock.steady();
    }
}

net::awaitable<void> poll_zookeeper(agent_api::Agent& agent, const Clock& clock,
                                    std::chrono::milliseconds limit, ZooKeeperView& server) {
    const auto asked = clock.steady();
    const auto status = co_await agent_api::ask_zookeeper(agent, limit);
    if (!status && status.error().code == "ZOOKEEPER_DOWN") {
        server = {.id = server.id, .heard = asked};  // that it does not serve is a fact, too
    } else {
        note(server, status, asked);
    }
}

}  // namespace ballast::coordinator
