#include "common/tls/served_certificate.hpp"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/this_coro.hpp>

#include "common/net/address.hpp"
#include "common/net/await.hpp"
#include "common/net/connect.hpp"
#include "common/net/deadline.hpp"
#include "common/tls/handles.hpp"

namespace ballast::tls {

namespace net = boost::asio;

namespace {

using Stream = net::ssl::stream<net::ip::tcp::socket>;

std::string to_pem(X509* certificate) {
    const Buffer buffer(BIO_new(BIO_s_mem()));
    if (certificate == nullptr || PEM_write_bio_X509(buffer.get(), certificate) != 1) {
        return {};
    }
    return text_in(buffer);
}

net::awaitable<Result<void>> shake_hands(Stream& stream) {
    const auto [error] = co_await stream.async_handshake(Stream::client, kAwait);
    co_return error ? fail(ErrorKind::unreachable, "no TLS: " + error.message()) : Result<void>{};
}

net::awaitable<Result<Certificate>> greet_server(Stream& stream, std::string address,
                                                 std::uint16_t port,
                                                 std::chrono::milliseconds limit) {
    CO_TRY(const auto refused, co_await connect_to(stream.next_layer(), address, port, limit));
    if (refused) {
        co_return fail(ErrorKind::unreachable, "cannot connect: " + refused.message());
    }
    if (auto name = certificate_name(address); !is_ip(name)) {  // Proxies route by this name.
        SSL_ctrl(stream.native_handle(), SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name,
                 name.data());
    }
    // Nothing is sent, so any suite that the server's owner allows will do.
    SSL_set_cipher_list(stream.native_handle(), "DEFAULT");
    const auto shaken = co_await with_deadline(shake_hands(stream), limit);
    // With TLS 1.2 a server presents its certificate and may then refuse ours.
    Certificate shown(SSL_get1_peer_certificate(stream.native_handle()));
    if (!shaken && !shown) {
        co_return std::unexpected(shaken.error());
    }
    co_return shown;
}

}  // namespace

net::awaitable<Result<std::string>> served_certificate(std::string address, std::uint16_t port,
                                                       Context context,
                                                       std::chrono::milliseconds limit) {
    Stream stream(co_await net::this_coro::executor, *context);
    CO_TRY(const auto shown, co_await greet_server(stream, std::move(address), port, limit));
    co_return to_pem(shown.get());
}

net::awaitable<Result<std::string>> presented_chain(std::string address, std::uint16_t port,
                                                    Context context,
                                                    std::chrono::milliseconds limit) {
    Stream stream(co_await net::this_coro::executor, *context);
    // Nothing is sent on this connection, and nothing but the certificates is read.
    SSL_set_verify(stream.native_handle(), SSL_VERIFY_NONE, nullptr);
    CO_TRY_VOID(co_await greet_server(stream, std::move(address), port, limit));
    const auto* const chain = SSL_get_peer_cert_chain(stream.native_handle());
    std::string pem;
    for (int i = 0; i < sk_X509_num(chain); ++i) {
        pem += to_pem(sk_X509_value(chain, i));
    }
    co_return pem;
}

}  // namespace ballast::tls
