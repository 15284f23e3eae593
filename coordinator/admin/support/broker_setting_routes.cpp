// The route that lists a broker's effective configuration.
#include <fmt/format.h>
#include <json/value.h>
#include <algorithm>
#include "common/kafka/api.hpp"
#include "common/kafka/describe_configs.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/topics/topic_json.hpp"

namespace ballast {
namespace {

// Kafka hides the settings of its authorizer, because it does not know their types. While an
// operation runs, the broker may have another value than the cluster configuration.
void reveal_acl_default(const AdminCluster& cluster, kafka::ConfigEntry& entry) {
    if (entry.name != "allow.everyone.if.no.acl.found" || entry.value ||
        entry.source != kafka::ConfigSource::static_broker || !cluster.active_operation.empty()) {
        return;
    }
    const auto document = cluster.document();
    if (!document) {
        return;
    }
    if (document->authorization.is_on) {
        entry.value = fmt::to_string(document->authorization.allow_everyone);
    } else if (document->kafka.config.contains(entry.name)) {
        entry.value = document->kafka.config.at(entry.name);
    }
    entry.sensitive = !entry.value;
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
    api::BrokerSettings answer;
    for (auto& resource : resources) {
        TRY_VOID(kafka::check_error(resource.error, resource.message));
        std::ranges::sort(resource.entries, {}, &kafka::ConfigEntry::name);
        for (auto& entry : resource.entries) {
            reveal_acl_default(cluster, entry);
            answer.settings.push_back(config_entry_message(entry));
        }
    }
    return AdminAnswer{api::write(answer)};
}

}  // namespace

std::vector<AdminRoute> broker_setting_routes() {
    auto route = admin_route(
        "GET", "/v1/nodes/{name}/settings", get_broker_settings, "listSettings",
        "Lists the effective configuration of a running broker, without secrets", "BrokerSettings");
    route.api.route.least = http::Role::operator_;
    return {std::move(route)};
}

}  // namespace ballast
