#include "coordinator/host/client/coordinator_client.hpp"

#include <fmt/format.h>
#include <sys/stat.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <cerrno>
#include <cstdint>
#include <utility>

#include <algorithm>
#include "common/agent_api/at_once.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/limits.hpp"
#include "common/cluster/ports.hpp"
#include "common/cluster/version_floor.hpp"
#include "common/http/envelope.hpp"
#include "common/http/server.hpp"
#include "common/net/address.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/admin/support/log_source.hpp"
#include "coordinator/admin/tokens/named_tokens.hpp"
#include "coordinator/host/client/clean_stop.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/state/handouts.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast {
namespace {

constexpr const char* kHealthPath = "/v1/health";

// A damaged file gives an empty token, which the coordinator rejects. An error here would make
// commands bypass the coordinator, and the default token would record them under another name.
void prefer_named_token(const ClusterFolder& folder, Coordinator& coordinator) {
    const auto text = read_file(cli_token_file(folder));
    if (!text && text.error().kind == ErrorKind::not_found) {
        return;
    }
    coordinator.has_named_token = true;
    coordinator.token = text && is_token_text(trim(*text)) ? trim(*text) : std::string_view();
}

Error explain_response(const http::Response& response, const Coordinator& coordinator) {
    auto error = http::to_error(response, "\n  ");
    if (error.code == http::kUnknownRoute) {
        return {ErrorKind::refused,
                "the coordinator is older than this CLI and cannot do this; install the new "
                "package on its host, and run `ballast update` there",
                "COORDINATOR_OUTDATED"};
    }
    if (error.code == http::kBusy) {
        return in_context(std::move(error),
                          fmt::format("the coordinator of {} is busy", coordinator.cluster));
    }
    if (response.status == 401 && (coordinator.has_named_token || coordinator.context)) {
        error.message =
            "the coordinator does not accept this token, because it was revoked or its file cannot "
            "be read; ask an administrator for a new token or operator bundle";
    } else if (response.status == 403 && coordinator.has_named_token) {
        error.message = fmt::format(
            "the token that `ballast token use` stored does not allow this: {}; run `ballast token "
            "use --file FILE` with another token",
            error.message);
    }
    return error;
}

// The agents know where the coordinator runs. Returns it if that is another host by now.
Result<Coordinator> find_moved(const Coordinator& asked) {
    const auto& folder = asked.folder;
    TRY(const auto nodes, read_nodes(folder));
    auto newest = load_placement(folder.root);
    for (const auto& report : agent_api::ask_nodes(agents_with(asked.context), nodes)) {
        newest =
            std::ranges::max(newest, parse_placement(report ? report->placement.value_or("") : ""),
                             {}, &CoordinatorPlacement::number);
    }
    if (newest.number == 0 || newest.address == asked.endpoint.address) {
        return fail(ErrorKind::not_found, "the coordinator has not moved");
    }
    TRY_VOID(store_placement(folder.root, newest));
    TRY_VOID(point_to_coordinator(folder, newest.address));
    TRY_VOID(write_coordinator(folder, asked.cluster, newest.address, nodes));
    return find_coordinator(folder);
}

bool says_replaced(const http::Response& response, const std::string& target) {
    return response.status >= 400
               ? http::to_error(response).code == kCoordinatorReplaced
               : target == kHealthPath &&
                     response.body.contains(fmt::format("\"{}\"", kCoordinatorReplaced));
}

Error explain(Error error, const Coordinator& coordinator) {
    if (error.code == "TLS_FAILED") {
        error.message = fmt::format(
            "this workstation and the coordinator of {0} do not trust each other ({1}). If the CA "
            "was rotated, run `ballast context export FILE --for NAME` on a workstation that "
            "works, and "
            "`ballast context add {0} --archive FILE` here",
            coordinator.cluster, error.message);
        return error;
    }
    if (error.kind == ErrorKind::timed_out && !coordinator.context) {  // It does listen.
        return {ErrorKind::unreachable,
                fmt::format("the coordinator of {} does not answer ({}), although it is running; "
                            "try again. If it stays frozen, find its process with `ss -ltnp src "
                            "{}` and end it with `kill -9`; it is then started again",
                            coordinator.cluster, error.message,
                            with_port(coordinator.endpoint.address, coordinator.endpoint.port)),
                error.code};
    }
    const bool silent = error.kind == ErrorKind::unreachable || error.kind == ErrorKind::timed_out;
    if (silent && error.code != kStrangerListens) {
        error.kind = ErrorKind::unreachable;
        error.message = fmt::format("the coordinator of {0} does not answer ({1}); {2}",
                                    coordinator.cluster, error.message, how_to_start(coordinator));
    }
    return error;
}

// If this fails for another reason, the request that follows reports that.
Result<void> check_coordinator_version(const Coordinator& coordinator) {
    constexpr std::chrono::seconds kAnswers{3};
    const auto health = ask_coordinator(coordinator, {.target = kHealthPath}, kAnswers);
    return check_version_floor("the coordinator", health ? coordinator_version(*health) : "",
                               coordinator.deployment);
}

// An agent's BUSY that the coordinator passes on has no Retry-After, and may follow a first change.
std::optional<std::chrono::seconds> retry_delay(const http::Response& response) {
    constexpr std::int64_t kLongest = 3600;
    if (response.status != 503 || http::to_error(response).code != http::kBusy) {
        return std::nullopt;
    }
    for (const auto& [name, value] : response.headers) {
        if (const auto seconds = parse_integer(value); seconds && to_lower(name) == "retry-after") {
            return std::chrono::seconds(std::clamp<std::int64_t>(*seconds, 1, kLongest));
        }
    }
    return std::nullopt;
}

}  // namespace

Result<http::Response> repeat_while_busy(
    const std::function<Result<http::Response>(std::chrono::milliseconds)>& send,
    const std::function<void(std::chrono::seconds)>& pause, std::chrono::milliseconds limit) {
    constexpr int kMostRepeats = 5;
    std::chrono::seconds paused{0};
    for (int repeats = 0;; ++repeats) {
        auto response = send(limit - paused);
        const auto delay = response ? retry_delay(*response) : std::nullopt;
        if (!delay || repeats == kMostRepeats || paused + *delay > limit / 2) {
            return response;
        }
        pause(*delay);
        paused += *delay;
    }
}

std::string coordinator_version(const Json::Value& health) {
    return health.get("coordinator_version", "0.1.0").asString();  // Only that one omits it.
}

std::string how_to_start(const Coordinator& coordinator) {
    const auto& name = coordinator.cluster;
    switch (coordinator.deployment) {
        case Deployment::hosts:
            return fmt::format(
                "on its host, run `systemctl status ballast-{}-coordinator`; if that host is lost, "
                "run `ballast restore FILE --take-over` on another one",
                name);
        case Deployment::kubernetes:
            return "check its pod with `kubectl logs`";
        case Deployment::attached:
            return fmt::format("`ballast attach {}` starts it", name);
        case Deployment::local:
            break;
    }
    return fmt::format("`ballast up --name {}` starts it", name);
}

std::string url_of(const Coordinator& coordinator) {
    return (coordinator.context ? "https://" : "http://") +
           with_port(coordinator.endpoint.address, coordinator.endpoint.port);
}

bool was_not_asked(const Error& error) {
    return error.code == "CONNECTION_REFUSED" || error.code == kClusterStopped ||
           error.code == kStrangerListens || error.code == http::kBusy;
}

Result<Coordinator> find_coordinator(const ClusterFolder& folder) {
    const auto file = folder.coordinator_identity();
    const auto text = read_file(file);
    if (!text && text.error().kind == ErrorKind::not_found) {
        return fail(ErrorKind::not_found,
                    "the cluster has no coordinator yet; `ballast up` creates and starts it");
    }
    TRY_VOID(text);
    Coordinator coordinator;
    std::string address;
    const auto read = [&]() -> Result<void> {
        TRY(const auto identity, parse_json(*text));
        const JsonView view(identity);
        TRY(coordinator.cluster, view.string("cluster"));
        TRY(address, view.string("address"));
        coordinator.endpoint.address = loopback_of(address);
        return {};
    };
    TRY_VOID(in_context(read(), file.string()));
    coordinator.endpoint.port = ports::kCoordinator;
    const auto site = site_of(folder);
    coordinator.deployment = site.deployment;
    if (site.is_workstation) {
        coordinator.endpoint = {.address = address, .port = ports::kCoordinatorTls};
        TRY(coordinator.context, operator_context(folder));
        coordinator.folder = folder;
    }

    // The coordinator takes no token file but its own user's, or root's.
    const auto token = folder.coordinator_token();
    TRY(coordinator.token, read_default_token(folder));
    struct stat status{};
    if (::stat(token.c_str(), &status) != 0) {
        return std::unexpected(system_error("cannot access " + token.string(), errno));
    }
    coordinator.owner = status.st_uid;
    prefer_named_token(folder, coordinator);
    coordinator.stopped = clean_stop_of(folder);
    return coordinator;
}

Result<void> check_listener(const Coordinator& coordinator,
                            const std::optional<Listener>& listener) {
    if (!listener) {
        return fail(ErrorKind::unreachable, "no process is listening on its port");
    }
    if (listener->belongs_to(coordinator.owner)) {
        return {};
    }
    return fail(
        ErrorKind::unreachable,
        fmt::format("a process of user {} is listening on {}:{}, the address of the coordinator of "
                    "{}, so no request was sent. Find the process with `ss -ltnp` as root and stop "
                    "it, then run `ballast up --name {}` to start the coordinator",
                    listener->uid, coordinator.endpoint.address, coordinator.endpoint.port,
                    coordinator.cluster, coordinator.cluster),
        kStrangerListens);
}

// A certificate says who a coordinator elsewhere is; here its listener's owner does.
Result<void> check_is_there(const Coordinator& coordinator) {
    if (coordinator.context) {
        return {};
    }
    const auto listener = listener_at(coordinator.endpoint.address, coordinator.endpoint.port);
    if (listener && !*listener && !coordinator.stopped.empty()) {
        return fail(ErrorKind::unreachable, stopped_words(coordinator.cluster, coordinator.stopped),
                    kClusterStopped);
    }
    return listener ? check_listener(coordinator, *listener) : std::unexpected(listener.error());
}

Result<Json::Value> ask_coordinator(const Coordinator& coordinator, http::ClientRequest request,
                                    std::chrono::milliseconds limit) {
    if (const auto checked = check_is_there(coordinator); !checked) {
        if (checked.error().code == kClusterStopped) {
            return std::unexpected(checked.error());
        }
        return std::unexpected(explain(checked.error(), coordinator));
    }
    if (request.method != "GET" && !request.only_reads) {
        TRY_VOID(check_coordinator_version(coordinator));
    }
    request.headers.emplace_back("Authorization", "Bearer " + coordinator.token);
    auto response = repeat_while_busy(
        [&](std::chrono::milliseconds left) -> Result<http::Response> {
            // After a pause, another program may have taken the port.
            if (left < limit) {
                TRY_VOID(check_is_there(coordinator));
            }
            return run_here(
                http::request(coordinator.endpoint, coordinator.context, request, left));
        },
        [](std::chrono::seconds time) { pause_for(time, {}); }, limit);
    // A replaced coordinator has changed nothing, so the request can be repeated.
    if (coordinator.context && !coordinator.folder.root.empty() &&
        (!response || says_replaced(*response, request.target))) {
        if (const auto moved = find_moved(coordinator)) {
            response = run_here(http::request(moved->endpoint, moved->context, request, limit));
        }
    }
    if (!response) {
        return std::unexpected(explain(std::move(response).error(), coordinator));
    }
    if (response->status == 404 && request.target != kHealthPath) {
        TRY_VOID(check_coordinator_version(coordinator));  // It may be too old to have the route.
    }
    if (response->status >= 400) {
        return std::unexpected(explain_response(*response, coordinator));
    }
    return parse_json(response->body, {.bytes = response->body.size()});  // the client bounds it
}

Result<void> check_coordinator_responds(const Result<Coordinator>& found) {
    TRY_VOID(found);
    TRY_VOID(ask_coordinator(*found, {.target = "/healthz"}));
    return {};
}

Result<std::string> read_offered_token(const std::string& file) {
    TRY(const auto text, read_file(file == "-" ? "/dev/stdin" : file, kLargestTokenFile));
    if (!is_token_text(trim(text))) {
        return fail(ErrorKind::invalid,
                    fmt::format("{} must contain only the secret that `ballast token create` "
                                "printed",
                                file == "-" ? "standard input" : file));
    }
    return std::string(trim(text));
}

}  // namespace ballast
