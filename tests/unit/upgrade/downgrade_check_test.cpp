#include "agent/upgrade/downgrade_check.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/files.hpp"
#include "common/cluster/revocations.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::agent {
namespace {

TEST(DowngradeCheck, OnlyAnAgentThatWouldAdmitRevokedCertificatesNeedsAConsent) {
    const test::TemporaryFolder root;
    const auto older = root.path() / "older";
    const auto file = root.path() / "list";
    ASSERT_TRUE(write_file_durably(older, "an agent that knows no revocations"));
    EXPECT_TRUE(check_downgrade(older, file, ""));

    Revocations list{{"password-only", {.number = 1}}};
    ASSERT_TRUE(write_file_durably(file, revocations_text(list)));
    EXPECT_TRUE(check_downgrade(older, file, ""));

    list["ann"] = {.number = 1, .certificates_until = kRevokedForGood};
    ASSERT_TRUE(write_file_durably(file, revocations_text(list)));
    const auto refused = check_downgrade(older, file, "");
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, testing::HasSubstr("certificates of ann would work"));
    EXPECT_TRUE(check_downgrade(older, file, "op-7: end-revocations"));
    EXPECT_TRUE(check_downgrade("/proc/self/exe", file, ""));
}

}  // namespace
}  // namespace ballast::agent
