#include "agent/init_reports.hpp"

#include <fmt/format.h>
#include <sys/wait.h>

#include "common/base/process_identity.hpp"

namespace ballast::agent {

WallTime wall_time(std::uint64_t milliseconds) {
    return WallTime{} + std::chrono::milliseconds{milliseconds};
}

std::string init_name(std::uint32_t pid) {
    const auto process = identify_process(static_cast<pid_t>(pid));
    return fmt::format("{}/{}:{}", boot_id(), pid, process ? process->start_ticks : 0);
}

JvmExit exit_of(const init::Exited& exited) {
    const int status = static_cast<int>(exited.wait_status);
    return {.pid = static_cast<pid_t>(exited.jvm.pid),
            .exit_code = WIFEXITED(status) ? WEXITSTATUS(status) : 0,
            .signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0,
            .at = wall_time(exited.exited_ms)};
}

JvmRunning running(const init::JvmId& jvm, std::uint64_t started_ms) {
    return {{static_cast<pid_t>(jvm.pid), jvm.start_ticks}, wall_time(started_ms)};
}

}  // namespace ballast::agent
