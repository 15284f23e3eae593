// The coordinator's API as a table: what it answers, who may ask, what its document says.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/document/document.hpp"
#include "common/http/client.hpp"
#include "common/http/router.hpp"
#include "common/http/server.hpp"
#include "common/kafka/features.hpp"
#include "coordinator/admin/api_operation.hpp"
#include "coordinator/api/access.hpp"
#include "coordinator/api/api_metrics.hpp"
#include "coordinator/api/events.hpp"
#include "coordinator/model/disk_use.hpp"
#include "coordinator/model/revision.hpp"
#include "coordinator/operations/runner/operation_runner.hpp"
#include "coordinator/plan/changes/broker_setting.hpp"
#include "coordinator/plan/stops/departures.hpp"
#include "coordinator/reconcile/gate/gate.hpp"
#include "coordinator/usage/usage.hpp"

namespace ballast::coordinator {

// What the handlers work on; owned by the main program, outlives the server. A handler takes one
// view, uses it and awaits nothing meanwhile, so `view` may give what the event loop changes later.
// It gives null while nothing was looked at yet.
struct ApiParts : GateParts {
    Access& access;
    Events& events;
    ApiMetrics& metrics;
    Departures& departures;
    // As Platform::rack_of().
    std::function<boost::asio::awaitable<Result<std::string>>(std::string node)> rack_of;
    std::string version;  // of Ballast
    // By hand, of all brokers that serve, beside what these settings of the document say.
    std::function<boost::asio::awaitable<Result<std::vector<SettingDrift>>>(BrokerSettings)> drift =
        {};
    // As read_setting(), of a broker by its name. Errors also: not_found (there is no such broker).
    std::function<boost::asio::awaitable<Result<SettingInForce>>(std::string node,
                                                                 std::string name)>
        setting = {};
    // For a streaming connection to the agent of a member. Empty if there is no such member.
    std::function<std::optional<http::Endpoint>(const std::string& node)> agent_endpoint = {};
    tls::Context agent_context = {};
    std::string sha256 = {};  // of the coordinator's program
    Usage usage = {};
    // As `administer`, on threads that only the API's clients wait for. Large requests run one at a
    // time. If it is empty, they use `administer`.
    std::function<boost::asio::awaitable<Result<void>>(AdminWork, bool is_large)> serve = {};
};

// The API alone, for its document and its tests.
std::vector<ApiOperation> make_api_operations(ApiParts& parts);
// The API, its document, and the page: for http::Router, with make_policy().
std::vector<http::Route> make_routes(ApiParts& parts);
http::Policy make_policy(ApiParts& parts);
// GET /metrics alone, open to all, for a port of its own (9404).
std::vector<http::Route> make_metrics_routes(ApiParts& parts);

// For the API's listener: on one machine all who ask come from one address.
http::ServerOptions api_server_options();

}  // namespace ballast::coordinator
