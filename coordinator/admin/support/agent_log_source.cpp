#include "coordinator/admin/support/agent_log_source.hpp"

#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <map>
#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/http/client.hpp"
#include "common/http/envelope.hpp"
#include "common/http/target.hpp"
#include "coordinator/admin/agents.hpp"

namespace ballast {
namespace {

namespace net = boost::asio;
using net::awaitable;

// Asks for the node first: its short deadline tells an agent that hangs from a log that is silent.
awaitable<Result<void>> read_log(LogRequest asked, std::function<void(std::string_view)> on_chunk) {
    if (asked.is_to_agent) {
        const auto agent = agent_api::make_http_agent(asked.endpoint, asked.context);
        CO_TRY_VOID(co_await agent->ask({.target = "/v1/node"}, agent_api::kAnswerLimit));
    }
    CO_TRY(const auto end,
           co_await http::stream(std::move(asked.endpoint), std::move(asked.context),
                                 std::move(asked.request), std::move(on_chunk), kLogIdleLimit));
    if (end.status >= 400) {
        co_return std::unexpected(http::to_error(end));
    }
    co_return Result<void>{};
}

class AgentLogSource final : public LogSource {
  public:
    AgentLogSource(tls::Context context, std::string path)
        : context_(std::move(context)), path_(std::move(path)) {}

    Result<void> read(const NodeIdentity& node, const LogQuery& query, const OnLine& on_line,
                      std::stop_token stop) override {
        return read_log_stream({.endpoint = {.address = node.address, .port = node.ports.control},
                                .context = context_,
                                .request = {.target = log_target(path_, query)},
                                .is_to_agent = true},
                               on_line, stop);
    }

  private:
    tls::Context context_;
    std::string path_;
};

class BufferedLogSource final : public LogSource {
  public:
    BufferedLogSource(agent_api::Agents agents, std::string path)
        : agents_(std::move(agents)), path_(std::move(path)) {}

    Result<void> read(const NodeIdentity& node, const LogQuery& query, const OnLine& on_line,
                      std::stop_token /*stop*/) override {
        constexpr std::chrono::seconds kReadLimit{10};
        const auto answers =
            agent_api::ask_all(agents_, {node}, {.target = log_target(path_, query)}, kReadLimit);
        if (!answers.front()) {
            return std::unexpected(answers.front().error());
        }
        LineSplitter().feed(*answers.front(), on_line);
        return {};
    }

  private:
    agent_api::Agents agents_;
    std::string path_;
};

}  // namespace

std::string log_target(const std::string& path, const LogQuery& query) {
    std::map<std::string, std::string> parameters;
    const auto add = [&](const char* name, const std::string& value) {
        if (!value.empty()) {
            parameters[name] = value;
        }
    };
    add("since", query.since);
    add("grep", query.grep);
    add("level", query.level);
    add("tail", query.tail ? std::to_string(*query.tail) : "");
    add("follow", query.follow ? "true" : "");
    return http::make_target(path, parameters);
}

// Each call has its own event loop: a reader that is slow to take lines blocks only its own
// connection, and so the agent.
Result<void> read_log_stream(LogRequest request, const LogSource::OnLine& on_line,
                             const std::stop_token& stop) {
    net::io_context io{1};
    const std::stop_callback stopper(stop, [&io] { io.stop(); });
    LineSplitter lines;
    const auto on_chunk = [&](std::string_view bytes) {
        if (!io.stopped() && !lines.feed(bytes, on_line)) {
            io.stop();
        }
    };
    // Broken off by a stop: nobody asks for the result.
    Result<void> result;
    net::co_spawn(io, read_log(std::move(request), on_chunk),
                  [&result](const std::exception_ptr& failure, Result<void> ended) {
                      result = failure ? fail(ErrorKind::internal, "cannot read the log")
                                       : std::move(ended);
                  });
    io.run();
    return result;
}

std::unique_ptr<LogSource> make_buffered_log_source(agent_api::Agents agents, std::string path) {
    return std::make_unique<BufferedLogSource>(std::move(agents), std::move(path));
}

Result<std::unique_ptr<LogSource>> make_agent_log_source(const ClusterFolder& folder,
                                                         std::string path) {
    TRY(auto context, operator_context(folder));
    return std::make_unique<AgentLogSource>(std::move(context), std::move(path));
}

}  // namespace ballast
