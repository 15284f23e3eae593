#include "agent/recovery/jvm_refusal.hpp"

#include <fmt/format.h>
#include <signal.h>

#include <algorithm>
#include <array>
#include <ranges>

#include "agent/recovery/log_text.hpp"
#include "common/base/text.hpp"
#include "common/base/utf8.hpp"

namespace ballast::agent {
namespace {

constexpr std::size_t kLongestReason = 300;

// HotSpot's Arguments, the launcher (java.c), the agents for JMX, debuggers and -javaagent; JDK 11
// to 25.
constexpr std::array<std::string_view, 8> kRefusals{
    "Error: Could not create the Java Virtual Machine.",
    "Error occurred during initialization of VM",
    "Error: Exception thrown by the agent",
    "JDWP exit error ",
    "FATAL ERROR in native method: processing of -javaagent failed",
    "Error: Could not find or load main class ",
    "Error: Unable to initialize main class ",
    "Error: could not open `",
};
constexpr std::string_view kOfJmx = "jdk.internal.agent.AgentConfigurationError";

// Said whatever was wrong.
constexpr std::array<std::string_view, 10> kNoise{
    "Error: Could not create the Java Virtual Machine.",
    "Error occurred during initialization of VM",
    "Error: A fatal exception has occurred. Program will exit.",
    "JDWP exit error ",
    "Picked up ",
    "NOTE: Picked up ",
    "Native frames: ",
    "V  [",
    "C  [",
    "j  "};

bool begins_with_one(std::string_view line, std::span<const std::string_view> begins) {
    return std::ranges::any_of(begins, [&](auto begin) { return line.starts_with(begin); });
}

std::string words_of(const LogEntry& entry) {
    constexpr std::string_view kCause = "Caused by: ";
    std::string words(trim(entry.message));
    const auto at = entry.stack.rfind(kCause);
    if (at != std::string::npos) {
        const auto rest = std::string_view(entry.stack).substr(at + kCause.size());
        const auto cause = trim(rest.substr(0, rest.find('\n')));
        if (!words.contains(cause)) {
            words += ": ";
            words += cause;
        }
    }
    return words;
}

// An agent that cannot start aborts the JVM, a debugger's ends it with 2.
bool may_be_refusal(const ExitFacts& facts) {
    constexpr int kExitOfAbort = 128 + SIGABRT;
    return !facts.served && (facts.signal == SIGABRT ||
                             (facts.signal == 0 && (facts.exit_code == 1 || facts.exit_code == 2 ||
                                                    facts.exit_code == kExitOfAbort)));
}

}  // namespace

std::string jvm_refusal(const ExitFacts& facts) {
    std::string sentence;
    bool refused = false;
    if (!may_be_refusal(facts)) {
        return sentence;
    }
    // What it printed since the last line of log4j, which may be another life's.
    for (const auto& entry :
         facts.recent | std::views::reverse | std::views::take_while(is_native)) {
        const auto& line = entry.message;
        refused = refused || begins_with_one(line, kRefusals) || entry.stack.starts_with(kOfJmx);
        const auto words = words_of(entry);
        if (begins_with_one(line, kNoise) || line.contains("VM warning:") ||
            sentence.contains(words)) {
            continue;
        }
        sentence = sentence.empty() ? words : fmt::format("{}; {}", words, sentence);
    }
    return refused ? std::string(utf8_prefix(sentence, kLongestReason)) : std::string();
}

}  // namespace ballast::agent
