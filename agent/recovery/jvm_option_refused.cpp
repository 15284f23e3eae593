// Condition: the JVM does not start with the options that it was given.
//
// Detects: an end after the JVM's own words, or those of an agent in it (JMX, -javaagent, a
// debugger), before the first line of log4j. A port that it cannot have: PORT_TAKEN.
// Safe action: HELD with the JVM's sentence; another start would end in the same way.
// Refuses: to drop an option by itself, and to count this against the node as a crash.
#include <fmt/format.h>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/jvm_refusal.hpp"
#include "common/cluster/role_keys.hpp"
#include "common/cluster/roles.hpp"

namespace ballast::agent {
namespace jvm_option_refused {
namespace {

constexpr std::string_view kCode = "JVM_OPTION_REFUSED";
constexpr ByRole<std::string_view> kVariables{.kafka = "KAFKA_OPTS and KAFKA_HEAP_OPTS",
                                              .zookeeper = "SERVER_JVMFLAGS and ZK_SERVER_HEAP",
                                              .controller = "KAFKA_OPTS and KAFKA_HEAP_OPTS"};

std::optional<ExitVerdict> after_exit(const ExitFacts& facts) {
    const auto sentence = jvm_refusal(facts);
    if (sentence.empty() || sentence.contains("OutOfMemoryError")) {  // OUT_OF_MEMORY
        return std::nullopt;
    }
    if (sentence.contains(" main class ")) {
        return ExitVerdict{
            .after = AfterExit::hold,
            .finding = {.code = "KAFKA_MISSING",
                        .reason = "the JVM cannot find the main class: " + sentence,
                        .next_step = "check that all of Kafka's jars exist and are readable, or " +
                                     remedy(facts.deployment, Remedy::choose_kafka)}};
    }
    return ExitVerdict{
        .after = AfterExit::hold,
        .finding = {.code = std::string(kCode),
                    .reason = "the JVM refused to start: " + sentence,
                    .next_step = fmt::format(
                        "correct {}.jvm in the cluster configuration, or {} in the environment, "
                        "then {}",
                        kRoleSections[facts.role], kVariables[facts.role],
                        remedy(facts.deployment, Remedy::apply_correction))}};
}

}  // namespace
}  // namespace jvm_option_refused

const Condition kJvmOptionRefused{.after_exit = jvm_option_refused::after_exit};

}  // namespace ballast::agent
