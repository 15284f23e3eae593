#include "coordinator/upkeep/expiry_findings.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <vector>

#include "common/base/files.hpp"
#include "common/tls/authority.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::coordinator {
namespace {

using std::chrono::days;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr WallTime kNewYear{std::chrono::sys_days{std::chrono::year{2030} / 1 / 1}};

std::string stage_of(const std::vector<Notice>& notices) {
    std::string text;
    for (const auto& notice : notices) {
        text += notice.code + (notice.degrades ? " warning" : " info");
    }
    return text;
}

TEST(ExpiryFindings, TheCaIsToldAYearAheadAndWarnsForHalfOfIt) {
    EXPECT_FALSE(ca_expiry_notice(kNewYear, kNewYear - days{366}));
    const auto early = ca_expiry_notice(kNewYear, kNewYear - days{364}).value();
    EXPECT_FALSE(early.degrades);
    EXPECT_THAT(early.message, HasSubstr("expires at 2030-01-01"));
    EXPECT_THAT(early.next_step, HasSubstr("`ballast certificates rotate --ca`"));
    const auto late = ca_expiry_notice(kNewYear, kNewYear - days{179}).value();
    EXPECT_TRUE(late.degrades && !late.is_critical);
    EXPECT_TRUE(ca_expiry_notice(kNewYear, kNewYear).value().is_critical);
}

TEST(ExpiryFindings, AUserIsNamedWithTheDateAndTheCommand) {
    const std::vector<UserExpiry> users{{"billing", kNewYear}};
    EXPECT_THAT(user_expiry_notices(users, kNewYear - days{91}), IsEmpty());
    EXPECT_EQ(stage_of(user_expiry_notices(users, kNewYear - days{89})),
              "USER_CERTIFICATE_EXPIRING info");
    EXPECT_EQ(stage_of(user_expiry_notices(users, kNewYear - days{29})),
              "USER_CERTIFICATE_EXPIRING warning");
    const auto expired = user_expiry_notices(users, kNewYear);
    ASSERT_EQ(stage_of(expired), "USER_CERTIFICATE_EXPIRED warning");
    EXPECT_THAT(expired.front().message, HasSubstr("billing at 2030-01-01"));
    EXPECT_THAT(expired.front().next_step,
                HasSubstr("`ballast user rotate billing --certificate-only`"));
}

TEST(ExpiryFindings, ManyUsersShareOneFindingThatBeginsWithTheMostUrgent) {
    std::vector<UserExpiry> users;
    for (int i = 20; i > 0; --i) {
        users.push_back({"app-" + std::to_string(i), kNewYear + days{i}});
    }
    const auto notices = user_expiry_notices(users, kNewYear);
    ASSERT_EQ(notices.size(), 1U);
    EXPECT_THAT(notices.front().message,
                AllOf(HasSubstr(": app-1 at 2030-01-02"), HasSubstr("and 15 more")));
}

TEST(ExpiryFindings, AReplacedCertificateIsToldUntilShortlyAfterItsExpiry) {
    const std::vector<UserExpiry> users{{"billing", kNewYear + days{487}, kNewYear}};
    const auto stage = [&](days left) {
        return stage_of(user_expiry_notices(users, kNewYear - left));
    };
    EXPECT_EQ(stage(days{91}), "");
    EXPECT_EQ(stage(days{89}), "USER_CERTIFICATE_REPLACED info");
    EXPECT_EQ(stage(days{13}), "USER_CERTIFICATE_REPLACED warning");
    EXPECT_EQ(stage(days{-1}), "USER_CERTIFICATE_REPLACED info");
    EXPECT_EQ(stage(days{-15}), "");
}

TEST(ExpiryFindings, AnAutomaticRenewalIsRememberedUntilAPersonIssuesAnother) {
    const test::TemporaryFolder users;
    const auto billing = users.path() / "billing";
    const auto authority = tls::Authority::create("demo").value();
    const auto issue = [&](days life) {
        const auto made = authority.issue({.name = "billing", .valid_for = life}).value();
        EXPECT_TRUE(write_file_durably(billing / "client.crt", made.certificate));
        return tls::not_after(made.certificate).value();
    };
    const auto remembered = [&] { return read_user_expiries(users.path()).at(0).replaced_expires; };
    const auto now = SystemClock().wall();
    ASSERT_TRUE(make_folders(billing));
    EXPECT_THAT(read_user_expiries(users.path()), IsEmpty());

    const auto old_expiry = issue(days{20});
    ASSERT_TRUE(remember_replaced_certificate(billing, now));
    EXPECT_FALSE(remembered()) << "after a crash here, nothing was replaced";
    issue(days{730});
    EXPECT_EQ(remembered(), old_expiry);
    ASSERT_TRUE(remember_replaced_certificate(billing, now));
    EXPECT_EQ(remembered(), old_expiry) << "one that is not due is not recorded";

    const auto yesterday = to_rfc3339(old_expiry) + "\n" + to_rfc3339(now - days{1}) + "\n";
    for (const auto& text : {yesterday, std::string("damaged\nfile\n"), std::string()}) {
        ASSERT_TRUE(write_file_durably(billing / "replaced", text));
        EXPECT_FALSE(remembered()) << text;
    }
}

}  // namespace
}  // namespace ballast::coordinator
