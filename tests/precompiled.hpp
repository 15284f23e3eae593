// Precompiled header of all tests.
#pragma once
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <json/json.h>

#include "coordinator/coordinator_pch.hpp"

// Never called: it instantiates the assertions and matchers that most tests use.
inline void ballast_precompile_assertions(const std::string& text,
                                          const std::vector<std::string>& texts,
                                          const std::vector<int>& numbers) {
    using namespace testing;
    EXPECT_EQ(text, text) << text << text.size() << 0;
    EXPECT_EQ(text, "");
    EXPECT_EQ(texts, texts);
    EXPECT_EQ(numbers, numbers);
    EXPECT_EQ(numbers[0], 0);
    EXPECT_EQ(texts.size(), 0U);
    EXPECT_EQ(std::int64_t{}, 0);
    EXPECT_EQ(std::string_view(text), text);
    EXPECT_EQ(std::filesystem::path(text), std::filesystem::path(text));
    EXPECT_EQ(Json::Value(), Json::Value());
    EXPECT_TRUE(text.empty());
    SCOPED_TRACE(text);
    EXPECT_THAT(text, HasSubstr(text));
    EXPECT_THAT(text, Not(HasSubstr("")));
    EXPECT_THAT(text, AllOf(HasSubstr(""), HasSubstr("")));
    EXPECT_THAT(text, StartsWith(""));
    EXPECT_THAT(text, EndsWith(""));
    EXPECT_THAT(text, ContainsRegex(""));
    EXPECT_THAT(text, IsEmpty());
    EXPECT_THAT(texts, IsEmpty());
    EXPECT_THAT(texts, SizeIs(0));
    EXPECT_THAT(texts, Contains(""));
    EXPECT_THAT(texts, Contains(HasSubstr("")));
    EXPECT_THAT(texts, ElementsAre(""));
    EXPECT_THAT(texts, ElementsAre("", ""));
    EXPECT_THAT(texts, ElementsAre(HasSubstr("")));
    EXPECT_THAT(numbers, IsEmpty());
    EXPECT_THAT(numbers, ElementsAre(0));
    EXPECT_THAT(numbers, ElementsAre(0, 0));
}
