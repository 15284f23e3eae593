// Requests to the cluster's coordinator: HTTP on a loopback address, with the token that `up` has
// written or the one that `token use` has stored.
#pragma once

#include <json/value.h>

#include <chrono>
#include <functional>
#include <optional>
#include <string>

#include "common/base/result.hpp"
#include "common/http/client.hpp"
#include "common/net/listener.hpp"
#include "coordinator/state/cluster_folder.hpp"

namespace ballast {

// How long a coordinator may take for an answer; planning a large cluster takes half a second.
constexpr std::chrono::seconds kCoordinatorAnswer{10};

// The code of an error: somebody else's program has the coordinator's port.
constexpr const char* kStrangerListens = "STRANGER_LISTENS";
// Nobody listens, since `ballast down` stopped the cluster.
constexpr const char* kClusterStopped = "CLUSTER_STOPPED";

// Reads it from the answer to GET /v1/health.
std::string coordinator_version(const Json::Value& health);

// Nobody took the request, so it had no effect. The coordinator may be there, and only busy.
bool was_not_asked(const Error& error);

struct Coordinator {
    std::string cluster;
    http::Endpoint endpoint;
    tls::Context context;  // of an operator, for one on another machine; null: plain HTTP here
    std::string token;
    uid_t owner = 0;               // of the token file, who runs the coordinator
    std::string stopped;           // when `ballast down` stopped the cluster; empty: it did not
    bool has_named_token = false;  // `token` comes from cli_token_file()
    ClusterFolder folder = {};     // of a workstation, which follows the coordinator if it moves
    Deployment deployment = Deployment::local;
};

// Says what to do about a coordinator that does not answer.
std::string how_to_start(const Coordinator& coordinator);

// Holds the secret that `ballast token use` stored. It takes precedence over the default token.
inline std::filesystem::path cli_token_file(const ClusterFolder& folder) {
    return folder.root / "cli-token";
}

// "https://kafka-a.example:8443".
std::string url_of(const Coordinator& coordinator);

// Errors: not_found (the cluster has no coordinator: `up` makes one), invalid, io.
Result<Coordinator> find_coordinator(const ClusterFolder& folder);

// Whether the token may be sent to who listens there: the cluster's owner or root. Pure. Errors:
// unreachable (nobody listens, or kStrangerListens).
Result<void> check_listener(const Coordinator& coordinator,
                            const std::optional<Listener>& listener);

// Checks the listener of a coordinator on this host, and sends nothing. Errors: unreachable.
Result<void> check_is_there(const Coordinator& coordinator);

// Sends a request again, at most five times, while the server turns it away with 503, BUSY and
// Retry-After. Such a request has changed nothing. `send` gets what the pauses leave of `limit`,
// and they take at most half of it.
Result<http::Response> repeat_while_busy(
    const std::function<Result<http::Response>(std::chrono::milliseconds)>& send,
    const std::function<void(std::chrono::seconds)>& pause, std::chrono::milliseconds limit);

// The JSON that it answers with. Blocks. Nothing is sent to another user's program. Errors:
// unreachable and timed_out (they say what to do), invalid, and what the coordinator says, with its
// code; refused if it lacks the route (COORDINATOR_OUTDATED), or is too old (kVersionTooOld).
Result<Json::Value> ask_coordinator(const Coordinator& coordinator, http::ClientRequest request,
                                    std::chrono::milliseconds limit = kCoordinatorAnswer);

// Detects within kCoordinatorAnswer that the coordinator is down or frozen. Errors: that of
// `found`, and as ask_coordinator().
Result<void> check_coordinator_responds(const Result<Coordinator>& found);

// Reads the secret of a token from a file, or from standard input for "-". Errors: io, invalid.
Result<std::string> read_offered_token(const std::string& file);

}  // namespace ballast
