// The route that lists a broker's effective configuration.
#include <fmt/format.h>
#include <json/value.h>
#include <algorithm>
#include "common/document/secrets.hpp"
#include "common/kafka/api.hpp"
#include "common/kafka/describe_configs.hpp"
#include "coordinator/admin/admin_route.hpp"

namespace ballast {
namespace {

Json::Value broker_setting_json(const kafka::ConfigEntry& entry) {
    using enum kafka::ConfigSource;
    Json::Value out;
    out["name"] = entry.name;
    out["value"] =
        entry.value ? Json::Value(document::shown_value(entry.name, *entry.value)) : Json::Value();
    out["is_secret"] = entry.sensitive;
    out["source"] = entry.source == static_broker            ? "file"
                    : entry.source == dynamic_broker         ? "broker"
                    : entry.source == dynamic_broker_default ? "cluster"
                                                             : "default";
    return out;
}

Result<AdminAnswer> get_broker_settings(const AdminCluster& cluster, const AdminRequest& request) {
    const auto& name = request.http.parameters.at("name");
    auto agents = broker_agents(cluster);
    std::erase_if(agents, [&](const BrokerAgent& agent) { return agent.name != name; });
    if (agents.empty()) {
        return fail(ErrorKind::not_found, name + " is not a broker of this cluster");
    }
    const auto question = kafka::encode_describe_configs(
        {.resources = {
             {.resource = {kafka::ResourceType::broker, std::to_string(agents.front().id)},
              .keys = {}}}});
    const auto ask = [&](kafka::Exchange& exchange, kafka::CallLimit limit) {
        return exchange.ask(kafka::ApiKey::describe_configs, question,
                            kafka::decode_describe_configs, limit);
    };
    TRY(auto resources, ask_any_broker<std::vector<kafka::ResourceConfig>>(std::move(agents), ask));
    AdminAnswer answer;
    answer.body["settings"] = Json::arrayValue;
    for (auto& resource : resources) {
        TRY_VOID(kafka::check_error(resource.error, resource.message));
        std::ranges::sort(resource.entries, {}, &kafka::ConfigEntry::name);
        for (const auto& entry : resource.entries) {
            answer.body["settings"].append(broker_setting_json(entry));
        }
    }
    return answer;
}

}  // namespace

std::vector<AdminRoute> broker_setting_routes() {
    auto route = admin_route(
        "GET", "/v1/nodes/{name}/settings", get_broker_settings, "listSettings",
        "Lists the effective configuration of a running broker, without secrets", "BrokerSettings");
    route.api.route.least = http::Role::operator_;
    route.api.path = {{.name = "name", .description = "The name of the node."}};
    return {std::move(route)};
}

}  // namespace ballast
