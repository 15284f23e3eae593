#include "coordinator/platform/attached/command_processes.hpp"

#include <unistd.h>
#include <algorithm>
#include <csignal>
#include "common/base/files.hpp"
#include "common/base/text.hpp"

namespace ballast::coordinator {

std::vector<ProcessIdentity> processes_of_command(const ProcessIdentity& command) {
    std::vector<ProcessIdentity> found;
    if (identify_process(command.pid) != command) {
        return found;
    }
    std::error_code error;
    for (std::filesystem::directory_iterator entry("/proc", error), end; !error && entry != end;
         entry.increment(error)) {
        const auto pid =
            static_cast<pid_t>(parse_integer(entry->path().filename().string()).value_or(0));
        const auto process =
            pid > 0 && ::getsid(pid) == command.pid ? identify_process(pid) : std::nullopt;
        if (process && read_file(entry->path() / "comm").value_or("") != "java\n") {
            found.push_back(*process);
        }
    }
    // A script gets its signal before its children, so that it does not run its next step.
    std::ranges::sort(
        found, {}, [](const ProcessIdentity& one) { return std::pair(one.start_ticks, one.pid); });
    return found;
}

bool signal_processes(const std::vector<ProcessIdentity>& processes, int signal) {
    bool has_any = false;
    for (const auto& process : processes) {
        if (identify_process(process.pid) == process) {
            ::kill(process.pid, signal);
            has_any = true;
        }
    }
    return has_any;
}

}  // namespace ballast::coordinator
