#include "common/zookeeper/four_letter_word.hpp"

#include <fmt/format.h>

#include <array>

#include "common/http/client_stream.hpp"
#include "common/net/address.hpp"
#include "common/net/deadline.hpp"

namespace ballast::zookeeper {

namespace net = boost::asio;

namespace {

struct Question {
    http::Endpoint server;
    std::string_view word;
    tls::Context tls;
    std::chrono::milliseconds limit;
};

// Sends the word and reads until the server closes.
net::awaitable<Result<std::string>> exchange(const Question& question) {
    CO_TRY(const auto stream,
           co_await http::open_stream(question.server, question.tls, question.limit));
    CO_TRY_VOID(co_await stream->write_all(question.word, question.limit));
    std::string reply;
    std::array<char, 4096> chunk{};
    while (true) {
        const auto size = co_await stream->read_some(chunk, question.limit);
        // A reset after the answer is ZooKeeper's way to close a connection with unread bytes.
        if (size ? *size == 0 : !reply.empty()) {
            co_return reply;
        }
        if (!size) {
            co_return std::unexpected(size.error());
        }
        reply.append(chunk.data(), *size);
        if (reply.size() > kMaxReply) {
            co_return fail(ErrorKind::invalid,
                           fmt::format("the response to '{}' is larger than {} bytes",
                                       question.word, kMaxReply),
                           "BAD_ANSWER");
        }
    }
}

net::awaitable<Result<std::string>> ask(Question question) {
    const auto where = with_port(question.server.address, question.server.port);
    auto reply = co_await with_deadline(exchange(question), question.limit);
    if (!reply && reply.error().kind == ErrorKind::timed_out) {
        co_return fail(ErrorKind::timed_out,
                       fmt::format("{} did not answer '{}' within {} ms", where, question.word,
                                   question.limit.count()));
    }
    co_return reply ? std::move(reply)
                    : std::unexpected(in_context(std::move(reply).error(), where));
}

}  // namespace

net::awaitable<Result<ServerStatus>> srvr(std::string address, std::uint16_t port,
                                          std::chrono::milliseconds limit, tls::Context tls) {
    CO_TRY(const auto reply,
           co_await ask({{std::move(address), port}, "srvr", std::move(tls), limit}));
    co_return parse_srvr(reply);
}

net::awaitable<Result<ServerStatus>> mntr(std::string address, std::uint16_t port,
                                          std::chrono::milliseconds limit, tls::Context tls) {
    CO_TRY(const auto reply,
           co_await ask({{std::move(address), port}, "mntr", std::move(tls), limit}));
    co_return parse_mntr(reply);
}

}  // namespace ballast::zookeeper
