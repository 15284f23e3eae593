#include "common/zookeeper/session.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <boost/asio/this_coro.hpp>
#include <functional>

#include "common/base/bytes.hpp"
#include "common/http/client_stream.hpp"
#include "common/net/address.hpp"
#include "common/net/deadline.hpp"
#include "common/zookeeper/digest_login.hpp"

namespace ballast::zookeeper {

namespace net = boost::asio;

namespace {

constexpr std::size_t kWindow = 64;  // requests under way at a time
constexpr std::chrono::milliseconds kGoodbye{500};

struct Reply {
    ReplyHeader header;
    std::string body;
};

// Takes the body of a reply; not found: it has none, for there is no such znode.
using TakeReply = std::function<Result<void>(bool found, JuteReader& body)>;

std::vector<std::string> one(std::string path) {
    std::vector<std::string> paths;
    paths.push_back(std::move(path));
    return paths;
}

}  // namespace

struct Session::Impl {
    http::Endpoint server;
    std::string where;
    std::unique_ptr<http::Stream> stream{};
    std::chrono::milliseconds limit{};  // of the call that runs
    std::array<char, 16U << 10U> chunk{};
    std::string received{};  // and not read yet
    std::int32_t xid = 0;

    explicit Impl(const ServerAddress& address)
        : server{address.address, address.port}, where(with_port(address.address, address.port)) {}

    void close() {
        if (stream) {
            stream->close();
        }
        stream.reset();
    }

    Error failure(Error error) const {
        if (error.code == "CONNECTION_CLOSED") {
            error.message += " (no quorum?)";  // what a server without one does to whoever connects
        }
        return in_context(std::move(error), where);
    }

    // After any failure nobody knows what the next bytes of the connection belong to.
    net::awaitable<Result<void>> bounded(net::awaitable<Result<void>> work,
                                         std::chrono::milliseconds most) {
        limit = most;
        auto result = co_await with_deadline(std::move(work), most);
        if (!result) {
            close();
            if (result.error().kind == ErrorKind::timed_out) {
                co_return fail(ErrorKind::timed_out, where + " did not answer in time");
            }
        }
        co_return result;
    }

    net::awaitable<Result<void>> write(const std::string& bytes) {
        if (!stream) {
            co_return fail(ErrorKind::unreachable, where + ": the session has ended",
                           "CONNECTION_CLOSED");
        }
        auto written = co_await stream->write_all(bytes, limit);
        co_return written ? std::move(written) : std::unexpected(failure(written.error()));
    }

    net::awaitable<Result<std::string>> read(std::size_t size) {
        while (received.size() < size) {
            const auto got = co_await stream->read_some(chunk, limit);
            if (!got || *got == 0) {
                co_return std::unexpected(
                    failure(got ? Error{ErrorKind::unreachable, "the connection was closed",
                                        "CONNECTION_CLOSED"}
                                : got.error()));
            }
            received.append(chunk.data(), *got);
        }
        auto bytes = received.substr(0, size);
        received.erase(0, size);
        co_return bytes;
    }

    net::awaitable<Result<std::string>> read_frame() {
        CO_TRY(const auto head, co_await read(4));
        CO_TRY(const auto size, decode_frame_size(head));
        co_return co_await read(size);
    }

    net::awaitable<Result<void>> connect(Access access) {
        auto opened = co_await http::open_stream(server, access.tls, limit);
        if (!opened) {
            co_return std::unexpected(failure(std::move(opened).error()));
        }
        stream = *std::move(opened);
        CO_TRY_VOID(co_await write(encode_connect(static_cast<std::int32_t>(kTimeout.count()))));
        CO_TRY(const auto frame, co_await read_frame());
        CO_TRY(const auto answer, decode_connect(frame));
        if (answer.timeout_ms <= 0) {
            co_return fail(ErrorKind::unreachable, where + " refused the session", "REFUSED");
        }
        co_return access.user.empty() ? Result<void>{} : co_await log_in(std::move(access));
    }

    net::awaitable<Result<std::string>> sasl_step(std::string token) {
        CO_TRY_VOID(co_await write(encode_sasl(++xid, token)));
        CO_TRY(const auto reply, co_await next_reply());
        CO_TRY_VOID(check(reply, xid, "authentication"));
        co_return JuteReader(reply.body).text();
    }

    net::awaitable<Result<void>> log_in(Access access) {
        CO_TRY(const auto challenge, co_await sasl_step({}));
        const auto nonce = random_hex(16);
        CO_TRY(auto answer, answer_challenge(challenge, {.user = access.user,
                                                         .password = access.password,
                                                         .client_nonce = nonce}));
        CO_TRY_VOID(co_await sasl_step(std::move(answer)));
        co_return Result<void>{};
    }

    // The next reply to a request of ours; what was not asked for is passed over.
    net::awaitable<Result<Reply>> next_reply() {
        for (;;) {
            CO_TRY(auto frame, co_await read_frame());
            JuteReader reader(frame);
            CO_TRY(const auto header, decode_reply_header(reader));
            if (header.xid != kWatchXid && header.xid != kPingXid) {
                frame.erase(0, frame.size() - reader.remaining());
                co_return Reply{header, std::move(frame)};
            }
        }
    }

    // Replies come in the order of the requests: one of another request is an error.
    Result<void> check(const Reply& reply, std::int32_t wanted, const std::string& path) const {
        const auto& header = reply.header;
        if (header.xid != wanted) {
            return fail(ErrorKind::invalid,
                        fmt::format("{} answered request {}, not {}", where, header.xid, wanted),
                        "BAD_FRAME");
        }
        if (header.error != 0 && header.error != kNoNode) {
            return fail(ErrorKind::refused,
                        fmt::format("{} answered {} for {}", where, error_name(header.error), path),
                        error_name(header.error));
        }
        return {};
    }

    // Sends one request a path, a window of them ahead of the replies.
    net::awaitable<Result<void>> ask(Operation operation, std::vector<std::string> paths,
                                     TakeReply take) {
        const auto first = xid + 1;
        std::size_t sent = 0;
        for (std::size_t answered = 0; answered < paths.size(); ++answered) {
            std::string batch;
            for (; sent < paths.size() && sent < answered + kWindow; ++sent) {
                batch += encode_request(++xid, operation, paths[sent]);
            }
            if (!batch.empty()) {
                CO_TRY_VOID(co_await write(batch));
            }
            CO_TRY(const auto reply, co_await next_reply());
            CO_TRY_VOID(check(reply, first + static_cast<std::int32_t>(answered), paths[answered]));
            JuteReader reader(reply.body);
            CO_TRY_VOID(take(reply.header.error != kNoNode, reader));
        }
        co_return Result<void>{};
    }

    // A request that changes a znode; whether there was one.
    net::awaitable<Result<void>> change(std::string request, std::string path, bool& found) {
        CO_TRY_VOID(co_await write(request));
        CO_TRY(const auto reply, co_await next_reply());
        CO_TRY_VOID(check(reply, xid, path));
        found = reply.header.error != kNoNode;
        co_return Result<void>{};
    }

    net::awaitable<Result<void>> authenticate(std::string request) {
        CO_TRY_VOID(co_await write(request));
        CO_TRY(const auto reply, co_await next_reply());
        co_return check(reply, kAuthXid, "authentication");
    }

    net::awaitable<Result<void>> say_goodbye() {
        CO_TRY_VOID(co_await write(encode_request(++xid, Operation::close_session)));
        CO_TRY(const auto reply, co_await next_reply());
        co_return check(reply, xid, "closing the session");
    }
};

Session::Session(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Session::~Session() = default;
Session::Session(Session&&) noexcept = default;
Session& Session::operator=(Session&&) noexcept = default;

net::awaitable<Result<Session>> Session::open(std::vector<ServerAddress> servers,
                                              std::chrono::milliseconds limit, Access access) {
    if (servers.empty()) {
        co_return fail(ErrorKind::invalid, "no ZooKeeper server is configured");
    }
    const auto first =
        static_cast<std::ptrdiff_t>(random_fraction() * static_cast<double>(servers.size()));
    std::ranges::rotate(servers, servers.begin() + first);
    const auto part = limit / static_cast<std::int64_t>(servers.size());
    Error last;
    for (const auto& server : servers) {
        auto impl = std::make_unique<Impl>(server);
        const auto connected = co_await impl->bounded(impl->connect(access), part);
        if (connected) {
            co_return Session(std::move(impl));
        }
        last = connected.error();
    }
    last.message = fmt::format("cannot open a ZooKeeper session: {}", last.message);
    co_return std::unexpected(std::move(last));
}

net::awaitable<Result<void>> Session::sync(std::chrono::milliseconds limit) {
    return impl_->bounded(
        impl_->ask(Operation::sync, one("/"), [](bool, JuteReader&) { return Result<void>(); }),
        limit);
}

net::awaitable<Result<std::optional<Znode>>> Session::get(std::string path,
                                                          std::chrono::milliseconds limit) {
    CO_TRY(auto znodes, co_await get_all(one(std::move(path)), limit));
    co_return std::move(znodes.front());
}

net::awaitable<Result<std::optional<std::vector<std::string>>>> Session::children(
    std::string path, std::chrono::milliseconds limit) {
    std::optional<std::vector<std::string>> names;
    const auto take = [&names](bool found, JuteReader& reply) -> Result<void> {
        if (found) {
            TRY(names, decode_children(reply));
        }
        return {};
    };
    CO_TRY_VOID(co_await impl_->bounded(
        impl_->ask(Operation::get_children, one(std::move(path)), take), limit));
    co_return names;
}

net::awaitable<Result<std::vector<std::optional<Znode>>>> Session::get_all(
    std::vector<std::string> paths, std::chrono::milliseconds limit) {
    std::vector<std::optional<Znode>> znodes;
    znodes.reserve(paths.size());
    const auto take = [&znodes](bool found, JuteReader& reply) -> Result<void> {
        auto& znode = znodes.emplace_back();
        if (found) {
            TRY(znode, decode_znode(reply));
        }
        return {};
    };
    CO_TRY_VOID(
        co_await impl_->bounded(impl_->ask(Operation::get_data, std::move(paths), take), limit));
    co_return znodes;
}

net::awaitable<Result<bool>> Session::set_data(std::string path, std::string data,
                                               std::int32_t version,
                                               std::chrono::milliseconds limit) {
    bool found = false;
    auto request = encode_set_data(++impl_->xid, path, data, version);
    CO_TRY_VOID(
        co_await impl_->bounded(impl_->change(std::move(request), std::move(path), found), limit));
    co_return found;
}

net::awaitable<Result<bool>> Session::create_sequential(std::string path, std::string data,
                                                        std::chrono::milliseconds limit) {
    bool found = false;
    auto request = encode_create_sequential(++impl_->xid, path, data);
    CO_TRY_VOID(
        co_await impl_->bounded(impl_->change(std::move(request), std::move(path), found), limit));
    co_return found;
}

net::awaitable<Result<bool>> Session::remove(std::string path, std::int32_t version,
                                             std::chrono::milliseconds limit) {
    bool found = false;
    auto request = encode_remove(++impl_->xid, path, version);
    CO_TRY_VOID(
        co_await impl_->bounded(impl_->change(std::move(request), std::move(path), found), limit));
    co_return found;
}

net::awaitable<Result<void>> Session::authenticate(std::string scheme, std::string credentials,
                                                   std::chrono::milliseconds limit) {
    return impl_->bounded(impl_->authenticate(encode_authenticate(scheme, credentials)), limit);
}

net::awaitable<Result<void>> Session::reconfigure(std::string joins, std::string leaves,
                                                  std::int64_t version,
                                                  std::chrono::milliseconds limit) {
    bool found = false;
    auto request = encode_reconfigure(++impl_->xid, joins, leaves, version);
    co_return co_await impl_->bounded(
        impl_->change(std::move(request), "the membership change", found), limit);
}

net::awaitable<void> Session::close() {
    if (impl_->stream) {
        (void)co_await impl_->bounded(impl_->say_goodbye(), kGoodbye);
    }
    impl_->close();
}

}  // namespace ballast::zookeeper
