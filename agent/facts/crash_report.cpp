#include "agent/facts/crash_report.hpp"

#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>
#include <fstream>
#include <string>

#include "common/base/text.hpp"

namespace ballast::agent {
namespace {

// HotSpot's vmError.cpp and os_linux.cpp, JDK 11 to 25.
constexpr std::string_view kMaps = "Dynamic libraries:";
constexpr std::string_view kMostMaps = "/proc/sys/vm/max_map_count ";
constexpr int kMostLines = 4'000'000;

// "#  SIGSEGV (0xb) at pc=0x…, pid=7, tid=8" and what follows "# Problematic frame:"; or "# There
// is insufficient memory …" and the line after it.
void add_words(std::string_view line, CrashReport& report) {
    auto& words = report.words;
    constexpr std::string_view kNoMemory = "There is insufficient memory";
    constexpr std::string_view kIn = " in";
    const auto text = trim(line.substr(1));
    if (words.ends_with(kIn) || words.ends_with(':')) {
        words += ' ';
        words += text;
    } else if (text.starts_with(kNoMemory)) {
        words = std::string(kNoMemory) + ':';
        report.no_memory = true;
    } else if (words.empty() && text.contains(", pid=")) {
        words = text.substr(0, std::min(text.find(" at pc="), text.find(", pid=")));
        words += text.contains("(sent by kill)") ? ", sent by another process," : "";
    } else if (text == "Problematic frame:") {
        words += kIn;
    }
}

}  // namespace

std::filesystem::path find_crash_report(const std::filesystem::path& folder, pid_t pid,
                                        WallTime not_before) {
    auto file = folder / fmt::format("hs_err_pid{}.log", pid);
    struct stat facts{};
    if (::stat(file.c_str(), &facts) != 0 || !S_ISREG(facts.st_mode)) {
        return {};
    }
    // File times come from a clock that lags a tick behind.
    constexpr std::chrono::seconds kSlack{1};
    const auto written = std::chrono::system_clock::from_time_t(facts.st_mtim.tv_sec) +
                         std::chrono::nanoseconds{facts.st_mtim.tv_nsec};
    return written + kSlack >= not_before ? file : std::filesystem::path();
}

CrashReport read_crash_report(const std::filesystem::path& file) {
    CrashReport report;
    report.file = file;
    std::ifstream text(file);
    bool in_head = true;
    bool in_maps = false;
    std::string line;
    for (int lines = 0; lines < kMostLines && std::getline(text, line); ++lines) {
        in_head = in_head && line.starts_with('#');
        if (in_head) {
            add_words(line, report);
        } else if (line.starts_with(kMaps)) {
            in_maps = true;
        } else if (in_maps && !line.empty()) {
            ++report.memory_maps;
        } else if (line.starts_with(kMostMaps)) {
            report.most_memory_maps =
                parse_integer(trim(std::string_view(line).substr(line.rfind(':') + 1))).value_or(0);
        }
        in_maps = in_maps && !line.empty();
    }
    return report;
}

}  // namespace ballast::agent
