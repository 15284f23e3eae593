// Source: ConfigEntityZNode and ConfigEntityChangeNotificationSequenceZNode of Kafka 3.9; KIP-919.
#include "agent/relay/quorum_settings.hpp"

#include <json/value.h>

#include <map>

#include "agent/relay/peer_login.hpp"
#include "agent/relay/zookeeper_login.hpp"
#include "common/base/json.hpp"
#include "common/kafka/own_changes.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

using agent_api::DynamicSettings;
using ChangesByBroker = std::map<std::string, std::vector<kafka::ConfigChange>>;

constexpr std::chrono::seconds kQuorumAnswer{2};
constexpr const char* kDefaultEntity = "<default>";

Result<Json::Value> parse_config_znode(const std::string& data) {
    TRY(auto root, parse_json(data.empty() ? R"({"version":1,"config":{}})" : data));
    TRY_VOID(JsonView(root).object("config"));
    return root;
}

// Without a znode there is no value to take back, and the broker's file applies.
boost::asio::awaitable<Result<void>> write_to_zookeeper(NodeIdentity identity,
                                                        ChangesByBroker changes) {
    CO_TRY(auto session, co_await open_session(std::move(identity), kQuorumAnswer));
    CO_TRY_VOID(co_await session.sync(kQuorumAnswer));
    for (const auto& [broker, own] : changes) {
        const auto entity = "brokers/" + (broker.empty() ? kDefaultEntity : broker);
        CO_TRY(const auto znode, co_await session.get("/config/" + entity, kQuorumAnswer));
        if (!znode) {
            continue;
        }
        CO_TRY(auto root, parse_config_znode(znode->data));
        for (const auto& change : own) {
            if (change.operation == kafka::ConfigOperation::set) {
                root["config"][change.name] = change.value;
            } else {
                root["config"].removeMember(change.name);
            }
        }
        CO_TRY_VOID(co_await session.set_data("/config/" + entity, to_json(root),
                                              znode->stat.version, kQuorumAnswer));
        Json::Value notification;
        notification["version"] = 2;
        notification["entity_path"] = entity;
        CO_TRY_VOID(co_await session.create_sequential("/config/changes/config_change_",
                                                       to_json(notification), kQuorumAnswer));
    }
    co_await session.close();
    co_return Result<void>{};
}

boost::asio::awaitable<Result<void>> write_to_controller(PeerLogin login, std::string address,
                                                         std::string request) {
    CO_TRY(auto connection,
           co_await log_in_as_peer(std::move(login), address, address, kQuorumAnswer));
    CO_TRY(const auto results,
           co_await connection.exchange().ask(
               kafka::ApiKey::incremental_alter_configs, std::move(request),
               kafka::decode_incremental_alter_configs, {.time = kQuorumAnswer}));
    for (const auto& result : results) {
        CO_TRY_VOID(kafka::check_error(result.error, result.message));
    }
    co_return results.empty() ? fail(ErrorKind::unreachable, "the controller returned no result")
                              : Result<void>();
}

}  // namespace

boost::asio::awaitable<Result<void>> write_quorum_settings(NodeFolder folders,
                                                           NodeIdentity identity,
                                                           DynamicSettings changes,
                                                           boost::asio::thread_pool& disk) {
    ChangesByBroker by_broker;
    for (const auto& [broker, name, value] : changes) {
        by_broker[broker].push_back(
            {.name = name,
             .operation = value ? kafka::ConfigOperation::set : kafka::ConfigOperation::remove,
             .value = value.value_or("")});
    }
    if (!identity.quorum.is_used()) {
        co_return co_await write_to_zookeeper(std::move(identity), std::move(by_broker));
    }
    kafka::IncrementalAlterConfigs request;
    for (const auto& [broker, own] : by_broker) {
        request.resources.push_back(
            {.resource = {kafka::ResourceType::broker, broker}, .changes = own});
    }
    CO_TRY(const auto body, approve_own(kafka::OwnPurpose::journaled, request));
    CO_TRY(const auto login,
           co_await run_blocking(disk, [folders] { return PeerLogin::for_quorum(folders); }));
    std::string problem = "no controller is active";
    for (const auto& controller : identity.quorum.controllers) {
        const auto written = co_await write_to_controller(login, controller.address, body);
        if (written) {
            co_return written;
        }
        if (written.error().kind == ErrorKind::refused &&
            written.error().code != "NOT_CONTROLLER") {
            problem = written.error().message;
        }
    }
    co_return fail(ErrorKind::unreachable, problem);
}

boost::asio::awaitable<Result<DynamicSettings>> read_zookeeper_settings(NodeIdentity identity) {
    CO_TRY(auto session, co_await open_session(std::move(identity), kQuorumAnswer));
    CO_TRY_VOID(co_await session.sync(kQuorumAnswer));
    CO_TRY(const auto children, co_await session.children("/config/brokers", kQuorumAnswer));
    DynamicSettings settings;
    for (const auto& entity : children.value_or(std::vector<std::string>())) {
        CO_TRY(const auto znode, co_await session.get("/config/brokers/" + entity, kQuorumAnswer));
        CO_TRY(const auto root, parse_config_znode(znode ? znode->data : ""));
        for (const auto& name : root["config"].getMemberNames()) {
            CO_TRY(auto value, JsonView(root["config"]).string(name.c_str()));
            settings.push_back({entity == kDefaultEntity ? "" : entity, name, std::move(value)});
        }
    }
    co_await session.close();
    co_return settings;
}

}  // namespace ballast::agent
