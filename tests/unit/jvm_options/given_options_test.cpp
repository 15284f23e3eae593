#include "common/jvm_options/given_options.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

TEST(GivenOptions, StandInTheOrderOfTheCommandLine) {
    const Variables variables{{"KAFKA_OPTS", "-Da='b c' -ea"},
                              {"KAFKA_JMX_OPTS", "-Djmx"},
                              {"JAVA_TOOL_OPTIONS", "-Xint"},
                              {"JMX_PORT", "9999"},
                              {"SERVER_JVMFLAGS", "-Dzookeeper"}};
    EXPECT_THAT(
        given_options(Role::kafka, variables, {"-Dlast"}).value(),
        ElementsAre(GivenOption{"JAVA_TOOL_OPTIONS", "-Xint"},
                    GivenOption{"KAFKA_JMX_OPTS", "-Djmx"}, GivenOption{"KAFKA_OPTS", "-Da=b c"},
                    GivenOption{"KAFKA_OPTS", "-ea"}, GivenOption{"kafka.jvm.options", "-Dlast"}));
    EXPECT_THAT(given_options(Role::zookeeper, variables, {"-Dlast"}).value(),
                ElementsAre(GivenOption{"JAVA_TOOL_OPTIONS", "-Xint"},
                            GivenOption{"SERVER_JVMFLAGS", "-Dzookeeper"},
                            GivenOption{"zookeeper.jvm.options", "-Dlast"}));
    EXPECT_THAT(given_options(Role::controller, {}, {"-Dlast"}).value(),
                ElementsAre(GivenOption{"controllers.jvm.options", "-Dlast"}));
}

TEST(GivenOptions, AnOpenQuoteNamesItsVariable) {
    const auto options = given_options(Role::kafka, {{"KAFKA_OPTS", "-Da='b"}}, {});
    ASSERT_FALSE(options);
    EXPECT_THAT(options.error().message, HasSubstr("KAFKA_OPTS"));
}

}  // namespace
}  // namespace ballast
