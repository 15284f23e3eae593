#include "common/jvm_options/blind_options.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>

namespace ballast {
namespace {

struct Switch {
    std::string_view blinds;  // the option, or its begin up to '='
    std::string_view opens;   // takes it back; empty: nothing does
    Sight sight = Sight::log;
};
constexpr std::array kSwitches{
    Switch{"-Dlog4j.configuration=", "", Sight::log},
    Switch{"-Dlog4j.defaultInitOverride=", "-Dlog4j.defaultInitOverride=false", Sight::log},
    Switch{"-XX:-UsePerfData", "-XX:+UsePerfData", Sight::beans},
    Switch{"-XX:+PerfDisableSharedMem", "-XX:-PerfDisableSharedMem", Sight::beans},
    Switch{"-Xlog:disable", "-Xlog:all=warning", Sight::last_words},
    Switch{"-XX:ErrorFile=", "", Sight::crash_reports},
    Switch{"-XX:+SuppressFatalErrorMessage", "-XX:-SuppressFatalErrorMessage",
           Sight::crash_reports},
};

struct Loss {
    std::string_view what;
    std::string_view remedy;
};
// By Sight.
constexpr std::array<Loss, 4> kLosses{
    Loss{"hides the log from Ballast: `ballast logs` cannot show it, and Ballast can neither "
         "report the progress of log recovery nor detect why a node fails",
         "remove it, and set log levels with `logging.level` in the cluster configuration or with "
         "`ballast log-level`"},
    Loss{"hides the JVM's MBeans: `ballast jmx` does not work, and there are no metrics of Kafka, "
         "ZooKeeper or the JVM",
         "remove it"},
    Loss{"suppresses the JVM's own output: Ballast cannot report why it ran out of memory or "
         "threads",
         "remove it"},
    Loss{"hides crash reports: Ballast cannot report why a JVM crashed, and `ballast support` "
         "cannot collect them",
         "remove it; crash reports are written to the directory with the node's log files"},
};

const Loss& loss_of(const BlindOption& blind) {
    return kLosses.at(static_cast<std::size_t>(blind.sight));
}

bool is(std::string_view word, std::string_view option) {
    return option.ends_with('=') ? word.starts_with(option) : word == option;
}

}  // namespace

std::vector<BlindOption> blind_options(std::span<const GivenOption> options) {
    std::vector<BlindOption> found;
    for (const auto& entry : kSwitches) {
        std::optional<GivenOption> in_force;
        for (const auto& option : options) {
            if (!entry.opens.empty() && option.word.starts_with(entry.opens)) {
                in_force.reset();
            } else if (is(option.word, entry.blinds)) {
                in_force = option;
            }
        }
        if (in_force) {
            found.push_back({entry.sight, *std::move(in_force)});
        }
    }
    return found;
}

std::string describe(const BlindOption& blind) {
    const auto& [source, word] = blind.option;
    return fmt::format("{} ({}) {}", word.substr(0, word.find('=')), source, loss_of(blind).what);
}

std::string remedy(const BlindOption& blind) {
    return std::string(loss_of(blind).remedy);
}

}  // namespace ballast
