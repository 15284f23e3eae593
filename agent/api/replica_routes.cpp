#include "agent/api/replica_routes.hpp"

#include <json/value.h>

#include <utility>

#include "agent/node/accepted_document.hpp"
#include "agent/node/preparation.hpp"
#include "common/agent_api/damaged_copies.hpp"
#include "common/base/json.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::seconds kChecksAtOnce{3};
constexpr std::chrono::minutes kReplacementLife{30};

boost::asio::awaitable<Result<ReplicaCopy>> replica_copy_of(ApiParts& parts,
                                                            std::string partition) {
    return run_blocking(parts.log_readers,
                        [folders = parts.folders, identity = parts.node.identity(),
                         name = std::move(partition)]() -> Result<ReplicaCopy> {
                            TRY(const auto document, load_accepted(folders));
                            return ReplicaCopy::of(
                                name,
                                data_dirs(document, identity.role, paths_of(folders, identity)),
                                folders.volume());
                        });
}

boost::asio::awaitable<Result<Json::Value>> post_replica_check(ApiParts& parts,
                                                               http::Request request) {
    CO_TRY(const auto root, parse_json(request.body));
    CO_TRY(const auto partition, JsonView(root).string("partition"));
    CO_TRY(const auto cursor, JsonView(root).string_or("cursor", ""));
    CO_TRY(const auto copy, co_await replica_copy_of(parts, partition));
    CO_TRY(const auto check,
           co_await run_blocking(parts.log_readers, [copy, cursor, &clock = parts.clock] {
               const auto until = clock.steady() + kChecksAtOnce;
               return copy.check(cursor, [&] { return clock.steady() < until; });
           }));
    Json::Value out;
    out["cursor"] = check.cursor;
    out["damage"] = check.damage;
    out["end_offset"] = Json::Int64{check.end_offset};
    co_return out;
}

Result<std::set<std::int32_t>> read_sound_brokers(const Json::Value& root) {
    std::set<std::int32_t> ids;
    for (const auto& id : root["sound_brokers"]) {
        if (!id.isInt()) {
            return fail(ErrorKind::invalid, "/sound_brokers: must be broker IDs");
        }
        ids.insert(id.asInt());
    }
    return ids;
}

// Without sound brokers, this withdraws the request, and only reports its outcome.
boost::asio::awaitable<Result<Json::Value>> post_replica_replacement(ApiParts& parts,
                                                                     http::Request request) {
    CO_TRY(const auto root, parse_json(request.body));
    CO_TRY(const auto partition, JsonView(root).string("partition"));
    CO_TRY(const auto tag, JsonView(root).string("tag"));
    if (tag.empty() ||
        tag.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != std::string::npos) {
        co_return fail(ErrorKind::invalid, "/tag: must have only a-z, 0-9 and -");
    }
    CO_TRY(auto sound, read_sound_brokers(root));
    CO_TRY(const auto copy, co_await replica_copy_of(parts, partition));
    auto& requests = parts.start_requests;
    if (sound.empty()) {
        requests.replica.reset();
    }
    // A move that is under way runs on the same thread, so this sees its end.
    const auto moved =
        co_await run_blocking(parts.disk, [copy, tag] { return copy.find_set_aside(tag); });
    if (!sound.empty() && moved.empty()) {
        CO_TRY_VOID(
            co_await run_blocking(parts.disk, [copy] { return copy.check_can_set_aside(); }));
        requests.replica = {copy, partition, tag, std::move(sound),
                            parts.clock.steady() + kReplacementLife};
        requests.replica_problem.clear();
    }
    Json::Value out;
    out["moved_to"] = moved.string();
    out["problem"] = requests.replica_problem;
    co_return out;
}

}  // namespace

std::vector<http::Route> replica_routes(ApiParts& parts) {
    return {
        json_route(parts, "POST", agent_api::kReplicaCheckPath, post_replica_check),
        json_route(parts, "POST", agent_api::kReplicaReplacementPath, post_replica_replacement)};
}

}  // namespace ballast::agent
