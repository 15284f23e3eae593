#include "common/base/json.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <json/json.h>

namespace ballast {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

TEST(Json, RefusesWhatIsNotStrictlyJson) {
    for (const char* text : {"",
                             "1",
                             "\"a\"",
                             "null",
                             "{",
                             "{}x",
                             "{}{}",
                             "{\"a\":1,}",
                             "[1,]",
                             "{'a':1}",
                             "{a:1}",
                             "{/*c*/\"a\":1}",
                             "{\"a\":1//c\n}",
                             "{\"a\":1 /*c*/}",
                             "{\"a\":1,\"a\":2}",
                             "{\"a\":\"\x01\"}",
                             "{\"a\":\"\n\"}",
                             "{\"a\":\"\xff\"}",
                             "{\"a\":NaN}",
                             "{\"a\":1e400}",
                             "{\"a\":\"\\x\"}",
                             "{\"a\" 1}",
                             "[1 2]",
                             "{\"a\":.5}",
                             "{\"a\":tru}"}) {
        const auto value = parse_json(text);
        ASSERT_FALSE(value) << text;
        EXPECT_EQ(value.error().kind, ErrorKind::invalid);
        EXPECT_THAT(value.error().message, HasSubstr("JSON"));
    }
}

TEST(Json, SaysWhereAndWhatIsWrong) {
    const std::pair<const char*, const char*> cases[] = {
        {"", "the input is empty"},
        {" \n", "the input is empty"},
        {"Proposed partition reassignment\n{}", "line 1, column 1: expected a value"},
        {"{\n  \"a\": 1\n  \"b\": 2\n}", "line 3, column 3: expected ',' or '}'"},
        {"{a: 1}", "line 1, column 2: expected a key in double quotes"},
        {"{}\n{}", "line 2, column 1: unexpected text after the end"},
        {"{\n // note\n}", "line 2, column 2: unexpected '/'"},
        {"{\"a\":1,\"a\":2}", "line 1, column 8: this key appears twice"}};
    for (const auto& [text, message] : cases) {
        const auto value = parse_json(text);
        ASSERT_FALSE(value) << text;
        EXPECT_THAT(value.error().message, HasSubstr(message));
    }
}

TEST(Json, TakesEverythingElse) {
    for (const char* text :
         {"{}", "[]", " {\"a\": [1, -2, 3.5e2, true, false, null, \"x\\u00fc\\\"/\\n\"]} \n",
          "{\"a/*b*/\":\"http://x//y\"}", "{\"a\":{\"b\":{\"c\":[[]]}}}"}) {
        EXPECT_TRUE(parse_json(text)) << text;
    }
}

TEST(Json, HasLimits) {
    EXPECT_FALSE(parse_json("{\"a\": 1}", {.bytes = 5}));
    EXPECT_TRUE(parse_json(std::string(60, '[') + std::string(60, ']')));
    EXPECT_FALSE(parse_json(std::string(70, '[') + std::string(70, ']')));
    EXPECT_FALSE(parse_json(std::string(100'000, '[')));
}

TEST(Json, WritesOneLineWithSortedKeys) {
    auto value = *parse_json("{\"b\": \"ü\\n\", \"a\": [1, 2]}");
    EXPECT_EQ(to_json(value), "{\"a\":[1,2],\"b\":\"ü\\n\"}");
    value["b"] = "\xE9!";
    EXPECT_EQ((*parse_json(to_json(value)))["b"], "\uFFFD!") << "never what a parser refuses";
    value["b"] = "ü\n";
    EXPECT_THAT(to_json(value, true), HasSubstr("\n  \"a\" :"));
}

class JsonViews : public ::testing::Test {
  protected:
    const Json::Value value_ = *parse_json(
        "{\"s\":\"x\",\"i\":7,\"f\":1.5,\"big\":9223372036854775808,\"t\":true,\"n\":null,"
        "\"o\":{\"k\":\"v\"},\"os\":[{\"k\":1},{\"k\":\"bad\"}],\"ss\":[\"a\",\"b\"],\"mix\":[1,"
        "\"a\"]}");
    const JsonView view_{value_};

    template <class T>
    static std::string message(const Result<T>& result) {
        return result ? "no error" : result.error().message;
    }
};

TEST_F(JsonViews, GiveMembersOfTheirType) {
    EXPECT_EQ(view_.string("s"), "x");
    EXPECT_EQ(view_.integer("i"), 7);
    EXPECT_EQ(view_.boolean_or("t", false), true);
    EXPECT_EQ(view_.object("o")->string("k"), "v");
    EXPECT_THAT(*view_.strings("ss"), ElementsAre("a", "b"));
    EXPECT_EQ(view_.objects("os")->size(), 2U);
}

TEST_F(JsonViews, AcceptWholeNumbersWithAFractionUnlessTheyMayBeRounded) {
    const auto value = *parse_json(R"({"a":2456309173.0,"b":-1e3,"exact":9007199254740993,
        "rounded":9007199254740993.0,"negative":-9007199254740993.0})");
    const JsonView view(value);
    EXPECT_EQ(view.integer("a"), 2456309173);
    EXPECT_EQ(view.integer("b"), -1000);
    EXPECT_EQ(view.integer("exact"), 9007199254740993);
    EXPECT_EQ(message(view.integer("rounded")), "/rounded: expected an integer");
    EXPECT_EQ(message(view.integer("negative")), "/negative: expected an integer");
}

TEST_F(JsonViews, HaveDefaultsForWhatIsMissingOrNull) {
    for (const char* key : {"missing", "n"}) {
        EXPECT_FALSE(view_.has(key));
        EXPECT_EQ(view_.string_or(key, "d"), "d");
        EXPECT_EQ(view_.integer_or(key, 3), 3);
        EXPECT_EQ(view_.boolean_or(key, true), true);
        EXPECT_TRUE(view_.objects(key)->empty());
        EXPECT_TRUE(view_.strings(key)->empty());
    }
}

TEST_F(JsonViews, ErrorsCarryThePointer) {
    EXPECT_EQ(message(view_.string("i")), "/i: expected a string");
    EXPECT_EQ(message(view_.string("missing")), "/missing: expected a string");
    EXPECT_EQ(message(view_.integer("s")), "/s: expected an integer");
    EXPECT_EQ(message(view_.integer("f")), "/f: expected an integer");
    EXPECT_EQ(message(view_.integer("big")), "/big: expected an integer");
    EXPECT_EQ(message(view_.string_or("i", "d")), "/i: expected a string");
    EXPECT_EQ(message(view_.boolean_or("s", false)), "/s: expected true or false");
    EXPECT_EQ(message(view_.object("s")), "/s: expected an object");
    EXPECT_EQ(message(view_.object("o")->integer("k")), "/o/k: expected an integer");
    EXPECT_EQ(message(view_.objects("os")->at(1).integer("k")), "/os/1/k: expected an integer");
    EXPECT_EQ(message(view_.objects("ss")), "/ss: expected an array of objects");
    EXPECT_EQ(message(view_.strings("mix")), "/mix: expected an array of strings");
    EXPECT_EQ(message(view_.strings("s")), "/s: expected an array of strings");
}

TEST_F(JsonViews, RefuseUnknownMembers) {
    EXPECT_TRUE(view_.object("o")->only({"k", "l"}));
    EXPECT_EQ(message(view_.object("o")->only({"l"})), "/o/k: unknown member");
    const auto array = *parse_json("[1]");
    EXPECT_FALSE(JsonView(array).only({}));
    EXPECT_FALSE(JsonView(array).string("a"));
}

}  // namespace
}  // namespace ballast
