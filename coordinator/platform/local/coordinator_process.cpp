#include "coordinator/platform/local/coordinator_process.hpp"

#include <fmt/format.h>
#include <json/json.h>
#include <poll.h>
#include <unistd.h>

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <utility>

#include <algorithm>
#include "common/base/bytes.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/cluster/ports.hpp"
#include "common/http/client.hpp"
#include "common/http/envelope.hpp"
#include "common/net/listener.hpp"

namespace ballast {
namespace {

constexpr std::size_t kTokenBytes = 32;
constexpr std::chrono::milliseconds kPause{20};
constexpr std::chrono::seconds kHealthLimit{2};

std::string new_token_line() {
    return "operator:" + random_hex(kTokenBytes) + "\n";
}

}  // namespace

std::string coordinator_identity_text(const std::string& cluster, const std::string& address,
                                      const std::vector<NodeIdentity>& nodes) {
    Json::Value identity;
    identity["cluster"] = cluster;
    identity["address"] = address;
    identity["pki"] = "pki";
    identity["nodes"] = Json::arrayValue;
    for (const auto& node : nodes) {
        identity["nodes"].append(
            to_json_value({node.name, node.role, node.id, node.address, node.ports}));
    }
    // The first host of a new cluster is about to get a node.
    if (nodes.empty() || std::ranges::count(nodes, address, &NodeIdentity::address) > 0) {
        identity["metrics_port"] = kSecondAgent.metrics + 1;
    }
    return to_json(identity, true);
}

Result<bool> write_coordinator(const ClusterFolder& folder, const std::string& cluster,
                               const std::string& address, const std::vector<NodeIdentity>& nodes) {
    TRY_VOID(make_folders(folder.coordinator().run(), kPrivateFolder));
    if (!std::filesystem::exists(folder.coordinator_token())) {
        TRY_VOID(write_file_durably(folder.coordinator_token(), new_token_line(), kPrivateFile));
    }
    return update_file_durably(folder.coordinator_identity(),
                               coordinator_identity_text(cluster, address, nodes), kPrivateFile);
}

Result<void> renew_token(const ClusterFolder& folder) {
    TRY(const auto text, read_file(folder.coordinator_token()));
    const auto end = text.find('\n');
    const auto others = end == std::string::npos ? std::string() : text.substr(end + 1);
    return write_file_durably(folder.coordinator_token(), new_token_line() + others, kPrivateFile);
}

Result<bool> start_coordinator(const ClusterFolder& folder, const std::filesystem::path& programs,
                               Processes& processes) {
    const auto place = folder.coordinator();
    if (processes.find_init(place).state != InitFact::State::none) {
        return false;
    }
    const auto program = programs / "ballast-coordinator";
    if (::access(program.c_str(), X_OK) != 0) {
        return fail(ErrorKind::not_found,
                    fmt::format("{} is missing: it is built and installed with `ballast`",
                                program.string()));
    }
    TRY_VOID(processes.start_detached(
        {programs / "ballast-init", "--node-dir", place.root, "--agent", program},
        place.init_log()));
    return true;
}

boost::asio::awaitable<Result<void>> await_coordinator(std::string address, const Clock& clock,
                                                       SteadyTime deadline) {
    const http::Endpoint endpoint{.address = std::move(address), .port = ports::kCoordinator};
    boost::asio::steady_timer pause(co_await boost::asio::this_coro::executor);
    while (true) {
        const auto listener = listener_at(endpoint.address, endpoint.port);
        const bool strange = listener && *listener && !(*listener)->belongs_to(::getuid());
        if (strange && clock.steady() >= deadline) {  // until then ours may still take the port
            co_return fail(ErrorKind::unreachable,
                           fmt::format("a process of user {} is listening on its port {}:{}",
                                       (*listener)->uid, endpoint.address, endpoint.port));
        }
        if (!strange) {
            const auto answer =
                co_await http::request(endpoint, {}, {.target = "/healthz"}, kHealthLimit);
            if (answer && answer->status == 200) {
                co_return Result<void>{};
            }
            if (clock.steady() >= deadline) {
                co_return std::unexpected(answer ? http::to_error(*answer) : answer.error());
            }
        }
        pause.expires_after(kPause);
        (void)co_await pause.async_wait(boost::asio::as_tuple(boost::asio::use_awaitable));
    }
}

Result<void> stop_init(const NodeFolder& folder, const std::string& name, Processes& processes,
                       const Clock& clock, SteadyTime deadline) {
    bool told = false;
    while (true) {
        const auto init = processes.find_init(folder);
        if (init.state == InitFact::State::none) {
            return {};
        }
        if (init.state == InitFact::State::alive && !told) {
            const auto sent = processes.terminate(init.process);
            if (!sent && sent.error().kind != ErrorKind::not_found) {
                return std::unexpected(in_context(sent.error(), name));
            }
            told = true;
        }
        if (clock.steady() >= deadline) {
            return fail(ErrorKind::timed_out,
                        fmt::format("{} was asked to stop but is still running as process {}", name,
                                    init.process.pid));
        }
        ::poll(nullptr, 0, static_cast<int>(kPause.count()));
    }
}

}  // namespace ballast
