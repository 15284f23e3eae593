// Calls the topic and group routes on brokers in memory.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/admin/admin_route.hpp"
#include "tests/unit/coordinator_agents/fake_cluster.hpp"

namespace ballast::test {

// Each request makes its own agents, while a test keeps one fake for each broker.
class BorrowedAgent final : public agent_api::Agent {
  public:
    explicit BorrowedAgent(FakeAgent& fake) : fake_(fake) {}

    boost::asio::awaitable<Result<std::string>> ask(http::ClientRequest request,
                                                    std::chrono::milliseconds limit) override {
        return fake_.ask(std::move(request), limit);
    }

  private:
    FakeAgent& fake_;
};

// The broker IDs are the indexes in `fakes`.
inline Result<AdminAnswer> call_with_fakes(const std::vector<AdminRoute>& routes,
                                           const std::vector<FakeAgent*>& fakes,
                                           const std::string& id, const std::string& body,
                                           const std::map<std::string, std::string>& query = {},
                                           const std::string& topic = "orders") {
    AdminCluster cluster;
    for (int broker = 0; broker < std::ssize(fakes); ++broker) {
        cluster.nodes.push_back({.id = broker, .name = "kafka-" + std::to_string(broker)});
    }
    cluster.agents = [&](const NodeIdentity& node) {
        return std::make_unique<BorrowedAgent>(*fakes.at(static_cast<std::size_t>(node.id)));
    };
    cluster.document = []() -> Result<document::Document> {
        return fail(ErrorKind::not_found, "there is no configuration");
    };
    const auto route =
        std::ranges::find_if(routes, [&](const AdminRoute& one) { return one.api.id == id; });
    const http::Request request{.query = query, .parameters = {{"topic", topic}}, .body = body};
    TRY_VOID(coordinator::check_query(route->api.query, request));
    return call_route(*route, cluster, request);
}

}  // namespace ballast::test
