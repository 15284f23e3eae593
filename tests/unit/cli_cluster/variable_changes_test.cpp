#include "coordinator/cli/up/variable_changes.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast::cli {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

const Variables kSix{{"KAFKA_HEAP_OPTS", "-Xmx6g"}};

std::vector<NodeVariables> brokers(bool start, const std::optional<Variables>& kept) {
    return {{"kafka-0", Role::kafka, start, kept}, {"kafka-1", Role::kafka, start, kept}};
}

TEST(VariableChanges, OfNodesThatAreStarted) {
    struct Case {
        const char* what;
        std::optional<Variables> kept;
        Variables environment;
        const char* line;  // null: none
    };
    const Case cases[] = {
        {"nothing", Variables{}, {{"PATH", "/bin"}}, nullptr},
        {"a new cluster", {}, kSix, "kafka-0, kafka-1: KAFKA_HEAP_OPTS=-Xmx6g is set from now on"},
        {"kept",
         kSix,
         {},
         "KAFKA_HEAP_OPTS=-Xmx6g is kept from the previous start (run `KAFKA_HEAP_OPTS= ballast "
         "up"},
        {"set again", kSix, kSix, nullptr},
        {"changed", kSix, {{"KAFKA_HEAP_OPTS", "-Xmx8g"}}, "=-Xmx8g (was -Xmx6g)"},
        {"removed", kSix, {{"KAFKA_HEAP_OPTS", ""}}, "KAFKA_HEAP_OPTS is removed (was -Xmx6g)"},
        {"nothing to remove", Variables{}, {{"KAFKA_HEAP_OPTS", ""}}, nullptr},
    };
    for (const auto& [what, kept, environment, line] : cases) {
        const auto lines = variable_changes(brokers(true, kept), environment);
        if (line == nullptr) {
            EXPECT_THAT(lines, IsEmpty()) << what;
        } else {
            EXPECT_THAT(lines, ElementsAre(HasSubstr(line))) << what;
        }
    }
}

TEST(VariableChanges, ANodeThatRunsKeepsWhatItHas) {
    const Variables eight{{"KAFKA_HEAP_OPTS", "-Xmx8g"}};
    EXPECT_THAT(variable_changes(brokers(false, kSix), {}), IsEmpty());
    EXPECT_THAT(variable_changes(brokers(false, kSix), kSix), IsEmpty());
    EXPECT_THAT(variable_changes(brokers(false, {}), eight), IsEmpty()) << "nobody knows";
    EXPECT_THAT(variable_changes(brokers(false, kSix), eight),
                ElementsAre(AllOf(HasSubstr("KAFKA_HEAP_OPTS was not changed"),
                                  HasSubstr("it remains -Xmx6g"), HasSubstr("ballast down"))));
    EXPECT_THAT(variable_changes(brokers(false, Variables{}), eight),
                ElementsAre(HasSubstr("it remains unset")));
    EXPECT_THAT(variable_changes(brokers(false, kSix), {{"KAFKA_HEAP_OPTS", ""}}),
                ElementsAre(HasSubstr("it remains -Xmx6g")));
    auto mixed = brokers(true, kSix);
    mixed[1].starts = false;
    EXPECT_THAT(variable_changes(mixed, eight),
                ElementsAre(HasSubstr("kafka-0: KAFKA_HEAP_OPTS=-Xmx8g"),
                            HasSubstr("kafka-1: KAFKA_HEAP_OPTS was not changed")));
}

TEST(VariableChanges, ShowNoSecretAndSteerNoTerminal) {
    const Variables environment{
        {"KAFKA_OPTS", "-Djavax.net.ssl.keyStorePassword='hunter 2' -Da=\x1b[2J -ea"}};
    EXPECT_THAT(
        variable_changes(brokers(true, {}), environment),
        ElementsAre(AllOf(HasSubstr("keyStorePassword="), HasSubstr("-ea"),
                          Not(HasSubstr("hunter")), Not(HasSubstr("2 ")), Not(HasSubstr("\x1b")))));
    // One that does not split into words.
    EXPECT_THAT(variable_changes(brokers(true, {}), {{"KAFKA_OPTS", "-Dpassword='hunter -ea"}}),
                ElementsAre(Not(HasSubstr("hunter"))));
}

}  // namespace
}  // namespace ballast::cli
