#include "coordinator/api/log_routes.hpp"

#include <fmt/format.h>

#include <memory>
#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/http/client_stream.hpp"
#include "common/http/envelope.hpp"
#include "common/http/target.hpp"
#include "coordinator/admin/support/agent_log_source.hpp"
#include "coordinator/admin/support/event_routes.hpp"
#include "coordinator/admin/support/log_entry.hpp"

namespace ballast::coordinator {
namespace {

// A connection to an agent that sends the entries it has received to the client before it reads
// more. A slow client therefore slows the agent down, and nothing piles up in the coordinator.
class LogRelay final : public http::Stream {
  public:
    // Reading fails as soon as `is_over` returns true.
    LogRelay(std::unique_ptr<http::Stream> agent, http::BodyWriter& client,
             std::function<bool()> is_over)
        : agent_(std::move(agent)), client_(client), is_over_(std::move(is_over)) {}

    void take(std::string_view bytes) {
        lines_.feed(bytes, [this](std::string_view line) {
            pending_ += masked_log_line(line);
            return true;
        });
        if (pending_.empty() && bytes.ends_with('\n')) {
            pending_ = "\n";  // the agent's keep-alive
        }
    }
    boost::asio::awaitable<Result<void>> flush() {
        return client_.write(std::exchange(pending_, {}));
    }

    boost::asio::awaitable<Result<std::size_t>> read_some(std::span<char> into,
                                                          Limit limit) override {
        if (!pending_.empty()) {
            CO_TRY_VOID(co_await flush());
        }
        if (is_over_()) {
            co_return fail(ErrorKind::timed_out, "the stream has reached its time limit");
        }
        co_return co_await agent_->read_some(into, limit);
    }
    boost::asio::awaitable<Result<void>> handshake(Limit limit) override {
        return agent_->handshake(limit);
    }
    boost::asio::awaitable<Result<void>> write_all(std::string_view bytes, Limit limit) override {
        return agent_->write_all(bytes, limit);
    }
    boost::asio::awaitable<void> shutdown(Limit limit) override { return agent_->shutdown(limit); }
    void close() override { agent_->close(); }
    http::Peer peer() const override { return agent_->peer(); }

  private:
    std::unique_ptr<http::Stream> agent_;
    http::BodyWriter& client_;
    std::function<bool()> is_over_;
    LineSplitter lines_;
    std::string pending_;
};

// Counts a stream for as long as it lives.
class CountedLogStream {
  public:
    explicit CountedLogStream(int& count) : count_(count) { ++count_; }
    ~CountedLogStream() { --count_; }
    CountedLogStream(const CountedLogStream&) = delete;
    CountedLogStream& operator=(const CountedLogStream&) = delete;

  private:
    int& count_;
};

boost::asio::awaitable<Result<void>> relay_log(ApiParts& parts, std::shared_ptr<int> streams,
                                               std::string path, http::Request request,
                                               http::BodyWriter& body) {
    const auto& node = request.parameters.at("name");
    const auto endpoint = parts.agent_endpoint ? parts.agent_endpoint(node) : std::nullopt;
    if (!endpoint) {
        co_return fail(
            ErrorKind::not_found,
            fmt::format("there is no node {}; run `ballast status` to list the nodes", node));
    }
    if (*streams >= kMostLogStreams) {
        co_return fail(
            ErrorKind::refused,
            fmt::format("the coordinator already serves {} log streams; close one or retry later",
                        kMostLogStreams),
            "TOO_MANY_LOG_STREAMS");
    }
    const CountedLogStream counted(*streams);
    // The short limit of the TLS handshake tells a frozen agent from a silent log.
    auto agent =
        co_await http::open_stream(*endpoint, parts.agent_context, agent_api::kAnswerLimit);
    if (!agent) {
        co_return std::unexpected(in_context(agent.error(), "the agent of " + node));
    }
    // A follower has to connect again from time to time, so that its certificate is checked again.
    const auto end =
        flag(request, "follow") ? parts.clock.steady() + EventTimes().life : SteadyTime::max();
    const auto is_over = [&parts, end] { return parts.clock.steady() >= end; };
    LogRelay relay(*std::move(agent), body, is_over);
    const http::ClientRequest asked{.target = http::make_target(path, request.query)};
    const http::AskOptions options{
        .body_limit = std::size_t{64} << 10U,
        .on_chunk = [&relay](std::string_view bytes) { relay.take(bytes); },
        .limit = kLogIdleLimit};
    const auto response = co_await http::ask(relay, *endpoint, asked, options);
    if (!response && !is_over()) {
        co_return std::unexpected(in_context(response.error(), "the agent of " + node));
    }
    if (response && response->status >= 400) {
        co_return std::unexpected(http::to_error(*response));
    }
    co_return co_await relay.flush();
}

}  // namespace

std::vector<ApiOperation> make_log_rows(ApiParts& parts) {
    auto query = log_parameters(kMostLogTail, "Returns only the last N matching entries.");
    query.push_back(
        {.name = "grep",
         .type = ParameterType::text,
         .description = "Returns only entries that match this Perl regular expression."});
    query.push_back({.name = "follow",
                     .type = ParameterType::boolean,
                     .description =
                         "Keeps sending new entries for 15 minutes, with an empty line after 15 "
                         "seconds of silence. To resume, pass the last `ts` as `since`."});
    const auto streams = std::make_shared<int>(0);
    const auto row = [&](const std::string& subject, http::Role least, const char* id,
                         const char* summary) {
        http::StreamHandler handler = [&parts, streams, subject](http::Request request,
                                                                 http::BodyWriter& body) {
            return relay_log(parts, streams, "/v1/" + subject, std::move(request), body);
        };
        return ApiOperation{.route = {.method = "GET",
                                      .pattern = "/v1/nodes/{name}/" + subject,
                                      .least = least,
                                      .handler = std::move(handler)},
                            .id = id,
                            .summary = summary,
                            .query = query,
                            .content_type = "application/x-ndjson",
                            .refusals = {409, 502}};
    };
    // `grep` sees a log before its secrets are masked, so a viewer could guess them with it.
    return {row("logs", http::Role::operator_, "getNodeLogs",
                "Streams the log of a node, oldest first, as one JSON object per line"),
            row("events", http::Role::viewer, "getNodeEvents",
                "Streams the events of a node, oldest first, as one JSON object per line")};
}

}  // namespace ballast::coordinator
