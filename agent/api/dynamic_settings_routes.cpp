#include "agent/api/dynamic_settings_routes.hpp"

#include <json/value.h>

#include "agent/node/accepted_document.hpp"
#include "agent/node/log_dir_record.hpp"
#include "agent/node/preparation.hpp"
#include "agent/relay/quorum_settings.hpp"
#include "common/base/json.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/document/secrets.hpp"
#include "common/http/envelope.hpp"
#include "common/kafka/stored_metadata.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::minutes kRepairLife{2};

boost::asio::awaitable<Result<NodeIdentity>> identity_with_quorum(ApiParts& parts) {
    return run_blocking(parts.log_readers, [folders = parts.folders]() -> Result<NodeIdentity> {
        TRY(const auto identity, read_identity(folders));
        TRY(const auto document, load_accepted(folders));
        return identity_by(document, identity);
    });
}

Result<agent_api::DynamicSettings> settings_in_metadata_log(const NodeFolder& folders) {
    const auto dir = recorded_metadata_dir(folders);
    TRY(const auto stored, kafka::StoredMetadata::read({&dir, 1}));
    agent_api::DynamicSettings settings;
    for (const auto& config : stored.configs()) {
        if (config.resource.type == kafka::ResourceType::broker) {
            settings.push_back({config.resource.name, config.name, config.value});
        }
    }
    return settings;
}

boost::asio::awaitable<Result<Json::Value>> list_dynamic_settings(ApiParts& parts,
                                                                  http::Request /*request*/) {
    CO_TRY(const auto identity, co_await identity_with_quorum(parts));
    agent_api::DynamicSettings settings;
    if (identity.has_left_zookeeper()) {
        CO_TRY(settings, co_await run_blocking(parts.log_readers, [folders = parts.folders] {
                   return settings_in_metadata_log(folders);
               }));
    } else {
        CO_TRY(settings, co_await read_zookeeper_settings(identity));
    }
    for (auto& setting : settings) {
        setting.value = document::shown_value(setting.name, setting.value.value_or(""));
    }
    Json::Value out;
    put_dynamic_settings(settings, out);
    co_return out;
}

boost::asio::awaitable<Result<Json::Value>> change_dynamic_settings(ApiParts& parts,
                                                                    http::Request request) {
    CO_TRY(const auto root, parse_json(request.body));
    CO_TRY_VOID(JsonView(root).only({"dynamic", "command"}));
    CO_TRY(auto changes, agent_api::read_dynamic_settings(root));
    CO_TRY(const auto command, JsonView(root).string_or("command", ""));
    if (changes.empty() || parts.node.identity().role != ballast::Role::kafka) {
        co_return fail(ErrorKind::invalid, "the request must have a change, and go to a broker");
    }
    if (!command.empty()) {
        parts.start_requests.settings = {.command = command,
                                         .changes = std::move(changes),
                                         .expires = parts.clock.steady() + kRepairLife,
                                         .follows_crash = parts.node.state() != State::serving};
    } else {
        CO_TRY(auto identity, co_await identity_with_quorum(parts));
        CO_TRY_VOID(co_await write_quorum_settings(parts.folders, std::move(identity),
                                                   std::move(changes), parts.log_readers));
    }
    co_return Json::Value(Json::objectValue);
}

}  // namespace

std::vector<http::Route> dynamic_settings_routes(ApiParts& parts) {
    return {json_route(parts, "GET", agent_api::kDynamicSettingsPath, list_dynamic_settings),
            json_route(parts, "POST", agent_api::kDynamicSettingsPath, change_dynamic_settings)};
}

}  // namespace ballast::agent
