#include "agent/api/quorum_recovery_routes.hpp"

#include <json/value.h>

#include <utility>

#include "agent/node/metadata_volume.hpp"
#include "agent/recovery/metadata_log_damaged.hpp"
#include "common/agent_api/damaged_copies.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/cluster/partition_name.hpp"
#include "common/http/envelope.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

struct VolumeCall {
    http::Request request;
    bool is_stopped = false;
    bool is_held = false;
    bool is_outdated = false;  // Kafka has just refused its metadata log for that reason.
    WallTime now;

    std::int64_t position() { return parse_integer(request.query["at"]).value_or(-1); }
};
using VolumeHandler = Result<http::Response> (*)(const MetadataVolume&, VolumeCall&);

Result<std::set<std::int32_t>> parse_lost_ids(std::string_view list) {
    std::set<std::int32_t> ids;
    for (const auto word : list.empty() ? std::vector<std::string_view>() : split(list, ',')) {
        const auto id = parse_integer(word);
        if (!id || !std::in_range<std::int32_t>(*id)) {
            return fail(ErrorKind::invalid, "lost: must be broker IDs, separated by commas");
        }
        ids.insert(static_cast<std::int32_t>(*id));
    }
    return ids;
}

Result<http::Response> get_known_recovery(const MetadataVolume& volume, VolumeCall& /*call*/) {
    return http::json_response(to_json_value(volume.known_recovery()));
}

Result<http::Response> get_metadata_log(const MetadataVolume& volume, VolumeCall& call) {
    TRY(const auto lost, parse_lost_ids(call.request.query["lost"]));
    TRY(const auto report, volume.report(lost));
    return http::json_response(to_json_value(report));
}

Result<http::Response> get_metadata_piece(const MetadataVolume& volume, VolumeCall& call) {
    http::Response response;
    response.content_type = agent_api::kMetadataPieceType;
    TRY(response.body, volume.read_piece(call.request.parameters["file"], call.position()));
    return response;
}

Result<http::Response> put_metadata_piece(const MetadataVolume& volume, VolumeCall& call) {
    TRY_VOID(
        volume.receive_piece(call.request.parameters["file"], call.position(), call.request.body));
    return http::json_response(Json::Value(Json::objectValue));
}

Result<void> take_part_in_recovery(const MetadataVolume& volume, const VolumeCall& call) {
    TRY(const auto root, parse_json(call.request.body));
    const JsonView view(root);
    TRY_VOID(view.only({"epoch", "offset", "part", "last_epoch", "lost"}));
    TRY(const auto recovery, agent_api::read_log_position(root));
    TRY(const auto part, view.string("part"));
    if (part == agent_api::kFollowsRecovery) {
        return volume.follow(recovery);
    }
    if (!call.is_stopped) {
        return fail(ErrorKind::refused, "the node is not stopped", "NODE_RUNNING");
    }
    if (part == agent_api::kResetsForRecovery) {
        return volume.reset(recovery);
    }
    if (part != agent_api::kLeadsRecovery) {
        return fail(ErrorKind::invalid, "/part: must be leader, controller or broker");
    }
    TRY(const auto last_epoch, view.integer("last_epoch"));
    TRY(const auto list, view.string("lost"));
    TRY(const auto lost, parse_lost_ids(list));
    return volume.lead(recovery, last_epoch, lost, call.now);
}

Result<http::Response> post_recovery(const MetadataVolume& volume, VolumeCall& call) {
    TRY_VOID(take_part_in_recovery(volume, call));
    return get_known_recovery(volume, call);
}

std::string unusable_metadata(const MetadataVolume& volume, const VolumeCall& call) {
    return call.is_outdated && !volume.is_empty().value_or(true) ? std::string(kMetadataLog)
                                                                 : volume.damaged_file().string();
}

Result<http::Response> get_metadata_damage(const MetadataVolume& volume, VolumeCall& call) {
    Json::Value out;
    out["file"] = unusable_metadata(volume, call);
    // A node that has not tried to start since may not know of the recovery.
    const auto number = [&](const char* name) {
        return parse_integer(call.request.query[name]).value_or(0);
    };
    if (const auto missed = volume.missed_recovery({number("epoch"), number("offset")})) {
        out["missed_recovery"] = to_json_value(*missed);
    }
    return http::json_response(out);
}

// A sound log always stays, so a repeated request cannot take the new copy.
Result<http::Response> set_damaged_log_aside(const MetadataVolume& volume, VolumeCall& call) {
    std::optional<agent_api::LogPosition> accepted;
    if (const auto root = parse_json(call.request.body);
        root && JsonView(*root).has("missed_recovery")) {
        TRY(const auto named, agent_api::read_log_position((*root)["missed_recovery"]));
        accepted = volume.missed_recovery(named) ? std::optional(named) : std::nullopt;
    }
    if (accepted || !unusable_metadata(volume, call).empty()) {
        if (!call.is_stopped && !call.is_held) {
            return fail(ErrorKind::refused, "the node is not stopped", "NODE_RUNNING");
        }
        TRY_VOID(accepted ? volume.rejoin(*accepted) : volume.set_aside());
    }
    return http::json_response(Json::Value(Json::objectValue));
}

// A start is prepared on the same thread, so it cannot overtake a change of the log.
boost::asio::awaitable<http::Response> serve_from_volume(ApiParts& parts, VolumeHandler handler,
                                                         http::Request request) {
    const auto node = parts.node.report();
    VolumeCall call{.request = std::move(request),
                    .is_stopped = parts.node.state() == State::stopped && !node.run_wanted(),
                    .is_held = parts.node.state() == State::held,
                    .is_outdated = node.code == kMetadataOutdatedCode,
                    .now = parts.clock.wall()};
    auto response =
        co_await run_blocking(parts.disk,
                              [folders = parts.folders, handler,
                               call = std::move(call)]() mutable -> Result<http::Response> {
                                  TRY(const auto identity, read_identity(folders));
                                  TRY(const auto volume, MetadataVolume::of(folders, identity));
                                  return handler(volume, call);
                              });
    co_return response ? *std::move(response) : http::error_response(response.error());
}

}  // namespace

std::vector<http::Route> quorum_recovery_routes(ApiParts& parts) {
    const auto serve = [&parts](VolumeHandler handler) -> http::Handler {
        return [&parts, handler](http::Request request) {
            return serve_from_volume(parts, handler, std::move(request));
        };
    };
    // The files contain credentials, so a viewer may not read them.
    const auto file = std::string(agent_api::kMetadataLogPath) + "/{file}";
    return {
        {"GET", agent_api::kQuorumRecoveryPath, http::Role::node, serve(get_known_recovery)},
        {"POST", agent_api::kQuorumRecoveryPath, http::Role::operator_, serve(post_recovery)},
        {"GET", agent_api::kMetadataLogPath, http::Role::operator_, serve(get_metadata_log)},
        {"GET", agent_api::kMetadataDamagePath, http::Role::operator_, serve(get_metadata_damage)},
        {"POST", agent_api::kMetadataDamagePath, http::Role::operator_,
         serve(set_damaged_log_aside)},
        {"GET", file, http::Role::operator_, serve(get_metadata_piece)},
        {.method = "PUT",
         .pattern = file,
         .handler = serve(put_metadata_piece),
         .body_limit = agent_api::kMetadataPieceBytes,
         .takes = agent_api::kMetadataPieceType}};
}

}  // namespace ballast::agent
