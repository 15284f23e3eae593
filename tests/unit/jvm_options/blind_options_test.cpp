#include "common/jvm_options/blind_options.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/text.hpp"
#include "common/jvm_options/shell_words.hpp"

namespace ballast {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

// The words that blind, in the order of the table.
std::string blind_words(const char* text) {
    std::vector<GivenOption> options;
    for (const auto& word : split_words(text).value()) {
        options.push_back({"KAFKA_OPTS", word});
    }
    std::vector<std::string> found;
    for (const auto& blind : blind_options(options)) {
        found.push_back(blind.option.word);
    }
    return join(found, " ");
}

TEST(BlindOptions, AreThoseInForce) {
    const std::pair<const char*, const char*> cases[] = {
        {"", ""},
        {"-Xmx1g -ea -XX:+DisableAttachMechanism -Dlog4j.debug=true", ""},
        {"-Dlog4j.configuration=file:/a -Dlog4j.configuration=file:/b",
         "-Dlog4j.configuration=file:/b"},
        {"-Dlog4j.defaultInitOverride=true", "-Dlog4j.defaultInitOverride=true"},
        {"-Dlog4j.defaultInitOverride=false", ""},
        {"-XX:-UsePerfData", "-XX:-UsePerfData"},
        {"-XX:-UsePerfData -XX:+UsePerfData", ""},
        {"-XX:+PerfDisableSharedMem -XX:+UsePerfData", "-XX:+PerfDisableSharedMem"},
        {"-XX:-PerfDisableSharedMem", ""},
        {"-Xlog:disable", "-Xlog:disable"},
        {"-Xlog:disable -Xlog:all=warning:stderr", ""},
        {"-Xlog:gc:file=/x", ""},
        {"-XX:ErrorFile=/x/hs_err.log", "-XX:ErrorFile=/x/hs_err.log"},
    };
    for (const auto& [options, blind] : cases) {
        EXPECT_EQ(blind_words(options), blind) << options;
    }
}

TEST(BlindOptions, AreDescribedWithoutTheirValue) {
    const GivenOption option{"KAFKA_LOG4J_OPTS", "-Dlog4j.configuration=http://u:secret@host/x"};
    const auto blind = blind_options({&option, 1});
    ASSERT_EQ(blind.size(), 1U);
    EXPECT_THAT(describe(blind[0]),
                AllOf(HasSubstr("KAFKA_LOG4J_OPTS"), HasSubstr("-Dlog4j.configuration "),
                      HasSubstr("ballast logs"), Not(HasSubstr("secret"))));
    EXPECT_FALSE(remedy(blind[0]).empty());
}

}  // namespace
}  // namespace ballast
