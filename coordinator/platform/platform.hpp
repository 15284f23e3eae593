// What differs between the places where a coordinator lives: who made its folder, where its journal
// is, and what there is to do beside the cluster's nodes.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "common/agent_api/agent.hpp"
#include "common/base/result.hpp"
#include "common/document/document.hpp"
#include "common/kafka/features.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/model/revision.hpp"
#include "coordinator/operations/journal/operation_book.hpp"
#include "coordinator/operations/journal/operation_journal.hpp"
#include "coordinator/plan/changes/super_users.hpp"
#include "coordinator/platform/node_platform.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/store/records.hpp"

namespace ballast::coordinator {

class DirectCluster;

// Who started an operation that the declared topics asked for.
inline constexpr const char* kByDeclarations = "declarations";
// The code of the notice about declarations that are still to be applied.
inline constexpr const char* kDeclarationsPending = "DECLARATIONS_PENDING";

class Platform {
  public:
    using Preparing = std::function<boost::asio::awaitable<void>()>;

    virtual ~Platform() = default;

    // Before the coordinator reads its folder. Blocks. Errors: any.
    virtual Result<void> prepare() = 0;

    struct Journal {
        std::unique_ptr<OperationJournal> store;
        KeptOperations kept;  // in it
    };
    // Blocks. Errors: refused (another coordinator has it), invalid, io.
    virtual Result<Journal> open_journal() = 0;

    struct Coordinator {
        boost::asio::thread_pool& disk;  // for what blocks
        std::function<const ClusterView&()> view;
        std::function<void(const std::string&)> tell;             // as an event
        std::function<void(std::vector<Notice>)> set_notices;     // of its health
        std::function<void(const std::string& identity)> reload;  // a changed coordinator.json
        std::function<void(const std::string& why)> start_anew;   // ends this one
        // In the chart's name; or gives the one that the same key began. Errors: as
        // POST /v1/operations has them.
        std::function<boost::asio::awaitable<Result<Operation>>(OperationRequest)> begin;
        // The same for a scale operation. The request has only the key and the consents.
        std::function<boost::asio::awaitable<Result<Operation>>(Role, int count, OperationRequest)>
            scale;
        std::function<const Operation*()> active;  // the oldest unfinished one; null if none
        std::function<boost::asio::awaitable<void>(std::string operation)> cancel;
        // To all nodes that are heard, for their next start.
        std::function<boost::asio::awaitable<void>(std::string document)> offer;
        std::function<const OperationBook&()> book;
        // Starts a `node replace` that makes this controller a voter again.
        std::function<boost::asio::awaitable<Result<Operation>>(std::string node, std::string key)>
            restore_vote;
        // As Departures::set_released().
        std::function<void(std::set<std::string>)> release;
        // The finalized feature levels, as a serving broker reports them.
        std::function<boost::asio::awaitable<Result<std::vector<kafka::FeatureLevel>>>()> features;
        // As store_chart_declarations(). Blocks.
        std::function<Result<void>(const document::Declarations&, ChartValues)> store_declarations =
            {};
        // As `scale`, for the brokers of all pools.
        std::function<boost::asio::awaitable<Result<Operation>>(const document::Kafka&,
                                                                OperationRequest)>
            scale_pools = {};
        // The configurations on the volumes of the nodes that answer.
        std::function<boost::asio::awaitable<std::vector<document::Document>>()> node_documents =
            {};
        // The effects that the gate would find in this change of the configuration.
        std::function<boost::asio::awaitable<guard::Effects>(OperationRequest)> foresee = {};
    };
    // For as long as the event loop runs.
    virtual boost::asio::awaitable<void> attend(Coordinator coordinator) = 0;
    // Runs after the event loop has ended. Blocks. Errors: any.
    virtual Result<void> shut_down() { return {}; }

    // Restarts a node that can be spared, together with what it runs in, where that has changed;
    // `first` is done before. False: it has not, and its agent restarts the JVM. A pod from before
    // `not_before` counts as changed.
    virtual boost::asio::awaitable<Result<bool>> replace(std::string /*node*/, Preparing /*first*/,
                                                         WallTime /*not_before*/) {
        co_return false;
    }

    // Whether an operation that nobody asked for at this moment may start.
    virtual bool is_in_maintenance_window() const { return true; }

    // Only a platform whose brokers have no agents returns these.
    struct StandIns {
        std::shared_ptr<const Agentless> state;
        agent_api::Agents watchers;  // for the event loop
        agent_api::Agents relays;    // for other threads; they only pass on Kafka requests
        std::shared_ptr<DirectCluster> cluster;
        std::optional<http::Endpoint> metrics;  // It replaces the usual address of the metrics.
    };
    virtual std::optional<StandIns> stand_ins() { return std::nullopt; }
    // Reads again what a local command may just have changed, before a plan is made.
    virtual boost::asio::awaitable<void> catch_up() { co_return; }

    // Starts, stops and removes nodes. It lives as long as this platform.
    virtual NodePlatform& nodes() = 0;
    // As AdminCluster::save_secrets. Blocks. Errors: any.
    virtual Result<void> save_secrets() { return {}; }

    // By which the cluster runs. Blocks. Errors: any.
    virtual Result<document::Document> document() = 0;
    // Whether a person may make it the cluster's. Blocks. Errors: refused (it is kept elsewhere).
    virtual Result<void> may_apply(const document::Document& wanted) = 0;
    // Another one. Durable when it returns. Blocks. Errors: as above.
    virtual Result<void> accept_document(const document::Document& document,
                                         const RevisionNote& note) = 0;
    // All of them that are kept, oldest first; the last one is in force. Blocks. Errors: refused
    // (they are kept elsewhere), and any.
    virtual Result<std::vector<Revision>> revisions() = 0;

    // Blocks.
    virtual SuperUserHistory super_users() { return super_user_history(revisions()); }

    // Both block, and a write is durable when it returns. Errors: any; not_found if there is no
    // such record, and refused if it does not fit.
    virtual Result<std::string> read_record(Record record) = 0;
    virtual Result<void> write_record(Record record, const std::string& text) = 0;

    // What Kafka kept beside records before an operation, as JSON; older ones are forgotten. Both
    // block. Errors: any; not_found where none is kept.
    virtual Result<void> keep_inventory(const std::string& operation, const std::string& text) = 0;
    virtual Result<std::string> inventory_before(const std::string& operation) = 0;

    // Of the machine that a node is on now; empty: it has none. Errors: not_found (racks are the
    // document's, or there is no such node), and any.
    virtual boost::asio::awaitable<Result<std::string>> rack_of(std::string node) = 0;
};

}  // namespace ballast::coordinator
