#include "common/http/server.hpp"

#include <fcntl.h>
#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/ip/v6_only.hpp>
#include <exception>
#include <list>
#include <utility>

#include "common/base/clock.hpp"
#include "common/http/connection.hpp"
#include "common/http/stream.hpp"
#include "common/net/address.hpp"
#include "common/net/await.hpp"

namespace ballast::http {

namespace net = boost::asio;
using net::ip::tcp;

namespace {

constexpr std::chrono::milliseconds kAcceptPause{100};

// Opens the acceptor and tells what to bind: for a name all addresses, of both families where the
// kernel has them.
tcp::endpoint open_for(const std::string& address, std::uint16_t port, tcp::acceptor& acceptor,
                       boost::system::error_code& code) {
    boost::system::error_code is_name;
    tcp::endpoint own(net::ip::make_address(address, is_name), port);
    if (!is_name) {
        acceptor.open(own.protocol(), code);
        return own;
    }
    acceptor.open(tcp::v6(), code);
    if (code) {
        acceptor.open(tcp::v4(), code);
        return {tcp::v4(), port};
    }
    acceptor.set_option(net::ip::v6_only(false), code);
    return {tcp::v6(), port};
}

}  // namespace

struct Server::State {
    net::any_io_executor executor;
    std::shared_ptr<const Router> router;
    tls::Context context;
    ServerOptions options;
    tcp::acceptor acceptor;
    std::uint16_t port = 0;
    struct Connection {
        std::string address;
        std::shared_ptr<Stream> stream;
        std::shared_ptr<Activity> activity = std::make_shared<Activity>();
        std::chrono::steady_clock::time_point began = SystemClock().steady();
        net::cancellation_signal cancel;
    };
    std::list<Connection> connections;
    std::shared_ptr<std::size_t> held_bytes = std::make_shared<std::size_t>();
    bool stopped = false;
    net::steady_timer grace;

    State(net::any_io_executor on, std::shared_ptr<const Router> routes, tls::Context tls,
          ServerOptions limits)
        : executor(std::move(on)),
          router(std::move(routes)),
          context(std::move(tls)),
          options(limits),
          acceptor(executor),
          grace(executor) {}

    // Its own coroutine per connection; the entry in the list goes when it has ended.
    static void start(const std::shared_ptr<State>& state, tcp::socket socket, std::string address,
                      bool has_room) {
        set_socket_options(socket);
        std::shared_ptr<Stream> stream =
            state->context ? make_tls_stream(std::move(socket), state->context, Side::server)
                           : make_tcp_stream(std::move(socket));
        const auto entry = state->connections.emplace(state->connections.end());
        entry->address = std::move(address);
        entry->stream = stream;
        entry->activity->is_turned_away = !has_room;
        entry->activity->held_bytes = state->held_bytes;
        net::co_spawn(
            state->executor,
            serve_connection(std::move(stream), state->router, state->options, entry->activity),
            net::bind_cancellation_slot(entry->cancel.slot(),
                                        [state, entry](const std::exception_ptr&) {
                                            // What a cancelled one threw says no more
                                            // than that it ended.
                                            entry->stream->close();
                                            state->connections.erase(entry);
                                            if (state->connections.empty()) {
                                                state->grace.cancel();
                                            }
                                        }));
    }

    bool make_room_for(const std::string& address) {
        const auto has_place = [](const Connection& one) {
            return !one.activity->stopping && !one.activity->is_turned_away;
        };
        const auto is_of_peer = [&](const Connection& one) {
            return has_place(one) && one.address == address;
        };
        const bool peer_has_all = std::cmp_greater_equal(
            std::ranges::count_if(connections, is_of_peer), options.connections_per_address);
        if (!peer_has_all &&
            std::cmp_less(std::ranges::count_if(connections, has_place), options.connections)) {
            return true;
        }
        const auto find_oldest = [&](auto may_leave) {
            return std::ranges::find_if(connections, [&](const Connection& one) {
                return (peer_has_all ? is_of_peer(one) : has_place(one)) &&
                       may_leave(*one.activity);
            });
        };
        const auto now = SystemClock().steady();
        auto leaves = find_oldest([](const Activity& one) { return !one.known; });
        if (leaves != connections.end() && now - leaves->began < options.newcomer) {
            make_room_to_refuse();
            leaves->activity->is_turned_away = true;
            return true;
        }
        if (leaves == connections.end()) {
            leaves = find_oldest([&](const Activity& one) {
                return one.idle_since && now - *one.idle_since > options.idle_yields;
            });
        }
        const bool is_found = leaves != connections.end();
        if (is_found) {
            end(*leaves);
        }
        return is_found;
    }

    // The oldest goes, but one that waits for the response of a vital route goes last.
    void make_room_to_refuse() {
        const auto waits = [](const Connection& one) {
            return one.activity->is_turned_away && !one.activity->stopping;
        };
        if (std::cmp_less(std::ranges::count_if(connections, waits), options.turned_away)) {
            return;
        }
        const auto unserved = std::ranges::find_if(connections, [&](const Connection& one) {
            return waits(one) && !one.activity->answering;
        });
        end(unserved != connections.end() ? *unserved : *std::ranges::find_if(connections, waits));
    }

    static void admit(const std::shared_ptr<State>& state, tcp::socket socket) {
        boost::system::error_code code;
        const auto peer = socket.remote_endpoint(code);
        if (code) {
            return;  // it has gone already
        }
        auto address = address_of(peer);
        const bool has_room = state->make_room_for(address);
        if (!has_room) {
            state->make_room_to_refuse();
        }
        start(state, std::move(socket), std::move(address), has_room);
    }

    static net::awaitable<void> accept_all(std::shared_ptr<State> state) {
        while (!state->stopped) {
            auto [code, socket] = co_await state->acceptor.async_accept(kAwait);
            if (state->stopped) {
                co_return;
            }
            if (!code) {
                admit(state, std::move(socket));
            } else {
                // Out of descriptors or memory, mostly: it would fail again at once.
                net::steady_timer pause(state->executor, kAcceptPause);
                (void)co_await pause.async_wait(kAwait);
            }
        }
    }

    void close_listener() {
        stopped = true;
        boost::system::error_code ignored;
        acceptor.close(ignored);
    }

    // It may leave the list within the call.
    static void end(Connection& connection) {
        connection.activity->stopping = true;
        const auto stream = connection.stream;
        stream->close();
        connection.cancel.emit(net::cancellation_type::terminal);
    }

    // Ends the connections, but with `spare_handlers` those whose handler runs.
    void close_connections(bool spare_handlers) {
        for (auto next = connections.begin(); next != connections.end();) {
            auto& connection = *next++;
            if (spare_handlers && connection.activity->answering) {
                connection.activity->stopping = true;
            } else {
                end(connection);
            }
        }
    }

    static void stop_gracefully(const std::shared_ptr<State>& state) {
        if (state->stopped) {
            return;
        }
        state->close_listener();
        state->close_connections(true);
        if (!state->connections.empty()) {
            state->grace.expires_after(state->options.stop);
            state->grace.async_wait([state](const boost::system::error_code& code) {
                if (!code) {
                    state->close_connections(false);
                }
            });
        }
    }
};

Server::Server(net::any_io_executor executor, std::shared_ptr<const Router> router,
               tls::Context context, ServerOptions options)
    : state_(std::make_shared<State>(std::move(executor), std::move(router), std::move(context),
                                     options)) {}

Server::~Server() {
    state_->close_listener();
    state_->grace.cancel();
    state_->close_connections(false);
}

Result<void> Server::listen(const std::string& address, std::uint16_t port) {
    TRY_VOID(check_address(address));
    boost::system::error_code code;
    auto& acceptor = state_->acceptor;
    const auto endpoint = open_for(address, port, acceptor, code);
    if (!code) {
        ::fcntl(acceptor.native_handle(), F_SETFD, FD_CLOEXEC);
        acceptor.set_option(net::socket_base::reuse_address(true), code);
    }
    if (!code) {
        acceptor.bind(endpoint, code);
    }
    if (!code) {
        acceptor.listen(net::socket_base::max_listen_connections, code);
    }
    if (code) {
        boost::system::error_code ignored;
        acceptor.close(ignored);
        return fail(ErrorKind::io, fmt::format("cannot listen on {}: {}", with_port(address, port),
                                               code.message()));
    }
    state_->port = acceptor.local_endpoint(code).port();
    // It ends by stop(); it throws only where memory is out, which is not survivable.
    net::co_spawn(state_->executor, State::accept_all(state_),
                  [](const std::exception_ptr& thrown) {
                      if (thrown) {
                          std::rethrow_exception(thrown);
                      }
                  });
    return {};
}

void Server::set_context(tls::Context context) {
    state_->context = std::move(context);
}

std::uint16_t Server::port() const {
    return state_->port;
}

std::size_t Server::connections() const {
    return state_->connections.size();
}

void Server::stop() {
    State::stop_gracefully(state_);
}

}  // namespace ballast::http
