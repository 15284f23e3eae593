#include "common/kafka/connection.hpp"

#include <fmt/format.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <utility>

#include "common/base/text.hpp"
#include "common/http/stream.hpp"
#include "common/kafka/sasl.hpp"
#include "common/net/address.hpp"
#include "common/net/await.hpp"
#include "common/net/connect.hpp"
#include "common/net/deadline.hpp"
#include "common/net/transport_error.hpp"

namespace ballast::kafka {

namespace net = boost::asio;

struct Connection::Impl : FrameChannel {
    net::ip::tcp::socket socket;
    tls::Context context;                   // null: in clear
    std::string host;                       // that the server's certificate names
    std::unique_ptr<http::Stream> secured;  // has the socket, once that is connected
    std::string where = "the broker";
    Exchange exchange;
    bool calling = false;
    bool has_reached_port = false;
    std::size_t padding = 0;
    int descriptor = -1;  // of the connected socket, which may belong to `secured`
    std::int64_t retransmissions = 0;

    Impl(net::any_io_executor executor, std::string client_id)
        : socket(std::move(executor)), exchange(*this, std::move(client_id)) {}

    void close() {
        descriptor = -1;
        boost::system::error_code ignored;
        socket.close(ignored);
        if (secured) {
            secured->close();
        }
    }

    // Runs `work` under the deadline; what failed half-way leaves no usable connection.
    template <class T>
    net::awaitable<Result<T>> bounded(net::awaitable<Result<T>> work, Limit limit) {
        auto result = co_await with_deadline(std::move(work), limit);
        tcp_info info{};
        socklen_t size = sizeof info;
        if (descriptor >= 0 && ::getsockopt(descriptor, IPPROTO_TCP, TCP_INFO, &info, &size) == 0) {
            retransmissions = info.tcpi_total_retrans;
        }
        if (!result && result.error().kind != ErrorKind::refused) {
            close();
        }
        if (!result && result.error().kind == ErrorKind::timed_out) {
            co_return fail(ErrorKind::timed_out,
                           fmt::format("{} did not answer within {} ms", where, limit.count()));
        }
        co_return result;
    }

    net::awaitable<Result<void>> open(std::string address, std::uint16_t port, Limit limit) {
        CO_TRY(const auto failed, co_await connect_to(socket, std::move(address), port, limit));
        if (failed) {
            co_return std::unexpected(transport_error(failed, where));
        }
        has_reached_port = true;
        descriptor = socket.native_handle();
        http::set_socket_options(socket);
        if (context) {
            secured = http::make_tls_stream(std::move(socket), context, http::Side::client, host);
            CO_TRY_VOID(co_await secured->handshake(limit));
        }
        co_return co_await exchange.negotiate({.time = limit}, padding);
    }

    net::awaitable<Result<std::string>> raw(std::string frame, CallLimit limit) override {
        CO_TRY(const auto head, decode_request_head(frame));
        if (std::exchange(calling, true)) {
            // A call that was cancelled left its answer on the way: it must not answer this one.
            close();
        }
        auto answer =
            co_await bounded(transfer(std::move(frame), head.correlation_id, limit), limit.time);
        calling = false;
        co_return answer;
    }

    net::awaitable<Result<void>> send(std::string bytes, Limit limit) {
        if (secured) {
            co_return co_await secured->write_all(bytes, limit);
        }
        const auto [code, sent] = co_await net::async_write(socket, net::buffer(bytes), kAwait);
        co_return code ? std::unexpected(transport_error(code, where)) : Result<void>{};
    }

    net::awaitable<Result<void>> receive(std::span<char> into, Limit limit) {
        if (!secured) {
            const auto [code, read] =
                co_await net::async_read(socket, net::buffer(into.data(), into.size()), kAwait);
            co_return code ? std::unexpected(transport_error(code, where)) : Result<void>{};
        }
        while (!into.empty()) {
            CO_TRY(const auto read, co_await secured->read_some(into, limit));
            if (read == 0) {
                co_return std::unexpected(transport_error(net::error::eof, where));
            }
            into = into.subspan(read);
        }
        co_return Result<void>{};
    }

    net::awaitable<Result<std::string>> transfer(std::string frame, std::int32_t correlation_id,
                                                 CallLimit limit) {
        CO_TRY_VOID(co_await send(encode_frame_size(frame.size()) + frame, limit.time));
        std::string head(4, '\0');
        CO_TRY_VOID(co_await receive(head, limit.time));
        CO_TRY(auto left, decode_frame_size(head, limit.response_bytes));
        // Reserved whole, so that nothing is copied while it grows; but touched in steps: memory
        // that is in use follows the bytes that came, not the size that was claimed.
        constexpr std::size_t kStep = std::size_t{256} << 10U;
        std::string response;
        response.reserve(left);
        while (left > 0) {
            const auto before = response.size();
            const auto step = std::min(left, kStep);
            response.resize(before + step);
            CO_TRY_VOID(co_await receive({response.data() + before, step}, limit.time));
            left -= step;
        }
        if (Reader(response).int32() != correlation_id || response.size() < 4) {
            co_return fail(ErrorKind::invalid,
                           fmt::format("{} sent a response to a different request", where),
                           "BAD_FRAME");
        }
        co_return response;
    }

    net::awaitable<Result<std::string>> call(ApiKey key, std::int16_t version, std::string body,
                                             Limit limit) {
        return exchange.exchange(key, version, std::move(body), {.time = limit});
    }

    net::awaitable<Result<void>> log_in(std::string user, std::string password, Limit limit) {
        CO_TRY(const auto hello_body,
               co_await call(ApiKey::sasl_handshake, 1, encode_sasl_handshake("PLAIN"), limit));
        CO_TRY(const auto hello, decode_sasl_handshake(hello_body));
        if (hello.error != 0) {
            co_return fail(ErrorKind::refused,
                           fmt::format("{} does not offer the SASL mechanism PLAIN on this "
                                       "listener; enabled mechanisms: {}",
                                       where,
                                       hello.mechanisms.empty() ? "none (a listener without SASL)"
                                                                : join(hello.mechanisms, ", ")),
                           "UNSUPPORTED_MECHANISM");
        }
        CO_TRY(const auto body, co_await call(ApiKey::sasl_authenticate, 2,
                                              encode_sasl_plain(user, password), limit));
        CO_TRY(const auto answer, decode_sasl_authenticate(body));
        if (answer.error != 0) {
            co_return fail(
                ErrorKind::refused,
                fmt::format("{} refused user '{}': {}", where, user,
                            answer.message.empty() ? error_name(answer.error) : answer.message),
                "AUTHENTICATION_FAILED");
        }
        co_return Result<void>{};
    }

    net::awaitable<Result<Metadata>> ask_metadata(TopicSelection topics, Limit limit) {
        CO_TRY(const auto version, exchange.version(ApiKey::metadata));
        CO_TRY(const auto body,
               co_await call(ApiKey::metadata, version, encode_metadata(version, topics), limit));
        co_return decode_metadata(version, body);
    }
};

Connection::Connection(net::any_io_executor executor, std::string client_id)
    : impl_(std::make_unique<Impl>(std::move(executor), std::move(client_id))) {}
Connection::~Connection() = default;
Connection::Connection(Connection&&) noexcept = default;
Connection& Connection::operator=(Connection&&) noexcept = default;

void Connection::use_tls(tls::Context context, const std::string& host) {
    impl_->context = std::move(context);
    impl_->host = host;
}

void Connection::pad_first_request(std::size_t bytes) {
    impl_->padding = bytes;
}

std::int64_t Connection::retransmissions() const {
    return impl_->retransmissions;
}

net::awaitable<Result<void>> Connection::connect(std::string address, std::uint16_t port,
                                                 Limit limit) {
    impl_->where = with_port(address, port);
    co_return co_await impl_->bounded(impl_->open(std::move(address), port, limit), limit);
}

net::awaitable<Result<void>> Connection::authenticate_plain(std::string user, std::string password,
                                                            Limit limit) {
    co_return co_await impl_->bounded(impl_->log_in(std::move(user), std::move(password), limit),
                                      limit);
}

net::awaitable<Result<Metadata>> Connection::metadata(TopicSelection topics, Limit limit) {
    co_return co_await impl_->bounded(impl_->ask_metadata(std::move(topics), limit), limit);
}

Exchange& Connection::exchange() {
    return impl_->exchange;
}

net::awaitable<Result<std::string>> Connection::raw(std::string frame, CallLimit limit) {
    return impl_->raw(std::move(frame), limit);
}

const ApiVersions& Connection::api_versions() const {
    return impl_->exchange.api_versions();
}

void Connection::close() {
    impl_->close();
}

bool Connection::has_reached_port() const {
    return impl_->has_reached_port;
}

}  // namespace ballast::kafka
