// The running cluster as an administrative request or an operation's action sees it. The
// coordinator makes one for each call, and so does the CLI while the coordinator is down.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "common/base/result.hpp"
#include "common/document/document.hpp"
#include "coordinator/admin/asked_brokers.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/state/file_lock.hpp"

namespace ballast {

class KafkaAdmin;

// Used on one thread that may block, never on the event loop.
struct AdminCluster {
    std::string name;
    ClusterFolder folder;  // the caller's own cluster directory
    // The members. Only the cluster, role, ID, name, address and ports of each are reliable.
    std::vector<NodeIdentity> nodes;
    agent_api::Agents agents;
    // Returns the cluster configuration in force.
    std::function<Result<document::Document>()> document;
    // Stores the keys and credentials in `folder` where they outlive the coordinator. Call it after
    // changing them and before anything depends on the change.
    std::function<Result<void>()> save_secrets = [] { return Result<void>{}; };
    // The coordinator's record of the applied declarations. Errors: not_found.
    std::function<Result<std::string>()> applied_declarations = {};
    std::function<Result<void>(const std::string&)> keep_applied_declarations = {};
    std::string active_operation =
        {};                     // Its ID when the call began. Only the coordinator knows it.
    bool holds_topics = false;  // As in PassOptions.
    // By topic, where that operation has Kafka list the old and the new replicas together.
    std::map<std::string, std::int32_t> planned_factors = {};
    std::map<std::string, std::string> maintenances = {};  // The unfinished ones' IDs, by host.
    KafkaAdmin* kafka = nullptr;  // If it is set, a pass over the declarations uses it for Kafka.
    // The event is written when the call returns, so it survives a crash after that.
    std::function<void(const std::string&)> record_event = [](const std::string&) {};
    // Names who asked for this call. Its events from then on have that name in their field `by`.
    std::function<void(const std::string&)> name_caller = [](const std::string&) {};
};

std::vector<BrokerAgent> broker_agents(const AdminCluster& cluster);

// Returns the finalized level of metadata.version, or 0 with ZooKeeper. Errors: as
// ask_any_broker().
Result<std::int16_t> read_metadata_version(const AdminCluster& cluster);

// Waits until no other thread or process changes the keys, credentials, tokens or members.
Result<FileLock> lock_state(const ClusterFolder& folder);

// Returns all brokers, beginning with the first one that responds promptly. A dead host then delays
// a request by a second instead of its whole `limit`.
AskedBrokers::List responsive_first(AskedBrokers& brokers, std::chrono::milliseconds limit);

// `ask(exchange, limit)` gives an awaitable Result<T>; of the first broker that answers. `limit` is
// that of each request. Errors: as Exchange::ask().
template <class T, class Ask>
Result<T> ask_any_broker(std::vector<BrokerAgent> agents, Ask ask,
                         std::chrono::milliseconds limit = std::chrono::seconds{5}) {
    AskedBrokers brokers(std::move(agents), limit);
    Result<T> answer =
        fail(ErrorKind::not_found, "the cluster has no brokers yet; see `ballast status`");
    // ask_each() waits for it. NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines)
    const auto ask_one = [&](AskedBroker& one,
                             kafka::CallLimit each) -> boost::asio::awaitable<Result<T>> {
        if (one.exchange.api_versions().ranges.empty()) {
            CO_TRY_VOID(co_await one.exchange.negotiate(each));
        }
        co_return co_await ask(one.exchange, each);
    };
    for (auto* const broker : responsive_first(brokers, limit)) {
        auto next = std::move(brokers.ask_each<T>({broker}, ask_one).front());
        // Some changes only the controller makes.
        if (next ||
            (next.error().kind == ErrorKind::refused && next.error().code != "NOT_CONTROLLER")) {
            return next;
        }
        // The broker that timed out may have made the change, so no later error may hide that.
        if (answer.error().kind != ErrorKind::timed_out) {
            answer = std::move(next);
        }
    }
    return answer;
}

}  // namespace ballast
