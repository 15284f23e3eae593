#include "agent/stop/shutdown_without_quorum.hpp"

#include <boost/asio/this_coro.hpp>
#include <chrono>
#include <csignal>
#include <string>
#include <vector>

#include "agent/extensions/extensions.hpp"
#include "agent/process/short_process.hpp"
#include "agent/relay/peer_login.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/document/broker_ids.hpp"
#include "common/net/blocking.hpp"
#include "common/net/connect.hpp"
#include "common/net/pause.hpp"

namespace ballast::agent {
namespace {

constexpr std::chrono::seconds kQuorumPatience{10};
constexpr std::chrono::seconds kQuorumProbeInterval{2};
constexpr std::chrono::seconds kControllerConnectLimit{2};
constexpr std::chrono::seconds kJcmdLimit{60};

// While the cluster leaves combined mode, either kind of controller alone may form the quorum.
boost::asio::awaitable<bool> is_majority_reachable(KafkaQuorum quorum, std::uint16_t port,
                                                   bool of_dedicated) {
    std::erase_if(quorum.controllers, [&](const NodeAddress& controller) {
        return document::is_controller_id(controller.id) != of_dedicated;
    });
    std::size_t reachable = 0;
    for (const auto& controller : quorum.controllers) {
        boost::asio::ip::tcp::socket socket(co_await boost::asio::this_coro::executor);
        const auto refusal =
            co_await connect_to(socket, controller.address, port, kControllerConnectLimit);
        if (refusal && !*refusal) {
            ++reachable;
        }
    }
    co_return reachable > quorum.controllers.size() / 2;
}

}  // namespace

boost::asio::awaitable<bool> wait_for_lost_quorum(KafkaQuorum quorum, NodeFolder folders,
                                                  ProcessIdentity jvm, const Clock& clock,
                                                  boost::asio::thread_pool& disk) {
    const auto login =
        co_await run_blocking(disk, [folders] { return PeerLogin::for_quorum(folders); });
    if (!login) {
        co_return false;
    }
    const auto port = login->port;
    auto last_reachable = clock.steady();
    while (identify_process(jvm.pid) == jvm) {
        if (clock.steady() - last_reachable >= kQuorumPatience) {
            co_return true;
        }
        co_await async_pause(kQuorumProbeInterval);
        if (co_await is_majority_reachable(quorum, port, true) ||
            co_await is_majority_reachable(quorum, port, false)) {
            last_reachable = clock.steady();
        }
    }
    co_return false;
}

boost::asio::awaitable<Result<void>> end_wait_for_quorum(NodeIdentity node, ProcessIdentity jvm,
                                                         boost::asio::thread_pool& disk) {
    const auto jar = node.secrets_dir / "shutdown-without-quorum.jar";
    const auto log = node.secrets_dir / "shutdown-without-quorum.log";
    CO_TRY_VOID(co_await run_blocking(disk, [jar, log]() -> Result<void> {
        TRY_VOID(write_file_durably(log, "", kPrivateFile));
        return write_file_durably(jar, shutdown_without_quorum_jar(), kPrivateFile);
    }));
    // jcmd attaches by a SIGQUIT, which would end a process that does not handle it.
    if (identify_process(jvm.pid) != jvm || !catches_signal(jvm.pid, SIGQUIT)) {
        co_return fail(ErrorKind::refused, "the JVM does not allow attaching");
    }
    const std::vector<std::string> command{node.java_home / "bin" / "java",
                                           "-Xmx16m",
                                           "-XX:+UseSerialGC",
                                           "--module=jdk.jcmd/sun.tools.jcmd.JCmd",
                                           std::to_string(jvm.pid),
                                           "JVMTI.agent_load",
                                           '"' + jar.string() + '"'};
    const auto executor = co_await boost::asio::this_coro::executor;
    CO_TRY(const auto jcmd, ShortProcess::start(executor, command, {}, log));
    CO_TRY_VOID(co_await jcmd->wait(kJcmdLimit));
    // Its exit code is 0 even if the agent was not loaded.
    CO_TRY(const auto output, co_await run_blocking(disk, [log] { return read_file(log); }));
    if (!output.contains("return code: 0")) {
        co_return fail(ErrorKind::refused, "jcmd failed: " + std::string(trim(output)));
    }
    co_return Result<void>{};
}

}  // namespace ballast::agent
