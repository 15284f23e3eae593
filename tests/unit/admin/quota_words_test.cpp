#include "coordinator/guard/quota_words.hpp"
#include "common/base/advice.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast {
namespace {

using ::testing::HasSubstr;

std::optional<double> value_of(const std::string& text) {
    const auto request =
        quota_request({.whose = {{"client", "a"}}, .quotas = {"producer_byte_rate=" + text}});
    return request ? request->changes.at(0).value : std::optional<double>(-1);
}

TEST(QuotaWords, TakeSizesNumbersAndPercents) {
    EXPECT_EQ(value_of("1000"), 1000);
    EXPECT_EQ(value_of("12.5"), 12.5);
    EXPECT_EQ(value_of("10M"), 10e6);
    EXPECT_EQ(value_of("10Mi"), 10 * 1024 * 1024);
    EXPECT_EQ(value_of("10MB/s"), 10e6);
    EXPECT_EQ(value_of("10MiB/s"), 10 * 1024 * 1024);
    EXPECT_EQ(value_of("50%"), 50);
    EXPECT_EQ(value_of(""), std::nullopt) << "it goes";
    for (const auto* wrong : {"many", "-1", "1e", "%", "B/s", "10 M B"}) {
        EXPECT_EQ(value_of(wrong), -1) << wrong;
    }
}

TEST(QuotaWords, NameWhoseQuotaItIs) {
    const auto request =
        quota_request({.whose = {{"user", "<default>"}, {"client", "report"}}, .quotas = {"a=1"}});
    ASSERT_TRUE(request);
    EXPECT_EQ(request->entity,
              (kafka::QuotaEntity{{"client-id", "report"}, {"user", std::nullopt}}));
    EXPECT_THAT(message_with_flags(quota_request({.whose = {}, .quotas = {"a=1"}}).error()),
                HasSubstr("--user"));
    EXPECT_THAT(quota_request({.whose = {{"ip", "::1"}}, .quotas = {"a"}}).error().message,
                HasSubstr("QUOTA=VALUE"));
}

}  // namespace
}  // namespace ballast
