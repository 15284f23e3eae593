#include "coordinator/operations/runner/quorum_orders.hpp"

#include <json/json.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "common/kafka/partition_epochs.hpp"
#include "coordinator/plan/changes/migration.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

constexpr std::chrono::seconds kHandBackAnswer{25};
constexpr Json::ArrayIndex kRowsPerRequest = 200;  // with the longest names: 53 KB

// A controller may not have had the last changes: the highest counts.
Result<void> merge_epochs(const std::string& answer, kafka::EpochsByTopic& highest) {
    TRY(const auto root, parse_json(answer, {.bytes = answer.size()}));
    TRY_VOID(JsonView(root).object("topics"));
    for (const auto& topic : root["topics"].getMemberNames()) {
        std::int32_t partition = 0;
        for (const auto& epoch : root["topics"][topic]) {
            auto& known = highest[topic][partition++];
            known = std::max(known, epoch.isInt() ? epoch.asInt() : 0);
        }
    }
    return {};
}

std::vector<Json::Value> version_requests(const kafka::EpochsByTopic& epochs) {
    std::vector<Json::Value> bodies;
    for (const auto& [topic, partitions] : epochs) {
        for (const auto& [partition, epoch] : partitions) {
            if (bodies.empty() || bodies.back()["partitions"].size() == kRowsPerRequest) {
                bodies.emplace_back();
            }
            auto& row = bodies.back()["partitions"].append(Json::arrayValue);
            row.append(topic);
            row.append(partition);
            row.append(epoch);
        }
    }
    return bodies;
}

}  // namespace

net::awaitable<Result<OrderState>> hand_back(AgentByName agents, HandBackOrder order) {
    kafka::EpochsByTopic epochs;
    Json::Value former;
    for (const auto& controller : order.controllers) {
        CO_TRY(const auto answer,
               co_await agents(controller.name)
                   ->ask({.method = "POST", .target = "/v1/retirement"}, kHandBackAnswer));
        CO_TRY_VOID(merge_epochs(answer, epochs));
        former["ids"].append(controller.id);
    }
    auto& server = *agents(order.node);
    for (const auto& body : version_requests(epochs)) {
        CO_TRY_VOID(co_await server.ask(
            {.method = "POST", .target = "/v1/partition-versions", .body = to_json(body)},
            kHandBackAnswer));
    }
    const auto forgotten = co_await server.ask(
        {.method = "DELETE", .target = "/v1/controllers", .body = to_json(former)},
        kHandBackAnswer);
    if (!forgotten && forgotten.error().code != "CONTROLLER_LIVES") {  // a broker, as it should be
        co_return std::unexpected(forgotten.error());
    }
    co_return OrderState::done;
}

net::awaitable<void> introduce_controllers(AgentByName agents, const ClusterView& view,
                                           std::chrono::milliseconds limit) {
    const auto quorum = quorum_in(view);
    std::vector<std::string> names;  // the view changes meanwhile
    for (const auto* const node : nodes_with_outdated_controllers(view)) {
        names.push_back(node->name);
    }
    for (const auto& name : names) {
        (void)co_await agent_api::tell_peers(*agents(name), {.quorum = quorum}, limit);
    }
}

}  // namespace ballast::coordinator
