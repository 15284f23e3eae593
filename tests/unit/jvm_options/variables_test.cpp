#include "common/jvm_options/variables.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include "common/base/files.hpp"

namespace ballast {
namespace {

using ::testing::HasSubstr;

TEST(Variables, WhatIsNotSetIsAsTheNodeHadIt) {
    struct Case {
        const char* what;
        Variables environment;
        Variables kept;
        Variables counts;
    };
    const Case cases[] = {
        {"nothing anywhere", {}, {}, {}},
        {"after a boot", {}, {{"KAFKA_HEAP_OPTS", "-Xmx6g"}}, {{"KAFKA_HEAP_OPTS", "-Xmx6g"}}},
        {"first start", {{"KAFKA_HEAP_OPTS", "-Xmx6g"}}, {}, {{"KAFKA_HEAP_OPTS", "-Xmx6g"}}},
        {"another value",
         {{"KAFKA_HEAP_OPTS", "-Xmx8g"}},
         {{"KAFKA_HEAP_OPTS", "-Xmx6g"}, {"JMX_PORT", "9999"}},
         {{"KAFKA_HEAP_OPTS", "-Xmx8g"}, {"JMX_PORT", "9999"}}},
        {"an empty one takes it away", {{"JMX_PORT", ""}}, {{"JMX_PORT", "9999"}}, {}},
        {"a blank one, too", {{"JMX_PORT", " "}}, {{"JMX_PORT", "9999"}}, {}},
        {"others are not the JVM's", {{"PATH", "/bin"}, {"AWS_TOKEN", "x"}}, {{"HOME", "/"}}, {}},
        {"the other role's", {{"SERVER_JVMFLAGS", "-ea"}}, {{"ZK_SERVER_HEAP", "9"}}, {}},
    };
    for (const auto& [what, environment, kept, counts] : cases) {
        EXPECT_EQ(merge_variables(Role::kafka, environment, kept), counts) << what;
        // An agent that dies is followed by one with the same environment.
        EXPECT_EQ(merge_variables(Role::kafka, environment, counts), counts) << what;
    }
    EXPECT_EQ(merge_variables(Role::zookeeper, {{"KAFKA_OPTS", "-ea"}}, {{"JVMFLAGS", "-esa"}}),
              (Variables{{"JVMFLAGS", "-esa"}}));
}

class VariablesFile : public ::testing::Test {
  protected:
    std::filesystem::path file_ = std::filesystem::temp_directory_path() /
                                  ("variables-" + std::to_string(::getpid()) + ".json");

    void TearDown() override { std::filesystem::remove(file_); }
    Result<Variables> after(const std::string& text) {
        EXPECT_TRUE(write_file_durably(file_, text, 0600));
        return load_variables(file_);
    }
};

TEST_F(VariablesFile, IsReadBackAsItWas) {
    const Variables odd{{"KAFKA_OPTS", "-Da='b c'\n\t\"\\ \xC3\xBC"}, {"JMX_PORT", "1"}};
    for (const auto& variables : {Variables{}, odd}) {
        EXPECT_EQ(after(to_json(variables)).value(), variables);
    }
}

TEST_F(VariablesFile, AValueThatIsNoTextDoesNotSpoilTheOthers) {
    const Variables variables{{"KAFKA_OPTS", "-Da=j\xFCrgen"}, {"JMX_PORT", "1"}};
    EXPECT_EQ(after(to_json(variables)).value(), (Variables{{"JMX_PORT", "1"}}));
}

TEST_F(VariablesFile, ADamagedOneIsNamed) {
    EXPECT_EQ(load_variables(file_).error().kind, ErrorKind::not_found);
    for (const char* text : {"", "{", "[]", R"({"KAFKA_OPTS": 5})", R"({"KAFKA_OPTS": null})"}) {
        const auto loaded = after(text);
        ASSERT_FALSE(loaded) << text;
        EXPECT_EQ(loaded.error().kind, ErrorKind::invalid);
        EXPECT_THAT(loaded.error().message, HasSubstr(file_.string()));
    }
}

}  // namespace
}  // namespace ballast
