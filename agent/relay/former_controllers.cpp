#include "agent/relay/former_controllers.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <array>

#include "agent/relay/zookeeper_login.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"

namespace ballast::agent {

namespace net = boost::asio;

namespace {

// As kafka.zk.ControllerZNode and MigrationZNode of Kafka 3.9 write them.
struct Row {
    const char* znode;
    const char* id;  // the member that names the controller
};
// /controller last: a broker takes it at once, and then nothing is left to do.
constexpr std::array kRows{Row{"/migration", "kraft_controller_id"},
                           Row{"/controller", "brokerid"}};
constexpr int kNoController = -1;  // in /migration, until one has begun to copy

// Of the controllers' leader that has claimed it; negative: it is a broker's.
std::int64_t epoch_of_claim(std::string_view controller_znode) {
    const auto json = parse_json(controller_znode);
    return json ? JsonView(*json).integer("kraftControllerEpoch").value_or(-1) : -1;
}

// Controllers write their own epoch into each partition's state, and it counts every election that
// failed, too. A broker with a lower one takes that for its successor's, and elects no leader.
net::awaitable<Result<void>> raise_controller_epoch(zookeeper::Session& session, std::int64_t least,
                                                    std::chrono::milliseconds limit) {
    constexpr const char* kEpoch = "/controller_epoch";
    CO_TRY(const auto znode, co_await session.get(kEpoch, limit));
    if (znode && parse_integer(znode->data).value_or(least) < least) {
        CO_TRY_VOID(
            co_await session.set_data(kEpoch, std::to_string(least), znode->stat.version, limit));
    }
    co_return Result<void>{};
}

}  // namespace

bool is_of_controllers(std::string_view znode, std::string_view data, const std::vector<int>& ids) {
    const auto row = std::ranges::find(kRows, znode, &Row::znode);
    const auto json = parse_json(data);
    const auto id = row == kRows.end() || !json ? Result<std::int64_t>(std::unexpect)
                                                : JsonView(*json).integer(row->id);
    return id && (*id == kNoController || std::ranges::find(ids, *id) != ids.end());
}

net::awaitable<Result<std::vector<std::string>>> forget_controllers(
    NodeIdentity identity, std::vector<int> ids, std::chrono::milliseconds limit) {
    std::vector<std::string> deleted;
    CO_TRY(auto session, co_await open_own_session(identity, limit));
    CO_TRY_VOID(co_await session.sync(limit));
    for (const auto& row : kRows) {
        CO_TRY(const auto znode, co_await session.get(row.znode, limit));
        if (!znode) {
            continue;
        }
        if (!is_of_controllers(row.znode, znode->data, ids)) {
            co_return fail(
                ErrorKind::refused,
                fmt::format("{} does not belong to these controllers: {}", row.znode, znode->data),
                "CONTROLLER_LIVES");
        }
        if (const auto epoch = epoch_of_claim(znode->data); epoch >= 0) {
            CO_TRY_VOID(co_await raise_controller_epoch(session, epoch, limit));
        }
        CO_TRY_VOID(co_await session.remove(row.znode, znode->stat.version, limit));
        deleted.emplace_back(row.znode);
    }
    co_await session.close();
    co_return deleted;
}

net::awaitable<Result<int>> raise_partition_versions(NodeIdentity identity,
                                                     std::vector<PartitionEpoch> partitions,
                                                     std::chrono::milliseconds limit) {
    CO_TRY(auto session, co_await open_own_session(identity, limit));
    CO_TRY_VOID(co_await session.sync(limit));
    // Asked again later: a broker that is the controller by now counts on the versions as they are.
    CO_TRY(const auto controller, co_await session.get("/controller", limit));
    if (!controller || epoch_of_claim(controller->data) < 0) {
        partitions.clear();
    }
    std::vector<std::string> paths;
    for (const auto& row : partitions) {
        paths.push_back(
            fmt::format("/brokers/topics/{}/partitions/{}/state", row.topic, row.partition));
    }
    CO_TRY(const auto states, co_await session.get_all(paths, limit));
    int raised = 0;
    for (std::size_t i = 0; i < paths.size(); ++i) {
        if (!states[i] || states[i]->stat.version >= partitions[i].epoch) {
            continue;
        }
        for (auto version = states[i]->stat.version; version < partitions[i].epoch; ++version) {
            CO_TRY_VOID(co_await session.set_data(paths[i], states[i]->data, version, limit));
        }
        ++raised;
    }
    co_await session.close();
    co_return raised;
}

}  // namespace ballast::agent
