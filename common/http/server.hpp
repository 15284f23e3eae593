// An HTTP/1.1 server, plain or with mutual TLS, on one io_context thread.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <memory>
#include <string>

#include "common/base/result.hpp"
#include "common/http/router.hpp"
#include "common/tls/context.hpp"

namespace ballast::http {

// The code of the response 503 to a request for which there is no room. It has changed nothing.
inline constexpr const char* kBusy = "BUSY";

struct ServerOptions {
    // To make room, the oldest connection is closed that is unauthenticated (on an open port: that
    // has sent no request), or else that has been idle for `idle_yields`. If there is none, the new
    // connection is turned away: it gets one response, which is kBusy unless the route is vital.
    std::size_t connections = 64;
    std::size_t connections_per_address = 16;  // likewise, of one peer
    std::size_t turned_away = 64;
    // Large request bodies and unsent large responses share this much memory. A single one may
    // exceed it.
    std::size_t held_bytes = std::numeric_limits<std::size_t>::max();
    std::size_t header_limit = std::size_t{8} << 10U;
    std::size_t requests_per_connection = 1000;
    std::chrono::milliseconds handshake{5000};
    std::chrono::milliseconds header{10000};  // from its first byte to its last
    std::chrono::milliseconds body{10000};    // likewise
    std::chrono::milliseconds write{10000};   // 256 KiB, or one chunk of a streamed response
    std::chrono::milliseconds idle{60000};    // between two requests
    std::chrono::milliseconds stop{5000};     // for handlers that run when the server stops
    std::chrono::milliseconds idle_yields = idle;
    // An unauthenticated connection that is younger is turned away instead of closed, because its
    // first request may not have been read yet.
    std::chrono::milliseconds newcomer{0};
};

// Owned by the part that serves; used on its executor's thread only. Destruction stops it at
// once. What handlers refer to must live until the io_context has ended or was destroyed.
class Server {
  public:
    // `context` null: plain TCP, every peer has Role::none.
    Server(boost::asio::any_io_executor executor, std::shared_ptr<const Router> router,
           tls::Context context, ServerOptions options = {});
    ~Server();
    Server(const Server&) = delete;
    Server& operator=(const Server&) = delete;

    // On an IP address; for a host name on all. Port 0: a free one. Errors: invalid, io (taken).
    Result<void> listen(const std::string& address, std::uint16_t port);
    // For connections that come from now on.
    void set_context(tls::Context context);
    // The port that listen() got.
    std::uint16_t port() const;
    std::size_t connections() const;
    // Closes the listener, idle connections and streams at once. Handlers that run may end and
    // answer within `options.stop`, then they are cancelled; connections() tells how many are left.
    void stop();

  private:
    struct State;
    std::shared_ptr<State> state_;  // shared with its connections
};

}  // namespace ballast::http
