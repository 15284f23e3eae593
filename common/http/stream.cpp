#include <fcntl.h>

#include <poll.h>
#include <boost/asio/ssl.hpp>
#include <boost/asio/write.hpp>
#include <boost/utility/base_from_member.hpp>

#include "common/http/stream.hpp"
#include "common/net/address.hpp"
#include "common/net/await.hpp"
#include "common/net/deadline.hpp"

namespace ballast::http {

namespace net = boost::asio;
namespace ssl = net::ssl;
using net::ip::tcp;

namespace {

Error tls_error(const boost::system::error_code& code) {
    if (code.category() == net::error::get_ssl_category()) {
        return {ErrorKind::unreachable, "TLS failed: " + code.message(), "TLS_FAILED"};
    }
    return transport_error(code);
}

// The base of the plaintext stream and the TLS stream.
template <class Socket>
class SocketStream : public Stream {
  public:
    explicit SocketStream(tcp::socket socket, auto&... context)
        : stream_(std::move(socket), context...) {}

    net::awaitable<Result<std::size_t>> read_some(std::span<char> into, Limit limit) override {
        return with_deadline(read(into), limit);
    }

    net::awaitable<Result<void>> write_all(std::string_view bytes, Limit limit) override {
        return with_deadline(write(bytes), limit);
    }

    void close() override {
        boost::system::error_code ignored;
        stream_.lowest_layer().close(ignored);
    }

    bool has_hung_up() override {
        pollfd state{
            .fd = stream_.lowest_layer().native_handle(), .events = POLLRDHUP, .revents = 0};
        return ::poll(&state, 1, 0) > 0;
    }

    Peer peer() const override {
        boost::system::error_code code;
        const auto endpoint = stream_.lowest_layer().remote_endpoint(code);
        return {.address = code ? std::string() : address_of(endpoint)};
    }

  protected:
    Socket stream_;

  private:
    net::awaitable<Result<std::size_t>> read(std::span<char> into) {
        const auto [code, size] =
            co_await stream_.async_read_some(net::buffer(into.data(), into.size()), kAwait);
        if (code == net::error::eof) {
            co_return std::size_t{0};
        }
        // Anybody on the way can cut a connection: no end of a body that the close ends.
        if (code == ssl::error::stream_truncated) {
            co_return std::unexpected(transport_error(net::error::eof));
        }
        if (code) {
            co_return std::unexpected(tls_error(code));
        }
        co_return size;
    }

    net::awaitable<Result<void>> write(std::string_view bytes) {
        const auto [code, size] =
            co_await net::async_write(stream_, net::buffer(bytes.data(), bytes.size()), kAwait);
        if (code) {
            co_return std::unexpected(tls_error(code));
        }
        co_return Result<void>{};
    }
};

class TcpStream final : public SocketStream<tcp::socket> {
  public:
    using SocketStream::SocketStream;

    net::awaitable<Result<void>> handshake(Limit) override { co_return Result<void>{}; }

    net::awaitable<void> shutdown(Limit) override {
        boost::system::error_code ignored;
        stream_.shutdown(tcp::socket::shutdown_send, ignored);
        close();
        co_return;
    }
};

// The context is a base, so that it outlives the stream that was made from it.
class TlsStream final : private boost::base_from_member<tls::Context>,
                        public SocketStream<ssl::stream<tcp::socket>> {
  public:
    TlsStream(tcp::socket socket, tls::Context context, Side side, const std::string& host)
        : base_from_member(std::move(context)),
          SocketStream(std::move(socket), *member),
          side_(side) {
        if (side == Side::client) {
            stream_.set_verify_callback([host](bool is_trusted, ssl::verify_context& chain) {
                const bool is_valid = ssl::host_name_verification(host)(is_trusted, chain);
                if (is_trusted && !is_valid) {
                    X509_STORE_CTX_set_error(chain.native_handle(),
                                             is_ip(host) ? X509_V_ERR_IP_ADDRESS_MISMATCH
                                                         : X509_V_ERR_HOSTNAME_MISMATCH);
                }
                return is_valid;
            });
            send_server_name(host);
        }
    }

    net::awaitable<Result<void>> handshake(Limit limit) override {
        return with_deadline(shake(), limit);
    }

    net::awaitable<void> shutdown(Limit limit) override {
        (void)co_await with_deadline(say_goodbye(), limit);
        close();
    }

    Peer peer() const override {
        Peer peer = SocketStream::peer();
        // native_handle() is const-less in Asio although it changes nothing.
        if (auto who = tls::peer_identity(const_cast<TlsStream*>(this)->stream_.native_handle())) {
            peer.name = std::move(who->name);
            peer.role = who->role;
        }
        return peer;
    }

  private:
    Side side_;

    // Proxies route by this name (SNI). RFC 6066 forbids IP addresses and a trailing dot.
    void send_server_name(const std::string& host) {
        if (auto name = certificate_name(host); !name.empty() && !is_ip(name)) {
            SSL_ctrl(stream_.native_handle(), SSL_CTRL_SET_TLSEXT_HOSTNAME,
                     TLSEXT_NAMETYPE_host_name, name.data());
        }
    }

    net::awaitable<Result<void>> shake() {
        const auto [code] = co_await stream_.async_handshake(
            side_ == Side::server ? ssl::stream_base::server : ssl::stream_base::client, kAwait);
        if (code) {
            auto error = tls_error(code);
            if (const auto reason = SSL_get_verify_result(stream_.native_handle());
                reason != X509_V_OK && error.message.contains("verify failed")) {
                error.message.append(": ").append(X509_verify_cert_error_string(reason));
            }
            co_return std::unexpected(std::move(error));
        }
        co_return Result<void>{};
    }

    net::awaitable<Result<void>> say_goodbye() {
        (void)co_await stream_.async_shutdown(kAwait);
        co_return Result<void>{};
    }
};

}  // namespace

std::unique_ptr<Stream> make_tcp_stream(tcp::socket socket) {
    return std::make_unique<TcpStream>(std::move(socket));
}

void set_socket_options(tcp::socket& socket) {
    ::fcntl(socket.native_handle(), F_SETFD, FD_CLOEXEC);
    boost::system::error_code ignored;
    socket.set_option(tcp::no_delay(true), ignored);
    socket.set_option(net::socket_base::keep_alive(true), ignored);
}

std::string address_of(const tcp::endpoint& peer) {
    const auto address = peer.address();
    const bool is_mapped = address.is_v6() && address.to_v6().is_v4_mapped();
    return is_mapped ? net::ip::make_address_v4(net::ip::v4_mapped, address.to_v6()).to_string()
                     : address.to_string();
}

Error transport_error(const boost::system::error_code& code) {
    if (code == net::error::connection_refused) {
        return {ErrorKind::unreachable, "nothing is listening on that port", "CONNECTION_REFUSED"};
    }
    if (code == net::error::eof || code == net::error::connection_reset ||
        code == net::error::broken_pipe) {
        return {ErrorKind::unreachable, "the connection was closed", "CONNECTION_CLOSED"};
    }
    return {ErrorKind::unreachable, code.message(), "UNREACHABLE"};
}

std::unique_ptr<Stream> make_tls_stream(tcp::socket socket, tls::Context context, Side side,
                                        const std::string& host) {
    return std::make_unique<TlsStream>(std::move(socket), std::move(context), side, host);
}

}  // namespace ballast::http
