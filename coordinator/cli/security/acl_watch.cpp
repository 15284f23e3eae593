#include "coordinator/cli/security/acl_watch.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>

#include "common/base/clock.hpp"
#include "common/base/units.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/admin/support/agent_log_source.hpp"
#include "coordinator/admin/support/broker_loggers.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/logs/log_stream.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/security/acl_uses.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"

namespace ballast::cli {
namespace {

constexpr const char* kLogger = "kafka.authorizer.logger";

// The first that fails ends it.
Result<void> set_level(const std::vector<NodeIdentity>& brokers, const agent_api::Agents& agents,
                       const std::optional<std::string>& level) {
    const std::vector<std::string> loggers{kLogger};  // outlives the calls, as `level` does
    for (const auto& broker : brokers) {
        boost::asio::io_context io;  // outlives the connections that the agent's client keeps
        const auto agent = agents(broker);
        Result<void> done =
            fail(ErrorKind::internal, "the request to change the log level did not complete");
        boost::asio::co_spawn(
            io, set_loggers(*agent, broker.id, loggers, level),
            [&done](const std::exception_ptr&, Result<void> result) { done = std::move(result); });
        io.run();
        if (!done) {
            return std::unexpected(in_context(done.error(), broker.name));
        }
    }
    return {};
}

}  // namespace

Result<std::vector<kafka::Acl>> missing_acls(std::chrono::milliseconds time,
                                             const ClusterChoice& choice, Terminal& terminal) {
    TRY(auto chosen, find_nodes(choice, {}));
    auto& brokers = chosen.nodes;
    std::erase_if(brokers, [](const NodeIdentity& node) { return node.role != Role::kafka; });
    TRY(const auto agents, agents_of(chosen.folder));
    TRY(const auto source, make_agent_log_source(chosen.folder, "/v1/logs"));
    const auto since = to_rfc3339(SystemClock().wall());
    terminal.write_error(
        fmt::format("the brokers log every request for {}; press Ctrl-C to stop early\n",
                    format_duration(time)));
    const auto begun = set_level(brokers, agents, "DEBUG");
    if (begun) {
        InterruptWait interrupts;
        interrupts.wait(time);
    }
    TRY_VOID(set_level(brokers, agents, "INFO"));
    TRY_VOID(begun);
    AclUses uses;
    const auto read = stream_logs(
        brokers, {.since = since, .grep = "rincipal = |No acl found", .level = {}, .tail = {}},
        {.agent = *source, .offline = nullptr}, terminal,
        [&](std::size_t, const LogLine& line) { uses.add(line.message); });
    for (const auto& log : read) {
        TRY_VOID(log);
    }
    for (const auto& denial : uses.denied()) {
        print_warning(terminal, "denied: " + denial);
    }
    if (!uses.denied().empty()) {
        print_warning(
            terminal,
            "--allow grants none of these; use `ballast acl allow` where that is intended");
    }
    return uses.missing();
}

}  // namespace ballast::cli
