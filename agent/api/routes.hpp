// The agent's API as a table: who may call what.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>
#include <functional>
#include <vector>

#include "agent/acls/acl_observer.hpp"
#include "agent/api/coordinator_fence.hpp"
#include "agent/api/drain_routes.hpp"
#include "agent/api/revocation_copy.hpp"
#include "agent/api/start_requests.hpp"
#include "agent/canary/canary_prober.hpp"
#include "agent/health/probe_answers.hpp"
#include "agent/logs/log_store.hpp"
#include "agent/metrics/agent_metrics.hpp"
#include "agent/metrics/collection/collector.hpp"
#include "agent/node/node.hpp"
#include "common/base/clock.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/document/document.hpp"
#include "common/http/router.hpp"
#include "common/http/server.hpp"

namespace ballast::agent {

// What the handlers work on; owned by the agent's main program, outlives the server.
struct ApiParts {
    Node& node;
    LogStore& logs;
    LogStore& events;
    AgentMetrics& metrics;
    const Clock& clock;
    NodeFolder folders;
    boost::asio::thread_pool& disk;         // one thread: what it is given runs in order
    boost::asio::thread_pool& log_readers;  // a search may take minutes
    // Durable when it returns. Errors: io, timed_out.
    std::function<boost::asio::awaitable<Result<void>>(const Journal&,
                                                       std::chrono::milliseconds limit)>
        keep;
    std::function<NodeReport()> report;
    std::function<ProbeInput()> probes;
    // Begins to replace the agent; the outcome is marked in the journal.
    std::function<void(const Command&)> upgrade_agent;
    metrics::Collector* collector = nullptr;  // of the JVM's metrics; null: none are collected
    // For so long from now on. While a change is judged, the counters are read each second too.
    std::function<void(std::chrono::seconds, bool judges_change)> run_canary;
    // Of the JVM that runs, looked at anew. Errors: those of RunningWatch.
    std::function<boost::asio::awaitable<Result<void>>()> can_start_again =
        []() -> boost::asio::awaitable<Result<void>> { co_return Result<void>{}; };
    // Keeps a document for the restart of that id. Errors: refused with code CANNOT_START_AGAIN
    // (the node could not start by it), io.
    std::function<boost::asio::awaitable<Result<void>>(std::string command,
                                                       document::Document document)>
        offer_document = {};
    // Durable when it returns. Errors: as with_peers(), io.
    std::function<boost::asio::awaitable<Result<void>>(Peers)> take_peers = {};
    CoordinatorFence fence{folders, disk, clock};
    DrainRoutes drains{folders.state(), disk};
    RevocationCopy revocations{folders, node.identity(), disk};
    CanaryProber prober{clock, log_readers, folders, node.identity()};
    AclObserver acls{clock, disk, folders.run() / "authorizer-level",
                     AuthorizerLevel::of(node.identity())};
    bool is_terminating = false;  // Its pod or service has received a stop signal.
    StartRequests start_requests = {};
    std::map<std::string, WallTime> listener_certificates = {};  // Their expiry, by listener.
};

using JsonHandler = boost::asio::awaitable<Result<Json::Value>> (*)(ApiParts&, http::Request);
// Answers with the value, or with the error.
http::Handler json_handler(ApiParts& parts, JsonHandler handler);
// Returns a route for operators and the coordinator.
http::Route json_route(ApiParts& parts, const char* method, const char* path, JsonHandler handler);

// Of the control API (7443, mutual TLS).
std::vector<http::Route> make_routes(ApiParts& parts);
// GET /startupz, /livez, /readyz, each with ?verbose: open to all, on a port of their own (7080).
std::vector<http::Route> make_probe_routes(ApiParts& parts);
// GET /metrics for the port with metrics (9404), which may be open to all.
std::vector<http::Route> make_metrics_routes(ApiParts& parts);

// For those two open ports: whoever asks them comes from one address (kubelet, a scraper, or on one
// machine all of them from 127.0.0.1), so no cap of its own; what says nothing goes soon instead.
http::ServerOptions open_port_options();

}  // namespace ballast::agent
