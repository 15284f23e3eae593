// For tests of pages that are made of an API's answer.
#pragma once

#include <gtest/gtest.h>
#include <json/value.h>

#include <string_view>

#include "common/base/json.hpp"
#include "tests/unit/cli/fake_terminal.hpp"

namespace ballast::test {

class PageFixture : public testing::Test {
  protected:
    FakeTerminal fake_;
    cli::Terminal terminal_ = fake_.make();

    static Json::Value json(std::string_view text) {
        const auto parsed = parse_json(text);
        EXPECT_TRUE(parsed) << text;
        return parsed ? *parsed : Json::Value();
    }
};

}  // namespace ballast::test
