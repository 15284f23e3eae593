#include "coordinator/platform/local/lost_jvm_agent.hpp"

#include <poll.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <ctime>

#include "common/base/files.hpp"
#include "common/init_protocol/protocol.hpp"
#include "coordinator/platform/local/process_socket.hpp"

namespace ballast {
namespace {

constexpr int kOrphanPause = 20;
constexpr int kLooksBeforeKill = 250;  // 5 s

std::int64_t milliseconds(clockid_t clock) {
    timespec now{};
    ::clock_gettime(clock, &now);
    return std::int64_t{now.tv_sec} * 1000 + now.tv_nsec / 1'000'000;
}

// On the wall clock.
std::uint64_t start_of(const ProcessIdentity& process) {
    const auto since_boot =
        static_cast<std::int64_t>(process.start_ticks) * 1000 / ::sysconf(_SC_CLK_TCK);
    const auto age = milliseconds(CLOCK_BOOTTIME) - since_boot;
    return static_cast<std::uint64_t>(milliseconds(CLOCK_REALTIME) - age);
}

}  // namespace

Result<std::unique_ptr<LostJvmAgent>> LostJvmAgent::start(const std::filesystem::path& agent,
                                                          const NodeFolder& folder,
                                                          const ProcessIdentity& jvm) {
    std::array<int, 2> ends{};
    if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
        return std::unexpected(system_error("cannot create a socket", errno));
    }
    const auto hello = init::encode(init::Hello{
        .init_pid = static_cast<std::uint32_t>(::getpid()),
        .state = init::JvmState::running,
        .jvm = {static_cast<std::uint32_t>(jvm.pid), jvm.start_ticks},
        .started_ms = start_of(jvm),
        .agent_path = agent.string(),
    });
    const bool told = ::send(ends[0], hello.data(), hello.size(), MSG_NOSIGNAL) ==
                      static_cast<ssize_t>(hello.size());
    const int error = errno;
    const auto pid = told ? start_with_socket({agent, "run", "--node-dir", folder.root},
                                              "BALLAST_INIT_FD", ends[1], folder.agent_log())
                          : std::unexpected(system_error("cannot write to a socket", error));
    ::close(ends[1]);
    if (!pid) {
        ::close(ends[0]);
        return std::unexpected(pid.error());
    }
    return std::unique_ptr<LostJvmAgent>(new LostJvmAgent(*pid, ends[0]));
}

LostJvmAgent::~LostJvmAgent() {
    // Our child, not yet waited for: the pid cannot be somebody else's.
    ::kill(pid_, SIGTERM);
    for (int looks = 0; ::waitpid(pid_, nullptr, WNOHANG) == 0; ++looks) {
        if (looks == kLooksBeforeKill) {
            ::kill(pid_, SIGKILL);
        }
        ::poll(nullptr, 0, kOrphanPause);
    }
    ::close(socket_);
}

}  // namespace ballast
