#include "common/net/connect.hpp"

#include <fcntl.h>

#include <optional>
#include <utility>

#include "common/base/clock.hpp"
#include "common/net/deadline.hpp"
#include "common/net/look_up.hpp"

namespace ballast {

namespace net = boost::asio;
using net::ip::tcp;
using std::chrono::milliseconds;

namespace {

using Outcome = Result<boost::system::error_code>;

net::awaitable<Outcome> try_one(tcp::socket& socket, tcp::endpoint endpoint) {
    boost::system::error_code code;
    socket.close(code);
    socket.open(endpoint.protocol(), code);
    if (code == net::error::address_family_not_supported) {
        co_return code;
    }
    if (code) {
        co_return fail(ErrorKind::io, "cannot open a socket: " + code.message());
    }
    // Before the wait: a process started meanwhile inherits nothing.
    ::fcntl(socket.native_handle(), F_SETFD, FD_CLOEXEC);
    socket.set_option(tcp::no_delay(true), code);
    const auto [failed] =
        co_await socket.async_connect(endpoint, net::as_tuple(net::use_awaitable));
    co_return failed;
}

}  // namespace

net::awaitable<Outcome> connect_to(tcp::socket& socket, std::string address, std::uint16_t port,
                                   milliseconds limit) {
    const SystemClock clock;
    const auto end = clock.steady() + limit;
    // A part is kept back, so that a silent name server is told from a silent node.
    CO_TRY(const auto addresses, co_await look_up(std::move(address), limit * 3 / 4));
    std::optional<Outcome> first;
    for (auto left = static_cast<std::int64_t>(addresses.size()); const auto& ip : addresses) {
        const auto time = std::chrono::ceil<milliseconds>(end - clock.steady());
        auto outcome = co_await with_deadline(try_one(socket, {ip, port}), time / left--);
        if (outcome && !*outcome) {
            co_return outcome;
        }
        if (!first) {
            first = std::move(outcome);
        }
    }
    co_return *std::move(first);
}

}  // namespace ballast
