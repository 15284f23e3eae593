#include "coordinator/upkeep/stored_settings.hpp"

#include <json/value.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast::coordinator {

boost::asio::awaitable<Result<agent_api::DynamicSettings>> ask_stored_settings(
    const ClusterView& view, std::function<agent_api::Agent*(const std::string&)> agent_of) {
    constexpr std::size_t kMostAsked = 3;
    constexpr std::chrono::seconds kReadsLog{8};
    auto brokers = view.nodes;
    std::erase_if(brokers, [&](const NodeView& node) {
        return node.role != Role::kafka || !is_fresh(view, node.heard);
    });
    std::ranges::sort(brokers, std::greater{},
                      [](const NodeView& node) { return std::pair(node.ready, node.crashed); });
    brokers.resize(std::min(brokers.size(), kMostAsked));
    std::string problem = "no broker's agent is responding";
    for (const auto& broker : brokers) {
        auto* const agent = agent_of(broker.name);
        if (agent == nullptr) {
            continue;
        }
        const auto answer =
            co_await agent->ask({.target = agent_api::kDynamicSettingsPath}, kReadsLog);
        if (answer) {
            CO_TRY(const auto root, parse_json(*answer));
            co_return agent_api::read_dynamic_settings(root);
        }
        problem = broker.name + ": " + answer.error().message;
    }
    co_return fail(ErrorKind::unreachable, "the stored dynamic settings cannot be read: " + problem,
                   "BROKER_DOWN");
}

}  // namespace ballast::coordinator
