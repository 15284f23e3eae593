#include "agent/api/controllers_route.hpp"

#include <json/json.h>

#include "agent/api/members_route.hpp"
#include "agent/node/accepted_document.hpp"
#include "agent/node/controller_retirement.hpp"
#include "agent/node/preparation.hpp"
#include "agent/relay/former_controllers.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/document/migration.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;

Result<std::vector<int>> read_ids(const std::string& body) {
    TRY(const auto root, parse_json(body));
    TRY_VOID(JsonView(root).only({"ids"}));
    std::vector<int> ids;
    for (const auto& id : root["ids"]) {
        if (!id.isInt()) {
            return fail(ErrorKind::invalid, "/ids: must be a list of integers");
        }
        ids.push_back(id.asInt());
    }
    if (ids.empty()) {
        return fail(ErrorKind::invalid, "/ids: is missing");
    }
    return ids;
}

Result<std::vector<PartitionEpoch>> read_partitions(const std::string& body) {
    TRY(const auto root, parse_json(body));
    TRY_VOID(JsonView(root).only({"partitions"}));
    std::vector<PartitionEpoch> partitions;
    for (const auto& row : root["partitions"]) {
        if (!row.isArray() || row.size() != 3 || !row[0].isString() || !row[1].isInt() ||
            !row[2].isInt() || row[0].asString().contains('/')) {
            return fail(ErrorKind::invalid,
                        "/partitions: each entry must be [topic, partition, epoch]");
        }
        partitions.push_back({row[0].asString(), row[1].asInt(), row[2].asInt()});
    }
    return partitions;
}

Result<Json::Value> retire(const NodeFolder& folders, const NodeIdentity& identity) {
    TRY(const auto document, load_accepted(folders));
    if (identity.role != Role::controller ||
        document::metadata_from(document, identity.role) == MetadataFrom::controllers) {
        return fail(ErrorKind::refused,
                    identity.name + " is not a controller of a migration that can be rolled back",
                    "WRONG_ROLE");
    }
    TRY(const auto epochs,
        retire_controller(folders,
                          data_dirs(document, identity.role, paths_of(folders, identity)).front()));
    Json::Value answer;
    answer["topics"] = Json::Value(Json::objectValue);
    for (const auto& [topic, partitions] : epochs) {
        for (const auto& [partition, epoch] : partitions) {
            answer["topics"][topic][partition] = epoch;
        }
    }
    return answer;
}

constexpr std::chrono::seconds kEachStep{5};

}  // namespace

net::awaitable<Result<Json::Value>> delete_controllers(ApiParts& parts, http::Request request) {
    const auto& identity = parts.node.identity();
    CO_TRY_VOID(check_is_zookeeper(identity));
    CO_TRY(auto ids, read_ids(request.body));
    CO_TRY(const auto deleted, co_await forget_controllers(identity, std::move(ids), kEachStep));
    Json::Value answer;
    answer["deleted"] = json_array(deleted);
    co_return answer;
}

net::awaitable<Result<Json::Value>> post_partition_versions(ApiParts& parts,
                                                            http::Request request) {
    const auto& identity = parts.node.identity();
    CO_TRY_VOID(check_is_zookeeper(identity));
    CO_TRY(auto partitions, read_partitions(request.body));
    CO_TRY(const auto raised,
           co_await raise_partition_versions(identity, std::move(partitions), kEachStep));
    Json::Value answer;
    answer["raised"] = raised;
    co_return answer;
}

net::awaitable<Result<Json::Value>> post_retirement(ApiParts& parts, http::Request /*request*/) {
    if (const auto report = parts.node.report(); report.pid != 0 || report.run_wanted()) {
        co_return fail(ErrorKind::refused, report.name + " is not stopped", "NODE_RUNNING");
    }
    co_return co_await run_blocking(parts.disk,
                                    [folders = parts.folders, identity = parts.node.identity()] {
                                        return retire(folders, identity);
                                    });
}

}  // namespace ballast::agent
