// The gate: every operation starts here and gets the same checks, whether the API, the Helm chart,
// a declaration or a stage of another operation asks for it.
#pragma once

#include <json/forwards.h>
#include <functional>
#include <map>
#include <memory>
#include "common/document/document.hpp"
#include "common/kafka/features.hpp"
#include "coordinator/admin/admin_work.hpp"
#include "coordinator/model/disk_use.hpp"
#include "coordinator/model/revision.hpp"
#include "coordinator/operations/runner/operation_runner.hpp"
#include "coordinator/plan/changes/super_users.hpp"
#include "coordinator/store/records.hpp"

namespace ballast::coordinator {

class NodePlatform;

// The coordinator owns all of this. The gate runs on the event loop.
struct GateParts {
    // The view is null at first, and it changes whenever a coroutine waits.
    std::function<std::shared_ptr<const ClusterView>()> view;
    // Waits up to a few seconds until the view is current.
    std::function<boost::asio::awaitable<void>()> catch_up;
    const Clock& clock;
    OperationRunner& operations;
    std::function<void(std::string_view code)> count_refusal;
    // As Platform::document().
    std::function<boost::asio::awaitable<Result<document::Document>>()> document = {};
    // As Platform::may_apply(). Null: whatever it is.
    std::function<boost::asio::awaitable<Result<void>>(document::Document)> may_apply = {};
    // As Platform::revisions().
    std::function<boost::asio::awaitable<Result<std::vector<Revision>>>()> revisions = {};
    // As Platform::super_users().
    std::function<boost::asio::awaitable<SuperUserHistory>()> super_users = {};
    // As Platform::read_record().
    std::function<boost::asio::awaitable<Result<std::string>>(Record)> record = {};
    // As Platform::inventory_before().
    std::function<boost::asio::awaitable<Result<std::string>>(std::string operation)> inventory =
        {};
    // As judge_settings(), of a broker that serves. Null: all of them take a restart.
    std::function<boost::asio::awaitable<Result<std::vector<SettingVerdict>>>(BrokerSettings)>
        judge_settings = {};
    // What brokers have on their disks, by their ids; who does not tell is missing.
    std::function<boost::asio::awaitable<std::map<std::int32_t, DiskUse>>()> disk_use = {};
    // That the cluster has finalized. Errors: unreachable, and those of a broker.
    std::function<boost::asio::awaitable<Result<std::vector<kafka::FeatureLevel>>>()> features = {};
    // The agent of a node in the view. Null: nothing is checked against another Kafka version.
    std::function<agent_api::Agent*(const std::string& node)> agent = {};
    Administer administer = {};
    NodePlatform* nodes = nullptr;  // only for use within AdminWork
    // It examines an attached cluster. Errors: unreachable.
    std::function<boost::asio::awaitable<Result<UpgradeCheck>>(RollOptions)> check_upgrade = {};
    bool applies_file = false;  // A request is doing that now (file_gate.hpp).
};

template <class T>
using Gated = std::expected<T, Refusal>;

inline std::unexpected<Refusal> refused(Error error, std::vector<Blocker> blockers = {}) {
    return std::unexpected(
        Refusal{.error = std::move(error), .blockers = std::move(blockers), .operation = {}});
}

// Each different blocker is one line.
std::vector<std::string> blocker_lines(const Refusal& refusal);
Error to_error(const Refusal& refusal);

// Errors: as guard::check_session_limits().
Result<void> check_session_may(const OperationRequest& wanted, const std::string& body);
// Refuses a drain that the cordons of log directories would prevent.
boost::asio::awaitable<Gated<void>> check_cordons(GateParts& parts,
                                                  std::vector<std::string> drained);

// The cluster itself asks for a rollback, or for the configuration of its chart.
enum class Asker : std::uint8_t { person, cluster };

// `body` is the JSON request of an operation with stages, which describes its goal.
boost::asio::awaitable<Gated<Operation>> begin_operation(GateParts& parts, OperationRequest wanted,
                                                         Asker asker, std::string body = {});

}  // namespace ballast::coordinator
