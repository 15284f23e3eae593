#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/units.hpp"
#include "common/document/checks.hpp"

namespace ballast::document {
namespace {

constexpr std::int64_t kLeastHeap = 64LL << 20U;

struct OwnedOption {
    std::string_view begin;
    std::string_view instead;
};

constexpr std::array kOwned{
    OwnedOption{"-cp", "Ballast sets the class path; add JAR files with kafka.plugins"},
    OwnedOption{"-classpath", "Ballast sets the class path; add JAR files with kafka.plugins"},
    OwnedOption{"--class-path", "Ballast sets the class path; add JAR files with kafka.plugins"},
    OwnedOption{"-jar", "Ballast sets the main class, so remove the option"},
    OwnedOption{"-Dlog4j.configuration=", "use logging.level and logging.format"},
    OwnedOption{"-XX:SharedArchiveFile=", "the agent manages the CDS archive"},
    OwnedOption{"-XX:ArchiveClassesAtExit=", "the agent manages the CDS archive"},
    OwnedOption{"-XX:-ExitOnOutOfMemoryError",
                "a JVM that keeps running after an OutOfMemoryError harms the cluster"},
    OwnedOption{"-Xrs", "without its signal handlers a JVM cannot be stopped cleanly"},
    OwnedOption{"-XX:+ReduceSignalUsage",
                "without its signal handlers a JVM cannot be stopped cleanly"},
    OwnedOption{"-Dzookeeper.db.autocreate=",
                "Ballast sets it to keep a server that lost its data from rejoining empty"},
};

// Those that set the same as jvm.heap.
constexpr std::array<std::string_view, 4> kHeapOptions{"-Xmx", "-Xms",
                                                       "-XX:MaxHeapSize=", "-XX:InitialHeapSize="};

void check_option(const std::string& key, const std::string& role, const Jvm& jvm,
                  const std::string& option, Findings& out) {
    if (option.size() < 2 || option.front() != '-' || has_control_character(option)) {
        out.add(key, fmt::format("'{}' is not a JVM option", option),
                "each element is one option and begins with -");
        return;
    }
    if (option.contains(' ') && !option.starts_with("-D") && !option.starts_with("-javaagent:")) {
        out.add(key, fmt::format("'{}' looks like several options", option),
                "make each option a separate list element: [-Xlog:gc, -ea]");
        return;
    }
    const auto begins = [&](std::string_view begin) { return option.starts_with(begin); };
    if (jvm.heap && std::ranges::any_of(kHeapOptions, begins)) {
        out.add(key, fmt::format("'{}' contradicts {}.jvm.heap", option, role),
                "set the heap in one place: " + role + ".jvm.heap");
        return;
    }
    const auto owned = std::ranges::find_if(kOwned, begins, &OwnedOption::begin);
    if (owned != kOwned.end()) {
        out.add(key, fmt::format("'{}' is not allowed", option), std::string(owned->instead));
    }
}

}  // namespace

void check_jvm(const std::string& role, const Jvm& jvm, const std::optional<std::int64_t>& memory,
               Findings& out) {
    if (jvm.heap && *jvm.heap < kLeastHeap) {
        out.add(role + ".jvm.heap", fmt::format("{} is too small", format_size(*jvm.heap)),
                "use at least 64Mi");
    }
    if (jvm.heap && memory && *jvm.heap >= *memory) {
        out.add(role + ".jvm.heap",
                fmt::format(
                    "a heap of {} leaves nothing of the memory limit ({}) for the rest of the JVM",
                    format_size(*jvm.heap), format_size(*memory)),
                "use about half of `memory`, or remove `heap`");
    } else if (memory && *memory < 2 * kLeastHeap) {
        out.add(role + ".memory", fmt::format("{} is too small", format_size(*memory)),
                "use at least 128Mi");
    }
    if (!jvm.home.empty() && (jvm.home.front() != '/' || has_control_character(jvm.home))) {
        out.add(role + ".jvm.home", fmt::format("'{}' is not an absolute path", jvm.home),
                "use the directory that contains bin/java");
    }
    for (std::size_t i = 0; i < jvm.options.size(); ++i) {
        check_option(fmt::format("{}.jvm.options[{}]", role, i), role, jvm, jvm.options[i], out);
    }
}

}  // namespace ballast::document
