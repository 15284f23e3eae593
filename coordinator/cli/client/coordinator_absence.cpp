#include "coordinator/cli/client/coordinator_absence.hpp"

#include <fmt/format.h>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/this_coro.hpp>
#include <filesystem>
#include <memory>
#include <utility>

#include "common/http/server.hpp"
#include "common/net/connect.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/host/client/coordinator_client.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::seconds kConnects{3};

// The kernel completes a connection even for a program that is frozen or overloaded.
boost::asio::awaitable<Result<void>> connect_only(http::Endpoint endpoint) {
    boost::asio::ip::tcp::socket socket(co_await boost::asio::this_coro::executor);
    CO_TRY(const auto failed,
           co_await connect_to(socket, endpoint.address, endpoint.port, kConnects));
    co_return failed ? fail(ErrorKind::unreachable, failed.message()) : Result<void>();
}

// A failure of this host, such as a lack of sockets, says nothing about the coordinator.
bool nothing_listens(const Coordinator& coordinator) {
    const auto there = coordinator.context ? run_here(connect_only(coordinator.endpoint))
                                           : check_is_there(coordinator);
    return !there && (there.error().kind == ErrorKind::unreachable ||
                      there.error().kind == ErrorKind::timed_out);
}

}  // namespace

std::optional<Error> coordinator_absence(const ClusterFolder& folder) {
    const auto found = find_coordinator(folder);
    if (!found) {
        std::error_code unknown;
        const bool has_none =
            !std::filesystem::exists(folder.coordinator_identity(), unknown) && !unknown;
        return has_none ? std::optional(found.error()) : std::nullopt;
    }
    if (!nothing_listens(*found)) {
        return std::nullopt;
    }
    // The request words the reason, and finds a coordinator that has moved to another host.
    const auto responds = ask_coordinator(*found, {.target = "/healthz"}, kConnects);
    if (responds || responds.error().kind != ErrorKind::unreachable ||
        responds.error().code == http::kBusy) {
        return std::nullopt;
    }
    const auto latest = find_coordinator(folder);
    const bool has_moved = latest && latest->endpoint.address != found->endpoint.address;
    return has_moved && !nothing_listens(*latest) ? std::nullopt : std::optional(responds.error());
}

void say_acting_directly(Terminal& terminal, const Error& absence) {
    terminal.write_error(fmt::format("note: this command goes directly to the agents, because {}\n",
                                     absence.message));
}

OnActingDirectly say_acting_directly_once(Terminal& terminal) {
    return [&terminal, has_said = std::make_shared<bool>(false)](const Error& absence) {
        if (!std::exchange(*has_said, true)) {
            say_acting_directly(terminal, absence);
        }
    };
}

}  // namespace ballast::cli
