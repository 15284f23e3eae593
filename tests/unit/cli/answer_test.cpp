#include "coordinator/cli/output/answer.hpp"

#include <gtest/gtest.h>
#include <json/value.h>
#include <yaml-cpp/yaml.h>

#include "common/base/json.hpp"

namespace ballast::cli {
namespace {

constexpr const char* kSampleAnswer =
    R"({"count":3,"empty":"","name":"größe","nodes":[{"id":0,"isr":[1,2]},{"id":1,"isr":[]},"last"],)"
    R"("none":[],"nothing":{},"ready":true,"share":-8.2,"unknown":null})";

TEST(Answer, IsJson) {
    EXPECT_EQ(json_line(parse_json(kSampleAnswer).value()), std::string(kSampleAnswer) + "\n");
    EXPECT_EQ(
        structured_text(parse_json(R"({"a":[1],"b":{"c":": "}})").value(), OutputFormat::json),
        "{\n  \"a\": [\n    1\n  ],\n  \"b\": {\n    \"c\": \": \"\n  }\n}\n");
}

TEST(Answer, IsBlockYaml) {
    EXPECT_EQ(structured_text(parse_json(kSampleAnswer).value(), OutputFormat::yaml),
              "count: 3\nempty: \"\"\nname: \"größe\"\nnodes:\n"
              "  - id: 0\n    isr:\n      - 1\n      - 2\n"
              "  - id: 1\n    isr: []\n"
              "  - last\nnone: []\nnothing: {}\nready: true\nshare: -8.2\nunknown: null\n");
    EXPECT_EQ(stream_item(Json::arrayValue, OutputFormat::yaml), "---\n[]\n");
}

TEST(Answer, WholeNumbersHaveNoFraction) {
    const auto answer = json_object({{"a", json_object({{"rate", 1048576.0}})}});
    EXPECT_EQ(json_line(answer), "{\"a\":{\"rate\":1048576}}\n");
    EXPECT_EQ(structured_text(answer, OutputFormat::yaml), "a:\n  rate: 1048576\n");
}

TEST(Answer, HasNoControlCharactersOrInvalidBytes) {
    const auto answer = json_object({{"a", "\x1b\x7f\u009b\xE2"}});
    EXPECT_EQ(json_line(answer), "{\"a\":\"\\u001b\\u007f\\u009b\uFFFD\"}\n");
    EXPECT_EQ(structured_text(answer, OutputFormat::yaml), "a: \"\\x1b\\x7f\\x9b\\ufffd\"\n");
}

class TextValue : public testing::TestWithParam<const char*> {};

// What readers get back is the text that was written, as a text.
TEST_P(TextValue, SurvivesJsonAndYaml) {
    const std::string text = GetParam();
    const auto answer = json_object({{"value", text}, {"list", text_array({text})}});
    const auto json = parse_json(structured_text(answer, OutputFormat::json));
    ASSERT_TRUE(json) << json_line(answer);
    EXPECT_EQ((*json)["value"].asString(), text);
    const YAML::Node yaml = YAML::Load(structured_text(answer, OutputFormat::yaml));
    EXPECT_EQ(yaml["value"].as<std::string>(), text);
    EXPECT_EQ(yaml["list"][0].as<std::string>(), text);
    // A quoted scalar has the tag "!", so that no reader takes it for a number or a truth.
    const bool plain = yaml["value"].Tag() == "?";
    EXPECT_EQ(plain, text == "kafka-0" || text == "/a/b" || text == "zookeeper.connect");
}

INSTANTIATE_TEST_SUITE_P(
    Texts, TextValue,
    testing::Values("", "kafka-0", "/a/b", "zookeeper.connect", "true", "Yes", "OFF", "null", "~",
                    "y", "5", "1e3", "0x1f", "0755", "1_000", ".5", "-1", "2026-01-31",
                    "2026-01-31T09:00:00Z", "12:30:00", "a: b", "a #b", "#x", "- x", "-", "?", "*a",
                    "&a", "!a", "|", ">", "%x", "@x", "`x", "{a}", "[a]", "a,b", "'", "\"", "\\n",
                    "line\nline", "\ttab", " lead", "trail ", "\x01\x1f\x7f", "größe 日本 🚀",
                    "\xC2\x85", "\xE2\x80\xA8", "\xEF\xBB\xBFx", "=", "<<", ".inf", "nan"));

}  // namespace
}  // namespace ballast::cli
