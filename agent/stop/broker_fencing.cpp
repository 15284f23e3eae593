#include "agent/stop/broker_fencing.hpp"

#include <algorithm>
#include <list>
#include <map>
#include "agent/node/log_dir_record.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/cluster/partition_name.hpp"
#include "common/kafka/broker_fence.hpp"
#include "common/kafka/end_quorum_epoch.hpp"
#include "common/kafka/metadata_log.hpp"
#include "common/net/pause.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::seconds kElectionPatience{6};
constexpr std::chrono::milliseconds kElectionPoll{50};
constexpr std::chrono::seconds kHeartbeatLimit{1};

std::optional<std::int32_t> epoch_led_by(std::int32_t id, const std::filesystem::path& log) {
    const auto state = parse_json(read_file(log / "quorum-state").value_or(""));
    if (!state || !state->isObject() || (*state)["leaderId"] != id ||
        !(*state)["leaderEpoch"].isInt()) {
        return std::nullopt;
    }
    return (*state)["leaderEpoch"].asInt();
}

}  // namespace

Result<std::optional<DeadRegistration>> read_dead_registration(const NodeFolder& folders,
                                                               const NodeIdentity& broker) {
    const auto dir = recorded_metadata_dir(folders);
    if (std::error_code ignored; std::filesystem::exists(dir / ".kafka_cleanshutdown", ignored)) {
        return std::nullopt;
    }
    std::optional<kafka::BrokerRegistration> last;
    TRY_VOID(kafka::replay_metadata_log(
        dir / kMetadataLog,
        [&](kafka::BatchStart /*start*/, std::string_view batch) -> Result<void> {
            TRY(auto found, kafka::find_registration(batch, broker.id));
            if (found) {
                last = std::move(found);
            }
            return {};
        }));
    // A broker on another host may have taken over the ID.
    if (!last || std::ranges::count(last->hosts, broker.address) == 0) {
        return fail(ErrorKind::not_found, "its metadata log has no registration of this node");
    }
    TRY(auto login, PeerLogin::for_quorum(folders));
    return DeadRegistration{.epoch = last->epoch,
                            .login = std::move(login),
                            .led_epoch = epoch_led_by(broker.id, dir / kMetadataLog)};
}

boost::asio::awaitable<bool> start_election(NodeIdentity broker, DeadRegistration dead) {
    if (!dead.led_epoch) {
        co_return false;
    }
    std::list<kafka::Connection> connections;
    std::map<std::int32_t, kafka::Exchange*> voters;
    for (const auto& controller : broker.quorum.controllers) {
        if (controller.id == broker.id) {
            continue;
        }
        if (auto connection = co_await log_in_as_peer(dead.login, controller.address,
                                                      controller.address, kHeartbeatLimit)) {
            voters[controller.id] = &connections.emplace_back(*std::move(connection)).exchange();
        }
    }
    const kafka::QuorumLeader leader{.id = broker.id, .epoch = *dead.led_epoch};
    co_return co_await kafka::resign_for(leader, broker.quorum.cluster_id, std::move(voters),
                                         {.time = kHeartbeatLimit}) > 0;
}

boost::asio::awaitable<Result<bool>> fence_broker(NodeIdentity broker, DeadRegistration dead,
                                                  const Clock& clock) {
    std::map<int, Result<kafka::Connection>> connections;
    std::string problem = "no controller is active";
    for (const auto until = clock.steady() + kElectionPatience; clock.steady() < until;) {
        for (const auto& controller : broker.quorum.controllers) {
            if (controller.id == broker.id) {
                continue;
            }
            if (!connections.contains(controller.id)) {
                connections.emplace(controller.id,
                                    co_await log_in_as_peer(dead.login, controller.address,
                                                            controller.address, kHeartbeatLimit));
            }
            auto& connection = connections.at(controller.id);
            if (!connection) {
                problem = connection.error().message;
                continue;
            }
            auto fenced = co_await connection->exchange().ask(
                kafka::ApiKey::broker_heartbeat, kafka::encode_fence_broker(broker.id, dead.epoch),
                kafka::decode_fence_broker, {.time = kHeartbeatLimit});
            if (fenced || fenced.error().code != "NOT_CONTROLLER") {
                co_return fenced;
            }
        }
        co_await async_pause(kElectionPoll);
    }
    co_return fail(ErrorKind::unreachable, problem);
}

}  // namespace ballast::agent
